<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         child.project.url.inherit.append.path="false"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.agentsync</groupId>
  <artifactId>agent-sync-parent</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>agent-sync</name>
  <description>Barriers across processes, with built-in diagnosis: the SDK, the sync-diag tool, storage engines, a test kit and examples.</description>
  <url>https://github.com/agent-sync/agent-sync</url>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
      <distribution>repo</distribution>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The agent-sync authors</name>
      <url>https://github.com/agent-sync</url>
    </developer>
  </developers>
  <scm child.scm.connection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
    <connection>scm:git:https://github.com/agent-sync/agent-sync.git</connection>
    <url>https://github.com/agent-sync/agent-sync</url>
  </scm>

  <modules>
    <module>sdk</module>
    <module>engines/testkit</module>
    <module>engines/postgresql</module>
    <module>engines/zookeeper</module>
    <module>cli</module>
    <module>spring-boot-starter</module>
    <module>engines/testkit-tests</module>
    <module>examples</module>
    <module>benchmark</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- A fixed timestamp in every archive makes the build reproducible. -->
    <project.build.outputTimestamp>2025-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- -DskipChecks skips the linters, the formatter and Javadoc. Tests still run. -->
    <skipChecks>false</skipChecks>
    <enforcer.skip>${skipChecks}</enforcer.skip>
    <maven.javadoc.skip>${skipChecks}</maven.javadoc.skip>
    <mdep.analyze.skip>${skipChecks}</mdep.analyze.skip>
    <spotless.check.skip>${skipChecks}</spotless.check.skip>

    <!-- Two test classes run in parallel, each in its own JVM, because many tests mostly wait for other processes. -->
    <forkCount>2</forkCount>
    <!-- Pass -DargLine=... on the command line to add flags to the test JVM. -->
    <argLine></argLine>
    <!-- The size of the tests: "short" for every build, "full" in the torture profile. -->
    <agentsync.torture>short</agentsync.torture>
    <!-- A fixed seed keeps an old fault from blocking an unrelated change. -->
    <default.seed>-Dagentsync.seed=1</default.seed>
    <!-- The home directory that the tests and their processes see. -->
    <test.home>${project.build.directory}${file.separator}test-home</test.home>
    <!-- Keeps the build's log readable; each test class's output is in target/surefire-reports. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>

    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <!-- AssertJ and Mockito ask for different versions. -->
    <byte-buddy.version>1.18.18</byte-buddy.version>
    <curator.version>5.9.0</curator.version>
    <!-- The line that Spring Boot uses; see docs/internals/decisions.md. -->
    <jackson.version>3.1.10</jackson.version>
    <!-- The latest available patch release of the TOML and YAML modules. -->
    <jackson-dataformats.version>3.1.9</jackson-dataformats.version>
    <jedis.version>8.0.2</jedis.version>
    <jline.version>4.7.1</jline.version>
    <json-schema-validator.version>3.0.9</json-schema-validator.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <langchain4j.version>1.26.0</langchain4j.version>
    <mockito.version>5.25.0</mockito.version>
    <!-- The line that ZooKeeper is built for; see docs/internals/decisions.md. -->
    <netty.version>4.1.142.Final</netty.version>
    <picocli.version>4.7.7</picocli.version>
    <slf4j.version>2.0.20</slf4j.version>
    <slf4j.oldest>1.7.36</slf4j.oldest>
    <!-- The starter is compiled with the oldest Spring Boot that it supports, and tested with versions 3 and 4. -->
    <spring-boot.version>3.5.16</spring-boot.version>
    <spring-boot-4.version>4.2.1</spring-boot-4.version>
    <postgresql.version>42.7.15</postgresql.version>
    <zookeeper.version>3.10.0</zookeeper.version>

    <errorprone.version>2.53.0</errorprone.version>
    <google-java-format.version>2.0.0</google-java-format.version>
    <nullaway.version>0.14.4</nullaway.version>

    <!-- -Werror makes Error Prone's warnings fatal too. -->
    <fatal.warnings>-Werror</fatal.warnings>
    <!-- InlineFormatString would move long SQL and messages into the methods that use them. -->
    <errorprone>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -Xep:InlineFormatString:OFF</errorprone>
    <errorprone.main>${errorprone} -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=io.agentsync</errorprone.main>
    <!-- Tests pass null on purpose. -->
    <errorprone.test>${errorprone} -Xep:NullAway:OFF</errorprone.test>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>

      <dependency>
        <groupId>io.agentsync</groupId>
        <artifactId>agent-sync-sdk</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.agentsync</groupId>
        <artifactId>agent-sync-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.agentsync</groupId>
        <artifactId>agent-sync-postgresql</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.agentsync</groupId>
        <artifactId>agent-sync-zookeeper</artifactId>
        <version>${project.version}</version>
      </dependency>

      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>${json-schema-validator.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>net.bytebuddy</groupId>
        <artifactId>byte-buddy</artifactId>
        <version>${byte-buddy.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-client</artifactId>
        <version>${curator.version}</version>
        <exclusions>
          <!-- Curator includes its own shaded copy of Guava. -->
          <exclusion>
            <groupId>com.google.guava</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-framework</artifactId>
        <version>${curator.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-test</artifactId>
        <version>${curator.version}</version>
      </dependency>
      <dependency>
        <groupId>org.postgresql</groupId>
        <artifactId>postgresql</artifactId>
        <version>${postgresql.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.zookeeper</groupId>
        <artifactId>zookeeper</artifactId>
        <version>${zookeeper.version}</version>
        <exclusions>
          <!-- Applications that use the library choose the logger. -->
          <exclusion>
            <groupId>ch.qos.logback</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <!-- A native TLS library. The JDK's TLS implementation is used instead. -->
          <exclusion>
            <groupId>io.netty</groupId>
            <artifactId>netty-tcnative-boringssl-static</artifactId>
          </exclusion>
          <!-- For servers that are found through DNS SRV records, which a location cannot name. -->
          <exclusion>
            <groupId>dnsjava</groupId>
            <artifactId>dnsjava</artifactId>
          </exclusion>
          <!-- Libraries that only a ZooKeeper server needs, and annotations. -->
          <exclusion>
            <groupId>commons-io</groupId>
            <artifactId>commons-io</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.apache.yetus</groupId>
            <artifactId>audience-annotations</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline-terminal</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline-terminal-jni</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-simple</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.dataformat</groupId>
        <artifactId>jackson-dataformat-toml</artifactId>
        <version>${jackson-dataformats.version}</version>
      </dependency>
      <dependency>
        <groupId>tools.jackson.dataformat</groupId>
        <artifactId>jackson-dataformat-yaml</artifactId>
        <version>${jackson-dataformats.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <parameters>true</parameters>
            <!-- Error Prone is a javac plugin, and javac finds plugins on the processor path. -->
            <annotationProcessorPaths>
              <path>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>${errorprone.version}</version>
              </path>
              <path>
                <groupId>com.uber.nullaway</groupId>
                <artifactId>nullaway</artifactId>
                <version>${nullaway.version}</version>
              </path>
            </annotationProcessorPaths>
          </configuration>
          <executions>
            <execution>
              <id>default-compile</id>
              <configuration>
                <compilerArgs>
                  <arg>-Xlint:all,-processing,-serial,-try</arg>
                  <arg>${fatal.warnings}</arg>
                  <!-- Error Prone requires these two javac options. -->
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <!-- Otherwise Java links each concatenation at run time, which slows down startup. -->
                  <arg>-XDstringConcat=inline</arg>
                  <arg>${errorprone.main}</arg>
                </compilerArgs>
              </configuration>
            </execution>
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <!-- Tests reach into all packages of the SDK. -->
                <useModulePath>false</useModulePath>
                <compilerArgs>
                  <arg>-Xlint:all,-processing,-serial,-try</arg>
                  <arg>${fatal.warnings}</arg>
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>${errorprone.test}</arg>
                </compilerArgs>
              </configuration>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <!-- Adds the tests' common helpers as sources. A test jar would tie each build of a module to the SDK's tests. -->
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.9.1</version>
          <executions>
            <execution>
              <id>common-test-sources</id>
              <goals>
                <goal>add-test-source</goal>
              </goals>
              <configuration>
                <sources>${maven.multiModuleProjectDirectory}/src/test/java</sources>
              </configuration>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <!--
              Most tests finish before the C2 compiler would pay off. Without C2, the default code cache is too small for the tool's tests.
              On every machine, the common pool gets the single thread that it has on two cores, so a task that blocks it is noticed.
            -->
            <argLine>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=128m -XX:+UseSerialGC -Djava.awt.headless=true -Djava.util.concurrent.ForkJoinPool.common.parallelism=1 ${default.seed} ${argLine}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <useModulePath>false</useModulePath>
            <!-- The tests must not use the developer's stores, caches or settings. TestHomeTest checks this. -->
            <excludedEnvironmentVariables>
              <name>AGENT_SYNC_AGENT</name>
              <name>AGENT_SYNC_JOB</name>
              <name>AGENT_SYNC_RESUMED</name>
              <name>AGENT_SYNC_RUN</name>
              <name>AGENT_SYNC_SAMPLING</name>
              <name>AGENT_SYNC_STORE</name>
              <name>AGENT_SYNC_ZOOKEEPER_CONFIG</name>
              <name>CLASSPATH</name>
              <name>CLAUDE_CONFIG_DIR</name>
              <name>CLAUDE_PROJECT_DIR</name>
              <name>CODEX_HOME</name>
              <name>GEMINI_CLI_HOME</name>
              <name>PGSERVICE</name>
              <name>PGSERVICEFILE</name>
              <name>SYNC_DIAG_JAVA_OPTS</name>
              <name>XDG_CONFIG_HOME</name>
              <name>XDG_DATA_HOME</name>
            </excludedEnvironmentVariables>
            <environmentVariables>
              <HOME>${test.home}</HOME>
              <LOCALAPPDATA>${test.home}</LOCALAPPDATA>
              <!-- A child JVM takes user.home from the user database, and would look there without these three. -->
              <XDG_STATE_HOME>${test.home}/.local/state</XDG_STATE_HOME>
              <PGPASSFILE>${test.home}/.pgpass</PGPASSFILE>
              <PGSSLCERTMODE>disable</PGSSLCERTMODE>
              <!-- Prevents sync-diag from creating a class archive in the background during tests. -->
              <XDG_CACHE_HOME>/dev/null</XDG_CACHE_HOME>
            </environmentVariables>
            <systemPropertyVariables>
              <user.home>${test.home}</user.home>
              <!-- Only for npm, when it fetches something that a test needs. -->
              <agentsync.developerHome>${user.home}</agentsync.developerHome>
              <agentsync.torture>${agentsync.torture}</agentsync.torture>
            </systemPropertyVariables>
          </configuration>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.5.0</version>
          <executions>
            <execution>
              <id>attach-sources</id>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <doclint>all,-missing</doclint>
            <failOnError>true</failOnError>
            <failOnWarnings>true</failOnWarnings>
            <quiet>true</quiet>
            <additionalJOptions>
              <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
              <additionalJOption>-J-XX:+UseSerialGC</additionalJOption>
            </additionalJOptions>
            <show>protected</show>
            <excludePackageNames>io.agentsync.internal.*</excludePackageNames>
            <!-- The build must not depend on external websites. -->
            <detectJavaApiLink>false</detectJavaApiLink>
            <detectLinks>false</detectLinks>
            <detectOfflineLinks>false</detectOfflineLinks>
          </configuration>
          <executions>
            <execution>
              <id>attach-javadoc</id>
              <phase>verify</phase>
              <goals>
                <goal>jar</goal>
              </goals>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
          <executions>
            <execution>
              <id>enforce</id>
              <goals>
                <goal>enforce</goal>
              </goals>
              <configuration>
                <rules>
                  <requireMavenVersion>
                    <version>[3.10,)</version>
                  </requireMavenVersion>
                  <requireJavaVersion>
                    <version>[25,)</version>
                  </requireJavaVersion>
                  <dependencyConvergence/>
                  <banDuplicatePomDependencyVersions/>
                  <requirePluginVersions/>
                </rules>
              </configuration>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
          <executions>
            <execution>
              <id>analyze</id>
              <phase>verify</phase>
              <goals>
                <goal>analyze-only</goal>
              </goals>
              <configuration>
                <failOnWarning>true</failOnWarning>
                <ignoredUsedUndeclaredDependencies>
                  <!-- These come with an aggregator, or with a library that exposes their types in its API. -->
                  <dependency>com.fasterxml.jackson.core:jackson-annotations</dependency>
                  <dependency>com.tngtech.archunit:*</dependency>
                  <dependency>io.netty:*</dependency>
                  <dependency>net.bytebuddy:byte-buddy</dependency>
                  <dependency>org.apache.zookeeper:zookeeper-jute</dependency>
                  <dependency>org.junit.jupiter:*</dependency>
                  <dependency>tools.jackson.core:jackson-core</dependency>
                </ignoredUsedUndeclaredDependencies>
                <ignoredUnusedDeclaredDependencies>
                  <!-- Needed only by the compiler. -->
                  <dependency>org.checkerframework:checker-qual</dependency>
                  <!-- Aggregators have no classes of their own. -->
                  <dependency>com.tngtech.archunit:archunit-junit5</dependency>
                  <dependency>org.junit.jupiter:junit-jupiter</dependency>
                  <!-- Loaded at run time by the SDK, ZooKeeper, jline-terminal and slf4j-api. -->
                  <dependency>commons-cli:commons-cli</dependency>
                  <dependency>io.agentsync:agent-sync-postgresql</dependency>
                  <dependency>io.agentsync:agent-sync-zookeeper</dependency>
                  <dependency>io.netty:*</dependency>
                  <dependency>org.jline:jline-terminal-jni</dependency>
                  <dependency>org.slf4j:slf4j-simple</dependency>
                </ignoredUnusedDeclaredDependencies>
              </configuration>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
              </googleJavaFormat>
              <removeUnusedImports/>
            </java>
          </configuration>
          <executions>
            <execution>
              <id>format</id>
              <phase>verify</phase>
              <goals>
                <goal>check</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
      <plugin>
        <!-- The published modules do not refer to this parent, so it is not deployed. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-deploy-plugin</artifactId>
        <inherited>false</inherited>
        <configuration>
          <skip>true</skip>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Error Prone takes most of the compile time, and a newer javac may have new warnings. The compiler
           plugin does not accept an empty argument, so -g, which is on anyway, stands in. -->
      <id>without-error-prone</id>
      <activation>
        <property>
          <name>skipChecks</name>
          <value>true</value>
        </property>
      </activation>
      <properties>
        <errorprone.main>-g</errorprone.main>
        <errorprone.test>-g</errorprone.test>
        <fatal.warnings>-g</fatal.warnings>
      </properties>
    </profile>
    <profile>
      <!-- Error Prone and the formatter use javac's internals, which change between releases. -->
      <id>untested-jdk</id>
      <activation>
        <jdk>[26,)</jdk>
      </activation>
      <properties>
        <skipChecks>true</skipChecks>
        <errorprone.main>-g</errorprone.main>
        <errorprone.test>-g</errorprone.test>
        <fatal.warnings>-g</fatal.warnings>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>report-skipped-linters</id>
                <inherited>false</inherited>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <skip>false</skip>
                  <rules>
                    <alwaysFail>
                      <level>WARN</level>
                      <!-- scripts/check shows the lines that begin with "check-STEP: skipped". -->
                      <message>check-lint: skipped the linters, the formatter and Javadoc, which are untested on Java ${java.version}. To run them, set JAVA_HOME to JDK 25.</message>
                    </alwaysFail>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- For scripts/bench dbos. The ordinary build does not download DBOS. -->
      <id>dbos</id>
      <modules>
        <module>benchmark/dbos</module>
      </modules>
    </profile>
    <profile>
      <!-- Adds what Maven Central requires. It runs no other checks, because scripts/check covers them. -->
      <id>release</id>
      <properties>
        <skipChecks>true</skipChecks>
        <maven.test.skip>true</maven.test.skip>
        <errorprone.main>-g</errorprone.main>
        <maven.javadoc.skip>false</maven.javadoc.skip>
        <!-- An unpublished release version must not end up in local repositories. -->
        <maven.install.skip>true</maven.install.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>license</id>
                <phase>process-resources</phase>
                <goals>
                  <goal>copy-resources</goal>
                </goals>
                <configuration>
                  <outputDirectory>${project.build.outputDirectory}/META-INF</outputDirectory>
                  <resources>
                    <resource>
                      <directory>${maven.multiModuleProjectDirectory}</directory>
                      <includes>
                        <include>LICENSE</include>
                      </includes>
                    </resource>
                  </resources>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- Published POMs have no parent. -->
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
            <version>1.10.2</version>
            <executions>
              <execution>
                <id>flatten</id>
                <phase>process-resources</phase>
                <goals>
                  <goal>flatten</goal>
                </goals>
                <configuration>
                  <flattenMode>ossrh</flattenMode>
                  <outputDirectory>${project.build.directory}</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.kordamp.maven</groupId>
            <artifactId>pomchecker-maven-plugin</artifactId>
            <version>1.14.0</version>
            <executions>
              <execution>
                <id>check-pom</id>
                <phase>process-resources</phase>
                <goals>
                  <goal>check-maven-central</goal>
                </goals>
                <configuration>
                  <!-- Accepts snapshots too. -->
                  <release>false</release>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>2.9.3</version>
            <executions>
              <execution>
                <id>sbom</id>
                <goals>
                  <goal>makeBom</goal>
                </goals>
                <configuration>
                  <outputFormat>json</outputFormat>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
          </plugin>
          <plugin>
            <!-- Must come last, because it signs the artifacts that the other plugins attach. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <executions>
              <execution>
                <id>sign</id>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Surefire passes a given seed on by itself, and warns if it is set twice. -->
      <id>given-seed</id>
      <activation>
        <property>
          <name>agentsync.seed</name>
        </property>
      </activation>
      <properties>
        <default.seed></default.seed>
      </properties>
    </profile>
    <profile>
      <id>torture</id>
      <properties>
        <agentsync.torture>full</agentsync.torture>
        <!-- These tests run long enough for the C2 compiler to pay off. -->
        <argLine>-XX:TieredStopAtLevel=4</argLine>
      </properties>
    </profile>
  </profiles>
</project>
