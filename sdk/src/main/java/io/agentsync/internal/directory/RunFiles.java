package io.agentsync.internal.directory;

import io.agentsync.internal.directory.DirectoryLayout.FileNames;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.RunVersion;
import io.agentsync.journal.Space;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Finds the versions of runs from the attributes of their files, without opening any. A run gets no
 * version if it holds anything unusual, which only a full read can explain.
 *
 * @param runs the directory of all runs
 * @param now the wall clock, in milliseconds
 */
record RunFiles(Path runs, List<String> kinds, long now) {

  /** The time of the last change of any kind also covers a file's permissions and owner. */
  private static final String UNIX = "unix:isRegularFile,size,lastModifiedTime,ctime";

  private static final String BASIC = "isRegularFile,size,lastModifiedTime";

  Optional<RunVersion> versionOf(String run) {
    Path directory = runs.resolve(FileNames.directory(run));
    // Unlike a directory stream, this takes one descriptor and no exception for a missing run.
    String[] found = directory.toFile().list();
    if (found == null || !kinds.containsAll(List.of(found))) {
      return Optional.empty();
    }
    List<JournalName> journals = new ArrayList<>();
    long version = 0;
    for (String kind : found) {
      OptionalLong share =
          scan(new Space(kind, Optional.of(run)), directory.resolve(kind), journals);
      if (share.isEmpty()) {
        return Optional.empty();
      }
      version += share.getAsLong();
    }
    return journals.isEmpty()
        ? Optional.empty()
        : Optional.of(new RunVersion(run, version, Optional.of(journals)));
  }

  private OptionalLong scan(Space space, Path directory, List<JournalName> journals) {
    String[] files = directory.toFile().list();
    if (files == null) {
      return OptionalLong.empty();
    }
    long version = 0;
    for (String file : files) {
      JournalName name = DirectoryLayout.journalNamed(space, file).orElse(null);
      OptionalLong state = name == null ? OptionalLong.empty() : stateOf(directory.resolve(file));
      if (name == null || state.isEmpty()) {
        return OptionalLong.empty();
      }
      journals.add(name);
      version += RunVersion.share(name.hashCode(), state.getAsLong());
    }
    return OptionalLong.of(version);
  }

  private OptionalLong stateOf(Path file) {
    Map<String, Object> found;
    try {
      boolean unix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
      found = Files.readAttributes(file, unix ? UNIX : BASIC, LinkOption.NOFOLLOW_LINKS);
    } catch (IOException e) {
      return OptionalLong.empty();
    }
    FileTime written = (FileTime) Objects.requireNonNull(found.get("lastModifiedTime"));
    if (!Objects.equals(found.get("isRegularFile"), true) || !StateFiles.isAtRest(written, now)) {
      return OptionalLong.empty();
    }
    FileTime changed = (FileTime) found.getOrDefault("ctime", written);
    long size = (Long) Objects.requireNonNull(found.get("size"));
    return OptionalLong.of(RunVersion.share(size, changed.to(TimeUnit.NANOSECONDS)));
  }
}
