package io.agentsync.model.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.agentsync.model.text.PatternSearch.Form;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Masks the secrets in an exception, a reason or a command's error output, before it is stored.
 *
 * <p>The text has to remain useful, so "Unexpected token: '&lt;'" is left alone. That is the
 * difference from {@link Passwords}, which masks store locations and hides more when in doubt.
 */
public final class Secrets {

  private static final String MASK = "***";

  /** Shorter values, such as {@code true} or {@code test}, also occur in ordinary text. */
  private static final int SHORTEST_VALUE = 8;

  private static final Pattern SECRET_VARIABLE =
      Pattern.compile(
          "(?i)(?:%s|key|pass|passphrase|credential|auth|authorization|bearer|cookie|jwt|_pat|_pw|dsn)s?(?![a-z])"
              .formatted(Passwords.SECRET_WORDS));

  private static final Pattern PASSWORD_NAME =
      Pattern.compile("(?i)(?:%s|_pass|_pin|passcode|secret)$".formatted(Passwords.PASSWORD_WORDS));

  /** Names such as {@code max_tokens}, whose number is a figure or a setting rather than a PIN. */
  private static final Pattern FIGURE_NAME =
      Pattern.compile(
          "(?i)_(?:tokens|keys|max|count|limit|budget|usage|rate|size|length|ttl|timeout|port|version)(?![a-z])");

  /** Variables that only say where a secret is, or whose it is. */
  private static final Pattern HARMLESS_VARIABLE =
      Pattern.compile(
          "(?i)(?:^(?:old)?pwd|_(?:file(?:name|path)?|path|dir(?:ectory)?|folder|sock|host|name|user|askpass))$");

  /**
   * The path of a file, which may be missing. A slash alone does not make a path, because Base64
   * has slashes too. It takes a usual beginning or a usual extension.
   */
  private static final Pattern PATH =
      Pattern.compile(
          "(?=(?:[A-Za-z]:)?[\\p{L}\\w ./\\\\~@-]++\\z)(?:"
              + "(?:~/|\\.\\.?/|[A-Za-z]:\\\\|/(?:app|data|dev|etc|home|media|mnt|opt|private|root|run|secrets?|srv|tmp|Users|usr|var|workspaces?)/).+"
              + "|.+\\.(?:cfg|conf|crt|der|env|ini|jks|json|key|keytab|p8|p12|pem|pfx|properties|toml|txt|ya?ml))");

  /** A value such as {@code postgres}, which is also a part of longer words. */
  private static final Pattern PLAIN_WORD = Pattern.compile("[A-Za-z][a-z]{1,15}|[A-Z]{1,16}");

  /** A quote, which is escaped if JSON has been quoted within JSON. */
  static final String QUOTE = "\\\\{0,3}[\"']";

  static final String SEPARATOR = "(?:" + QUOTE + ")? {0,2}(?:=>?|:) {0,2}";
  static final String TOKEN = "[\\w.~+/=*%|-]";
  static final String LABEL =
      "(?:"
          + Passwords.PASSWORD_WORDS
          + "|passphrase|secret|(?<! )token|(?:api|access|account|private|secret|subscription)[-_ ]?key)";

  /** A word may directly follow an escaped line break, a color code or a URL escape. */
  private static final String AFTER_ESCAPE = "(?<=\\\\[nt]|[\\[;]\\d{1,3}m|%\\p{XDigit}{2})";

  static final String WORD_START = "(?:(?<![A-Za-z0-9])|" + AFTER_ESCAPE + ")";

  /** Tells the rest of a key from lowercase words that happen to follow its prefix. */
  private static final String NOT_WORDS = "(?=[\\w-]{0,40}(?:[A-Z\\d]|[a-z]{16}))";

  private static final List<String> KEY_FORMATS =
      List.of(
          "sk-(?:(?:proj|ant|or|svcacct|admin|live|test)-|" + NOT_WORDS + ")[\\w-]{12,}+",
          "(?:[sr]k_(?:live|test)_|gh[pousr]_|github_pat_|lsv2_|whsec_)\\w{16,}+",
          "(?:hf_|gsk_|npm_|r8_|xai-|pplx-)[A-Za-z\\d]{20,}+",
          "(?:glpat-|xox[a-z]-|tvly-|nvapi-|AIza)[\\w-]{16,}+",
          "(?:ya29\\.|AQ\\." + NOT_WORDS + ")[\\w.-]{16,}+",
          "(?:ABSK|bedrock-api-key-)" + NOT_WORDS + "[A-Za-z\\d+/%]{16}[\\w+/%=-]*+",
          "(?:AKIA|ASIA)[A-Z\\d]{16,}+",
          "eyJ[\\w-]{8}[\\w.-]{10,}+");

