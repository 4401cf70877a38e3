package io.agentsync.internal.diagnosis.reason;

import io.agentsync.internal.diagnosis.reason.Traits.Repairs;
import io.agentsync.internal.diagnosis.reason.Traits.Trait;
import io.agentsync.model.CauseKind;

/** How close a wait is to its deadline, which is all that can be held against a healthy agent. */
public enum Timing {
  IN_TIME,
  NEAR,
  PASSED;

  Traits traits() {
    return switch (this) {
      case IN_TIME -> Traits.of(CauseKind.BUSY, Repairs.NONE, Trait.VAGUE, Trait.EXPLAINS_LOSS);
      case NEAR -> Traits.of(CauseKind.DEADLINE_NEAR, Repairs.MORE_TIME, Trait.EXPLAINS_LOSS);
      case PASSED -> Traits.of(CauseKind.DEADLINE_PASSED);
    };
  }
}
