package io.agentsync.internal.machine;

/**
 * How the local file systems of a platform behave, as far as a store depends on it.
 *
 * @param atomicAppends whether Java can append in one call that the kernel orders, through a
 *     descriptor that survives interrupts and lets others rename the file
 * @param openFilesAreBusy whether an open file cannot be replaced, may keep its name after it is
 *     deleted, and may make other calls fail for a moment
 * @param closeReleasesAllLocks whether closing any descriptor of a file releases the locks that the
 *     process holds on it
 * @param fsyncFlushesDisk whether {@link java.io.FileDescriptor#sync} empties the disk's cache;
 *     otherwise only {@link java.nio.channels.FileChannel#force} does
 * @param syncsDirectories whether a directory can be flushed to disk
 * @param posixOwners whether files have a user ID, a group and a mode
 * @param reusesCreationTimes whether a new file may get the creation time of the previous file of
 *     its name
 * @param reservesNames whether names such as {@code nul.txt} mean a device, and names such as
 *     {@code deploy~1} may be short for another name
 */
public record FileSemantics(
    boolean atomicAppends,
    boolean openFilesAreBusy,
    boolean closeReleasesAllLocks,
    boolean fsyncFlushesDisk,
    boolean syncsDirectories,
    boolean posixOwners,
    boolean reusesCreationTimes,
    boolean reservesNames) {

  private static final FileSemantics OF_PLATFORM = of(OperatingSystem.CURRENT);

  /** Returns the behavior of files where this process runs. */
  public static FileSemantics ofPlatform() {
    return OF_PLATFORM;
  }

  private static FileSemantics of(OperatingSystem system) {
    boolean posix = system != OperatingSystem.WINDOWS;
    return new FileSemantics(
        /* atomicAppends= */ posix,
        /* openFilesAreBusy= */ !posix,
        /* closeReleasesAllLocks= */ posix,
        /* fsyncFlushesDisk= */ system == OperatingSystem.LINUX || !posix,
        /* syncsDirectories= */ posix,
        /* posixOwners= */ posix,
        /* reusesCreationTimes= */ !posix,
        /* reservesNames= */ !posix);
  }
}
