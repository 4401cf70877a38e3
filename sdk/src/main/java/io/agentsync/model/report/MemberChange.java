package io.agentsync.model.report;

import io.agentsync.model.Names;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.util.List;
import java.util.Set;

/**
 * A change of a team's members that one of its phases shows (SP-25, SP-27).
 *
 * @param agents not empty
 */
public record MemberChange(Kind kind, Set<String> agents) {

  /** What has happened to the agents, in the order in which it can happen around one phase. */
  public enum Kind {
    /** They were to be guests here, and the journal of another phase has the reason why not. */
    GONE("had left or been dropped"),
    UNLISTED("left the team's list"),
    LISTED("joined the team's list"),
    JOINED("joined as %s"),
    LEFT("left"),
    DROPPED("%2$s dropped"),
    ADMITTED("%2$s admitted as %1$s for the next round");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  public MemberChange {
    agents = Names.sorted(agents);
  }

  /** Returns a clause for each change, as in {@code ann left; bob was dropped}. */
  public static Text inWords(List<MemberChange> changes) {
    return Text.join("; ", changes.stream().map(MemberChange::words).toList());
  }

  private Text words() {
    boolean one = agents.size() == 1;
    return Text.of(
        Text.agents(agents, Phrases::and),
        " ",
        kind.words.formatted(one ? "a guest" : "guests", one ? "was" : "were"));
  }
}