  static final String LABEL_CLUES =
      "passw|passp|pwd|secret|token|api|access|account|private|subscription";
  private static final String KEY_CLUES =
      "sk-|sk_|rk_|ghp_|gho_|ghu_|ghs_|ghr_|github_pat_|lsv2_|whsec_|hf_|gsk_|npm_|r8_|xai-|pplx-"
          + "|glpat-|xox|tvly-|nvapi-|aiza|ya29.|aq.|absk|bedrock-api-key-|akia|asia|eyj";

  /**
   * In each pattern, the first group is the secret. None of them backtracks without a bound. Stored
   * names depend on these forms, so add any other to {@link ErrorSecrets}.
   */
  private static final List<Form> FORMS =
      List.of(
          // Bearer abc123, but not "use Bearer authentication"
          new Form(
              "bearer",
              "(?i)bearer(?:[ \t]{1,8}|%20)(?:"
                  + QUOTE
                  + ")?(?!(?:auth[a-z]{0,12}|tokens?|credentials?|scheme|header)\\b(?!-)|realm=|error=)("
                  + TOKEN
                  + "{6,}+)"),
          // Authorization: Basic abc
          new Form(
              "authorization",
              "(?i)authorization%s(?:%s|\\[)?(?:bearer|basic|token|key) (%s++)"
                  .formatted(SEPARATOR, QUOTE, TOKEN)),
          // https://user:password@host, and https://token@host
          new Form("://", "://[^\\s/:\\[\"']{0,200}+:(?!\\d{1,5}/)([^\\s\"]{1,1000})@"),
          new Form("http", "https?://([^\\s/:@\"']{8,1000}+)@"),
          // https://host/?key=abc
          new Form(
              "?|&|;",
              "(?i)[?&;][\\w-]{0,40}(?:%s|key|auth|sig|signature|credential)=([^\\s&\"'<>)]++)"
                  .formatted(Passwords.SECRET_WORDS)),
          // The webhooks of Slack, Discord, Zapier and Telegram. Some errors quote only the path.
          new Form(
              "/services/|/workflows/|/triggers/|/api/|/hooks/|/bot",
              "/(?:(?:services|workflows|triggers)/[TE][A-Z\\d]{2,20}+/(?:[A-Z\\d]{3,20}+/){1,2}+"
                  + "|api/(?:v\\d{1,2}/)?webhooks/\\d{1,20}+/|hooks/catch/\\d{1,20}+/|bot\\d{5,20}+:)"
                  + "([\\w-]{5,}+)"),
          // Other webhooks, such as https://host/hooks/abc, from the first part that is like a
          // token
          new Form(
              "http|url: ",
              "(?:https?://|url: (?=/))(?:hooks?\\.[\\w.-]{1,100}+|[^\\s\"'?]{0,200}?/(?:(?:web)?hooks?|webhookb2|with/key))"
                  + "(?:/[\\w-]{1,40}+){0,4}?/("
                  + NOT_WORDS
                  + "[\\w@-]{20}[\\w@/-]*+)(?!\\.\\w)"),
          // "api_key": "abc"
          new Form(LABEL_CLUES, "(?i)%s%s%s([^\"'\\\\\n]{4,}+)".formatted(LABEL, SEPARATOR, QUOTE)),
          // password=abc, but not api_key=os.getenv("KEY") in a traceback
          new Form(
              LABEL_CLUES,
              "(?i)(?:%s|token)=(?![\\w.]{1,40}[(\\[]|(?:none|null)\\b)([^\\s\"'\\\\&;,)]++)"
                  .formatted(LABEL)),
          // x-api-key: abc12345, but not "API key: missing"
          new Form(
              LABEL_CLUES,
              "(?i)(?:%1$s|token)(?:%2$s| )(?:%3$s)?(?=%4$s{0,40}\\d|[a-z]{20})(%4$s{8,}+)"
                  .formatted(LABEL, SEPARATOR, QUOTE, TOKEN)),
          // The 401 of OpenAI, and of the servers that imitate it
          new Form("key provided", "(?i)key provided: (" + TOKEN + "++)"),
          new Form(
              "-----begin", "(?s)-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----(.+?)(?:-----END|\\z)"),
          new Form(KEY_CLUES, WORD_START + "(" + String.join("|", KEY_FORMATS) + ")"));

  private static final Secrets OF_THIS_PROCESS = new Secrets(System.getenv());

  private final Set<String> values = new HashSet<>();
  private final PatternSearch words;
  private final PatternSearch forms;
  private final PatternSearch errorForms;
  private final PatternSearch commands;
  private final PatternSearch commandForms;

  Secrets(Map<String, String> environment) {
    this(environment, PatternSearch::new);
  }

