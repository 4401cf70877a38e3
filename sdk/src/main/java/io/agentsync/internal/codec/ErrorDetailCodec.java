package io.agentsync.internal.codec;

import io.agentsync.model.ErrorDetail;
import io.agentsync.model.InternalModel;
import java.util.Map;

/** Converts the field {@code detail}, which accompanies a failure. */
final class ErrorDetailCodec {
  private ErrorDetailCodec() {}

  /** An invalid value is skipped, and the record still counts. */
  static ErrorDetail read(FieldReader parent) throws DamagedRecordException {
    if (!(parent.find("detail") instanceof Map<?, ?> fields)) {
      return ErrorDetail.NONE;
    }
    FieldReader in = FieldReader.of(fields);
    try {
      return InternalModel.errorDetail(
          in.optionalText("errorLine").orElse(""),
          in.optionalText("stderr").orElse(""),
          in.optionalFlag("stderrNotKept"),
          in.optionalText("rootException").orElse(""),
          in.textsInOrder("frames"));
    } catch (DamagedRecordException e) {
      return ErrorDetail.NONE;
    }
  }

  static void write(FieldWriter out, ErrorDetail it) {
    if (!it.isEmpty()) {
      out.begin("detail").put("errorLine", it.errorLine()).put("stderr", it.stderr());
      out.putIfTrue("stderrNotKept", it.stderrNotKept()).put("rootException", it.rootException());
      out.putIfAny("frames", it.frames()).end();
    }
  }
}
