package io.agentsync.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {

  private static final String KEY = "MADEUP42".repeat(4);
  private static final Secrets PATTERNS = new Secrets(Map.of());

  @ParameterizedTest
  @ValueSource(
      strings = {
        "401 for Authorization: Bearer ***",
        "{'authorization': 'Basic ***', 'accept': 'text/plain'}",
        "Illegal header value b'Bearer ***\\n'",
        "cannot reach postgresql://me:***@db:5432/app",
        "cannot reach redis://:***@cache",
        "git clone https://***@example.com/a.git failed",
        "GET https://example.com/v1?key=***&alt=sse returned 400",
        "GET https://example.com/a?x=1&X-Amz-Signature=*** returned 403",
        "{\"api_key\": \"***\", \"model\": \"small\"}",
        "{\\\"access_token\\\":\\\"***\\\"}",
        "host=db password=*** user=me",
        "x-api-key: ***",
        "deploy --token *** failed",
        "Incorrect API key provided: ***. Check your account.",
        "-----BEGIN RSA PRIVATE KEY-----***-----END RSA PRIVATE KEY-----"
      })
  void onlyTheSecretIsMaskedAndASecondPassChangesNothing(String masked) {
    assertThat(PATTERNS.maskIn(masked.replace("***", KEY))).isEqualTo(masked);
    assertThat(PATTERNS.maskIn(masked)).isEqualTo(masked);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sk-", "sk-ant-api03-", "ghp_", "hf_", "xoxb-", "AIza", "AKIA", "eyJ"})
  void aWellKnownKeyNeedsNoLabel(String prefix) {
    assertThat(PATTERNS.maskIn("refused " + prefix + KEY + ".")).isEqualTo("refused ***.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\033[31m", "line\\n", "q%3D", "KEY_"})
  void aKeyIsFoundDirectlyAfterAnEscape(String before) {
    assertThat(PATTERNS.maskIn(before + "sk-" + KEY)).isEqualTo(before + "***");
  }

  @Test
  void aPasswordInAUrlMayContainSlashesAndAtSigns() {
    assertThat(PATTERNS.maskIn("amqp://me:a/b@c@host/q")).isEqualTo("amqp://me:***@host/q");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SyntaxError: Unexpected token '<', \"<html>\" is not valid JSON",
        "Unrecognized token: 'garbage'",
        "max_tokens=4096 exceeds the limit of 128000 tokens",
        "KeyError: 'OPENAI_API_KEY'",
        "Missing API key: OPENAI_API_KEY",
        "client = OpenAI(api_key=os.environ[\"KEY\"])",
        "{'code': 'invalid_api_key', 'param': None}",
        "Use Bearer authentication, with a bearer token.",
        "password authentication failed for user \"me\"",
        "task-7d1c0b52-8ea1-65a8-4946-585492dc1012 failed",
        "sk-learn-model-trainer died",
        "GET http://localhost:8080/@scope/name returned 404",
        "at file:///C:/app/node_modules/@scope/name/index.js:3:9"
      })
  void ordinaryErrorsAreLeftAlone(String text) {
    assertThat(PATTERNS.maskIn(text)).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"OPENAI_API_KEY", "PGPASSWORD", "db_pass", "TOKEN_2", "MYSQL_PWD"})
  void theValueOfASecretVariableIsMasked(String name) {
    assertThat(new Secrets(Map.of(name, "elephant")).maskIn("no elephant")).isEqualTo("no ***");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PWD", "OLDPWD", "SSH_AUTH_SOCK", "TOKEN_FILE", "TOKENIZER", "AUTHOR"})
  void theValueOfAnotherVariableIsKept(String name) {
    assertThat(new Secrets(Map.of(name, "elephant")).maskIn("elephant")).isEqualTo("elephant");
  }

  @Test
  void aValueOfSevenCharactersIsKept() {
    assertThat(new Secrets(Map.of("TOKEN", "giraffe")).maskIn("giraffe")).isEqualTo("giraffe");
  }

  @Test
  void aValueIsFoundWhenEncodedForAUrlOrJson() {
    Secrets secrets = new Secrets(Map.of("TOKEN", "made\"up/key\n"));

    assertThat(secrets.maskIn("made%22up%2Fkey made\\\"up/key")).isEqualTo("*** ***");
  }

  @Test
  void overlappingSecretsAreMaskedWhole() {
    Secrets secrets = new Secrets(Map.of("A_KEY", "abcdefgh", "B_KEY", "efghijkl"));

    assertThat(secrets.maskIn("(abcdefghijkl)")).isEqualTo("(***)");
  }

  @Test
  void aSecretIsMaskedBeforeItsTextIsShortened() {
    assertThat(FreeText.toStore("see sk-" + KEY + " for more", 11)).isEqualTo("see *** for…");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Bearer ", "?key=", "sk-", "-----BEGIN PRIVATE KEY-----"})
  void aVeryLongSecretDoesNotOverflowTheStack(String start) {
    assertThat(PATTERNS.maskIn(start + KEY.repeat(5_000))).endsWith("***");
  }
}
