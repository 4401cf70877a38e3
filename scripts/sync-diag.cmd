@echo off
rem The launcher for sync-diag on Windows. It finds Java 25 or later and runs the sync-diag jar.
rem In an installation, this script is in bin and the jar is in lib.
rem Set SYNC_DIAG_JAVA_OPTS to pass extra options to Java.
rem Paths may contain parentheses and ampersands, so they are always quoted and never used in a block.
setlocal EnableExtensions DisableDelayedExpansion

for %%d in ("%~dp0..") do set "SYNC_DIAG_HOME=%%~fd"
set "SYNC_DIAG_JAR=%SYNC_DIAG_HOME%\lib\sync-diag.jar"
if not exist "%SYNC_DIAG_JAR%" set "SYNC_DIAG_JAR=%SYNC_DIAG_HOME%\cli\target\sync-diag.jar"
if not exist "%SYNC_DIAG_JAR%" goto no_jar

set "SYNC_DIAG_JAVA="
if not defined JAVA_HOME goto search_path
set "SYNC_DIAG_TRIED=%JAVA_HOME:"=%\bin\java.exe"
call :consider
if defined SYNC_DIAG_JAVA goto run
:search_path
set "SYNC_DIAG_TRIED="
for %%j in (java.exe) do set "SYNC_DIAG_TRIED=%%~$PATH:j"
if defined SYNC_DIAG_TRIED call :consider
if not defined SYNC_DIAG_JAVA goto no_java

:run
rem Java loses the characters of its arguments that the system's code page lacks, and it expands
rem wildcards. A variable arrives unchanged, so sync-diag reads its arguments from this one.
set SYNC_DIAG_ARGUMENTS=%*
set "SYNC_DIAG_LAUNCHER=%~f0"
rem A newer Java warns about an option that it has made obsolete, and later refuses it. These have to come first.
set "SYNC_DIAG_TOLERANT=-XX:-PrintWarnings -XX:+IgnoreUnrecognizedVMOptions"
rem Most classes are used once or twice, so compiling them would take longer than running them.
set "SYNC_DIAG_FAST=-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=2 -XX:+UseSerialGC -XX:-UsePerfData"
rem By default Java prints warnings to stdout, where they would corrupt the data.
set "SYNC_DIAG_SILENT=-Xlog:disable -Xlog:all=off -XX:+DisplayVMOutputToStderr -Dio.netty.noUnsafe=true"
"%SYNC_DIAG_JAVA%" %SYNC_DIAG_TOLERANT% %SYNC_DIAG_FAST% %SYNC_DIAG_SILENT% %SYNC_DIAG_JAVA_OPTS% -jar "%SYNC_DIAG_JAR%" %*
exit /b %ERRORLEVEL%

rem Sets SYNC_DIAG_JAVA to SYNC_DIAG_TRIED if that is Java 25 or later. Reads the release file,
rem because starting Java just to ask would take as long as running the command.
:consider
if not exist "%SYNC_DIAG_TRIED%" exit /b
for %%j in ("%SYNC_DIAG_TRIED%") do set "SYNC_DIAG_RELEASE=%%~dpj..\release"
if not exist "%SYNC_DIAG_RELEASE%" goto ask_java
set "SYNC_DIAG_VERSION=0"
for /f "usebackq tokens=1,2 delims==.-+" %%a in ("%SYNC_DIAG_RELEASE%") do if "%%a"=="JAVA_VERSION" set SYNC_DIAG_VERSION=%%b
set "SYNC_DIAG_VERSION=%SYNC_DIAG_VERSION:"=%"
if %SYNC_DIAG_VERSION% GEQ 25 set "SYNC_DIAG_JAVA=%SYNC_DIAG_TRIED%"
exit /b

rem This may be a stub that chooses among several installations. An older Java cannot load the jar.
:ask_java
"%SYNC_DIAG_TRIED%" --dry-run -jar "%SYNC_DIAG_JAR%" >nul 2>nul
if "%ERRORLEVEL%"=="0" set "SYNC_DIAG_JAVA=%SYNC_DIAG_TRIED%"
exit /b

:no_java
echo sync-diag: Cannot find Java 25 or later in JAVA_HOME or on the PATH.>&2
echo Set JAVA_HOME, or install Java, for example with: winget install Microsoft.OpenJDK.25 >&2
exit /b 127

:no_jar
echo sync-diag: "%SYNC_DIAG_JAR%" does not exist.>&2
echo To build it, run this in "%SYNC_DIAG_HOME%": mvn -pl cli -am -DskipChecks -DskipTests package>&2
exit /b 126
