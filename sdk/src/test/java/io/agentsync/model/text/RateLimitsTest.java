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
        "429 Quota exceeded for quota metric 'Requests' and limit 'Requests per minute'",
        "429 You exceeded your current quota, please check your plan. Please retry in 12.5s.",
        "429 Resource has been exhausted (e.g. check quota).",
        "Rate limit reached on tokens per min (TPM). Add a payment method at /account/billing",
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

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Error code: 429 - {'error': {'type': 'insufficient_quota'}}",
        "RateLimitError: You exceeded your current quota, please check your plan",
        "HTTP 429: Your credit balance is too low",
        "HTTP 429: Insufficient Balance",
        "HTTP 429: exceeded_current_quota_error",
        "HTTP 429: you are out of credits",
        "HTTP 429: quota exhausted",
        "HTTP 429: Your team has used all available credits",
        "HTTP 429: Your project has reached its spending cap",
        "HTTP 429: billing_hard_limit_reached",
        "RESOURCE_EXHAUSTED: Your prepayment credits are depleted",
        "RESOURCE_EXHAUSTED: GenerateRequestsPerDayPerProject. Please retry in 30s",
        "RateLimitError: Budget has been exceeded",
        "Rate limit exceeded: free-models-per-day",
        "HTTP 429: monthly usage limit reached"
      })
  void anEmptyAccountIsNotARateLimit(String message) {
    assertThat(RateLimits.isReportedIn(message)).isFalse();
  }
}
