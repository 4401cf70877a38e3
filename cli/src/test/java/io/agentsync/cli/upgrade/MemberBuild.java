package io.agentsync.cli.upgrade;

import io.agentsync.cli.Main;
import io.agentsync.cli.testing.Tool;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * How a member of a {@link MixedTeam} is started.
 *
 * @param member the command that starts a member, without its arguments
 */
record MemberBuild(String name, List<String> member) {

  static MemberBuild ofJava() {
    return new MemberBuild("Java", Tool.java(LedgerMember.class.getName()));
  }

  /** Returns a member that does the work of {@link LedgerMember} under {@code sync-diag phases}. */
  static MemberBuild ofCommand() {
    String script = Path.of("src/test/resources/ledger-member.sh").toAbsolutePath().toString();
    List<String> member = new ArrayList<>(List.of("bash", script));
    member.addAll(Tool.java(Main.class.getName()));
    return new MemberBuild("phases", member);
  }
}
