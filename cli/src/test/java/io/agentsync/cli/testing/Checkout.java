package io.agentsync.cli.testing;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the scripts need of a checkout, somewhere else. The jar is made after the tests are run, so
 * there is one that only points to the classes.
 *
 * @param root where it is
 */
public record Checkout(Path root) {

  /** Creates a checkout without build results. */
  public static Checkout in(Path root) throws IOException {
    Path scripts = Files.createDirectories(root.resolve("scripts"));
    for (String name : new String[] {"sync-diag", "build", "install"}) {
      Path script = scripts.resolve(name);
      Files.copy(Page.ROOT.resolve("scripts").resolve(name), script);
      makeExecutable(script);
    }
    return new Checkout(root);
  }

  /** Returns whether the launcher finds Java without {@code JAVA_HOME}. */
  public static boolean javaIsFoundByItself() throws IOException {
    Path machines = Path.of("/usr/lib/jvm");
    try (Stream<Path> found =
        Files.isDirectory(machines) ? Files.list(machines) : Stream.<Path>empty()) {
      return Stream.concat(Stream.of(Path.of("/usr")), found)
          .anyMatch(java -> Files.isExecutable(java.resolve("bin").resolve("java")));
    }
  }

  public Path launcher() {
    return root.resolve("scripts").resolve("sync-diag");
  }

  public void putJarInPlace() throws IOException {
    putJar(Files.createDirectories(root.resolve("cli").resolve("target")).resolve("sync-diag.jar"));
  }

  /**
   * Like {@link #putJarInPlace}, but uses the jar that has a class archive, if there is one.
   *
   * @return the value for {@code SYNC_DIAG_JAVA_OPTS}
   */
  public String putFastJarInPlace() throws IOException {
    List<String> options = Tool.archiveOptions();
    // The launcher splits the options at spaces.
    if (options.isEmpty() || options.stream().anyMatch(it -> it.contains(" "))) {
      putJarInPlace();
      return "";
    }
    Path target = Files.createDirectories(root.resolve("cli/target"));
    for (String jar :
        List.of("sync-diag.jar", "sync-diag-postgresql.jar", "sync-diag-zookeeper.jar")) {
      Files.createSymbolicLink(target.resolve(jar), Tool.archivedJar().resolveSibling(jar));
    }
    return String.join(" ", options);
  }

  public static void putJar(Path jar) throws IOException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.MAIN_CLASS, "io.agentsync.cli.Main");
    attributes.put(
        Attributes.Name.CLASS_PATH,
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .map(entry -> Path.of(entry).toUri().toString())
            .collect(Collectors.joining(" ")));
    try (OutputStream out = Files.newOutputStream(jar)) {
      new JarOutputStream(out, manifest).close();
    }
  }

  public static void makeExecutable(Path file) throws IOException {
    if (!file.toFile().setExecutable(true)) {
      throw new IOException(file + " cannot be made executable");
    }
  }
}
