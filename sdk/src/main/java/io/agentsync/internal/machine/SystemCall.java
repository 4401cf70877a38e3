package io.agentsync.internal.machine;

import java.util.List;
import java.util.Optional;

/** The system call in which a thread is blocked, from {@code /proc/PID/task/TID/syscall}. */
record SystemCall(Kind kind, List<String> arguments) {

  /** The calls that block, with their numbers on x86-64 and on arm64. */
  enum Kind {
    READ(List.of(0, 19, 45, 47), List.of(63, 65, 207, 212)),
    WRITE(List.of(1, 20, 44, 46), List.of(64, 66, 206, 211)),
    OPEN(List.of(2, 257), List.of(56)),
    LOCK(List.of(72, 73), List.of(25, 32)),
    CONNECT(List.of(42), List.of(203)),
    ACCEPT(List.of(43, 288), List.of(202, 242)),
    POLL(List.of(7), List.of()),
    PPOLL(List.of(271), List.of(73)),
    SELECT(List.of(23, 270), List.of(72)),
    EPOLL(List.of(232, 281), List.of(22)),
    EPOLL_PWAIT2(List.of(441), List.of(441)),
    SLEEP(List.of(35, 230), List.of(101, 115)),
    FUTEX(List.of(202), List.of(98)),
    WAIT_FOR_CHILD(List.of(61, 247), List.of(95, 260));

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<Integer> x86;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<Integer> arm;

    Kind(List<Integer> x86, List<Integer> arm) {
      this.x86 = x86;
      this.arm = arm;
    }

    private List<Integer> numbers(String architecture) {
      return switch (architecture) {
        case "amd64", "x86_64" -> x86;
        case "aarch64" -> arm;
        default -> List.of();
      };
    }
  }

  /** The number of the call, and its six arguments. */
  private static final int WORDS = 7;

  /** Returns empty if the thread is running, or the call or the architecture is not known. */
  static Optional<SystemCall> parse(String text, String architecture) {
    List<String> words = ProcFiles.words(text);
    if (words.size() >= WORDS) {
      int number = Integer.parseInt(words.get(0));
      for (Kind kind : Kind.values()) {
        if (kind.numbers(architecture).contains(number)) {
          return Optional.of(new SystemCall(kind, words.subList(1, WORDS)));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the first argument: a file descriptor, or for {@code select} their number. */
  int descriptor() {
    return (int) argument(0);
  }

  /** Returns the timeout in milliseconds, negative for none; empty if it is behind a pointer. */
  Optional<Long> timeoutMillis() {
    return switch (kind) {
      case POLL -> Optional.of((long) (int) argument(2));
      case EPOLL -> Optional.of((long) (int) argument(3));
      case PPOLL -> noneIfNull(2);
      case EPOLL_PWAIT2 -> noneIfNull(3);
      case SELECT -> noneIfNull(4);
      default -> Optional.of(-1L);
    };
  }

  private Optional<Long> noneIfNull(int pointer) {
    return argument(pointer) == 0 ? Optional.of(-1L) : Optional.empty();
  }

  private long argument(int index) {
    return Long.parseUnsignedLong(arguments.get(index).substring("0x".length()), 16);
  }
}
