package io.agentsync.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorSummaryTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          exited with code 65: ValueError: HTTP 422 for Jane         | exited with code 65: ValueError, HTTP 422
          exited with code 127 (command not found): sh: Jane: no     | exited with code 127 (command not found)
          exited with code 0 but has no result: Jane                 | exited with code 0
          exit code 3                                                | exited with code 3
          threw Main$Refused: Jane                                   | threw Main$Refused
          threw a.Wrapper: Jane, caused by java.io.IOException: Jane | threw a.Wrapper, caused by java.io.IOException
          threw java.io.IOException: status code 503 for Jane        | threw java.io.IOException: HTTP 503
          Exception in thread "main" java.io.IOException: Jane       | java.io.IOException
          requests.exceptions.ReadTimeout: Jane                      | requests.exceptions.ReadTimeout
          openai.RateLimitError: Error code: 429 - {'user': 'Jane'}  | openai.RateLimitError, HTTP 429
          urllib.error.HTTPError: HTTP Error 502: Bad Gateway        | urllib.error.HTTPError, HTTP 502
          HTTPError: 404 Client Error: Not Found for url: /jane      | HTTPError, HTTP 404
          curl: (22) The requested URL returned error: 500           | HTTP 500
          Error for Jane: 401 Unauthorized                           | HTTP 401
          < HTTP/1.1 302 Found                                       | HTTP 302
          {"status":529,"text":"Jane"}                               | HTTP 529
          zip code 501 was refused with HTTP 400                     | HTTP 400
          KeyError: 404                                              | KeyError
          Jane is in room 404, line 500                              | ~~
          got 503 bytes from Jane                                    | ~~
          cannot label 'a MedicationError: twice the dose'           | ~~
          tickets.Jane: no such file                                 | ~~
          threw Jane out                                             | ~~
          """)
  void onlyTheFactsStay(String error, String summary) {
    assertThat(ErrorSummary.of(error)).isEqualTo(summary);
  }
}
