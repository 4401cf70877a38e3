package io.agentsync.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RateLimitsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "429",
        "java.io.IOException: 429",
        "java.io.IOException: HTTP 429",
        "HTTP/1.1 429",
        "Too Many Requests",
        "Server returned HTTP response code: 429 for URL: https://example.com/a",
        "exited with code 22: curl: (22) The requested URL returned error: 429",
        "exited with code 1: 429",
        "Error code: 429 - {'error': {}}",
        "{\"code\":429}",
        "statusCode=429",
        "Request failed with status code 429.",
        "the request failed (429)",
        "429 Client Error: for url",
        "com.openai.errors.RateLimitException: slow down",
        "anthropic.RateLimitError",
        "{\"type\":\"rate_limit_error\"}",
        "rate_limit_exceeded",
        "Rate limit reached for requests",
        "you are being rate-limited.",
        "io.grpc.StatusRuntimeException: RESOURCE_EXHAUSTED: quota",
        "google.api_core.exceptions.ResourceExhausted: quota",
        "HttpClientErrorException$TooManyRequests",
        "ThrottlingException: Rate exceeded"
      })
  void recognizesARateLimit(String message) {
    assertThat(RateLimits.isReportedIn(message)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "cat: 429.txt: No such file or directory",
        "java.io.IOException: 429.txt",
        "java.nio.file.NoSuchFileException: 429",
        "error: docs/429/a.txt is empty",
        "syntax error at line 429",
        "run.sh: 429: llm: not found",
        "at Parser.parse(Parser.java:429)",
        "Index 429 out of bounds for length 3",
        "KeyError: 429",
        "For input string: \"429\"",
        "got 429 bytes",
        "HTTP 4290",
        "HTTP 500 from https://example.com/items/429",
        "cannot read rate-limit.md",
        "cannot read docs/rate_limit_error.log",
        "HTTP 404 from https://example.com/rate-limits",
        "timed out after 2s in com.example.RateLimiter.acquire",
        "the separate limit is missing"
      })
  void ignoresOtherErrors(String message) {
    assertThat(RateLimits.isReportedIn(message)).isFalse();
  }
}