  /** Lets a test compare the search with a plain one. */
  Secrets(Map<String, String> environment, Function<List<Form>, PatternSearch> search) {
    List<Form> plainWords = new ArrayList<>();
    environment.forEach((name, value) -> {
      if (isSecret(name, value)) {
        add(value, plainWords);
        // A variable may hold several keys, and an error may quote a single line.
        Pattern.compile("[,\n]").splitAsStream(value).forEach(it -> add(it, plainWords));
      }
    });
    words = search.apply(plainWords);
    forms = search.apply(FORMS);
    errorForms = search.apply(ErrorSecrets.FORMS);
    commands = search.apply(List.of(ErrorSecrets.FAILED_COMMAND));
    commandForms = search.apply(ErrorSecrets.IN_COMMAND);
  }

  /** Returns whether an environment variable holds a secret. */
  public static boolean isSecret(String name, String value) {
    return SECRET_VARIABLE.matcher(name).find()
        && !HARMLESS_VARIABLE.matcher(name).find()
        && !PATH.matcher(value).matches();
  }

  /**
   * Masks a value of metadata for display: entirely if its name says that it is a secret, and
   * otherwise whatever {@link #mask} or {@link MetadataSecrets} finds in it.
   */
  public static String maskValue(String name, String value) {
    // The patterns for variables expect underscores between words, and exempt the shell's PWD.
    String words = "_" + name.replaceAll("[-. ]|(?<=[a-z\\d])(?=[A-Z])", "_");
    boolean isFigure = value.matches("\\d{1,7}") && FIGURE_NAME.matcher(words).find();
    if (PASSWORD_NAME.matcher(words).find() || (isSecret(words, value) && !isFigure)) {
      return MASK;
    }
    BitSet secret = OF_THIS_PROCESS.find(value);
    secret.or(MetadataSecrets.find(value, Secrets::isPath));
    return replace(value, secret);
  }

  private void add(String value, List<Form> plainWords) {
    String secret = value.strip();
    if (secret.length() < SHORTEST_VALUE) {
      return;
    }
    if (PLAIN_WORD.matcher(secret).matches()) {
      // MySQL's client takes its password directly after -p.
      plainWords.add(
          new Form(secret, "(?:(?<!\\w)|(?<=-p)|%s)%s(?!\\w)".formatted(AFTER_ESCAPE, secret)));
    } else {
      values.add(secret);
      values.add(URLEncoder.encode(secret, UTF_8));
      values.add(secret.replace("\\", "\\\\").replace("\"", "\\\""));
    }
  }

  /**
   * Returns the text with {@code ***} in place of each secret. Mask a text before you shorten it,
   * because half a key is not recognized.
   */
  public static String mask(String text) {
    return OF_THIS_PROCESS.maskIn(text);
  }

  /**
   * Masks an input or a display name. This finds less than {@link #mask}, because stored names of
   * workers depend on the result, so it must not change.
   */
  public static String maskName(String text) {
    return OF_THIS_PROCESS.maskNameIn(text);
  }

  String maskNameIn(String text) {
    return replace(text, findInName(text));
  }

  String maskIn(String text) {
    return replace(text, find(text));
  }

  private static String replace(String text, BitSet secret) {
    if (secret.isEmpty()) {
      return text;
    }
    StringBuilder masked = new StringBuilder();
    int done = 0;
    for (int next = secret.nextSetBit(0); next >= 0; next = secret.nextSetBit(done)) {
      masked.append(text, done, next).append(MASK);
      done = secret.nextClearBit(next);
    }
    return masked.append(text, done, text.length()).toString();
  }

  /** Finds all secrets before any is replaced, because they can overlap. */
  private BitSet find(String text) {
    BitSet secret = findInName(text);
    mark(errorForms, text, 0, secret);
    commands.forEachMatch(text, it -> mark(commandForms, it.group(1), it.start(1), secret));
    return secret;
  }

  private BitSet findInName(String text) {
    BitSet secret = new BitSet();
    for (String value : values) {
      for (int at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + 1)) {
        secret.set(at, at + value.length());
      }
    }
    words.forEachMatch(text, match -> secret.set(match.start(), match.end()));
    mark(forms, text, 0, secret);
    return secret;
  }

  /** Marks the secrets in a part of a text, which begins at an offset. */
  private static void mark(PatternSearch search, String text, int offset, BitSet secret) {
    search.forEachMatch(
        text,
        match -> {
          boolean endsSentence = text.charAt(match.end(1) - 1) == '.';
          int end = match.end(1) - (endsSentence ? 1 : 0);
          String found = text.substring(match.start(1), end);
          // As in "cannot read the private key /etc/tls/web1.pem"
          if (!isPath(found)) {
            secret.set(offset + match.start(1), offset + end);
          }
        });
  }

  private static boolean isPath(String text) {
    return text.contains("/") && PATH.matcher(text).matches();
  }
}
