# Runs the portable tests on the real systems. scripts/check-windows runs the same tests under Wine.
# Also runs the linters and, on macOS, the two commands of the README.
name: Portable tests

on: [push, pull_request]

permissions:
  contents: read

env:
  TESTS: ClientProcessTest,DirectoryStoreContractTest,DirectorySynchronizerTest,DirectoryMultiProcessContractTest,GuideBarrierTest,WindowsToolTest

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Install the programs that the tests need on Linux
        if: runner.os == 'Linux'
        run: sudo apt-get update -qq && sudo apt-get install -qq -y original-awk tmux
      - name: Install the programs that the tests need on macOS
        if: runner.os == 'macOS'
        run: brew install tmux
      - name: Build
        run: mvn -B -ntp package -DskipTests -DskipChecks
      # The compile phase only lets Maven find the classes of the other modules. PowerShell needs the quotes.
      - name: Test
        run: >-
          mvn -B -ntp --fail-at-end -pl "cli,engines/testkit-tests" -am compile surefire:test -DskipChecks
          "-Dmaven.main.skip" "-Dsurefire.failIfNoSpecifiedTests=false"
          "-Djunit.jupiter.tempdir.cleanup.mode.default=never"
          "-Dtest=${{ env.TESTS }}${{ runner.os != 'Windows' && ',Portable*Test' || '' }}"

  lint:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: scripts/check lint --strict

  readme-on-macos:
    runs-on: macos-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: scripts/demo
      - name: Check that the demo leaves the checkout clean
        run: git status --short && test -z "$(git status --porcelain)"
      - run: scripts/check
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: check-log
          path: check.log
          if-no-files-found: ignore
