name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

jobs:
  verify:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ matrix.minutes }}
    strategy:
      fail-fast: false
      # Each limit is about twice the job's time on 2 cores. Error Prone and the check of the format need JDK 17.
      matrix:
        include:
          - { name: first-stage-jdk17, jdk: 17, run: first, minutes: 25 }
          - { name: first-stage-jdk25, jdk: 25, run: first -Pslow, minutes: 50 }
          - { name: second-stage-unit, jdk: 17, run: second -DskipITs, minutes: 70 }
          - { name: second-stage-integration, jdk: 17, run: second -Dtest=None -Dsurefire.failIfNoSpecifiedTests=false, minutes: 100 }
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: ${{ matrix.jdk }}
      # Each job has a cache of its own, because each downloads other libraries.
      - uses: actions/cache@v4
        with:
          path: ~/.m2/repository
          key: maven-${{ matrix.name }}-${{ hashFiles('**/pom.xml', 'config/components/*.xml') }}
          restore-keys: maven-${{ matrix.name }}-
      # As root, the script installs the programs that some tests need, and fails if such a test is skipped.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run ${{ matrix.run }} "-Dmaven.repo.local=$HOME/.m2/repository"
      - name: Give root's files to the steps that save them
        if: always()
        run: sudo chown -R "$USER" . ~/.m2
      - uses: actions/upload-artifact@v4
        if: failure() || cancelled()
        with:
          name: reports-${{ matrix.name }}
          path: |
            **/target/surefire-reports/
            **/target/failsafe-reports/
          retention-days: 14

  # The two commands of the README, with nothing else installed.
  laptop:
    name: ${{ matrix.system }}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        include:
          - system: macos-15
            quickstart: bin/quickstart.sh
            stop: bin/kafka-server-stop.sh && bin/zookeeper-server-stop.sh
          - system: windows-2025
            quickstart: bin\windows\quickstart.bat
            stop: bin\windows\kafka-server-stop.bat && bin\windows\zookeeper-server-stop.bat
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      # First, so that it has to build.
      - run: ${{ matrix.quickstart }}
        env:
          # Its background job would make archives of the jars that the next build replaces.
          BARNABAS_NO_CDS: 1
      # Windows cannot replace the jars of running servers.
      - run: ${{ matrix.stop }}
      - run: mvn -B verify
      - uses: actions/upload-artifact@v4
        if: failure() || cancelled()
        with:
          name: reports-${{ matrix.system }}
          path: |
            logs/
            **/target/surefire-reports/
            **/target/failsafe-reports/
          retention-days: 14

  # It uses no cache, so that no earlier job can influence the files.
  build-release:
    if: github.ref_type == 'tag'
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
      - run: scripts/release "${GITHUB_REF_NAME#v}"
      - name: Pack the Maven repository, because a release has no folders
        run: |
          cd "target/release/${GITHUB_REF_NAME#v}"
          tar -czf repository.tar.gz repository
          rm -r repository
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: target/release/
          retention-days: 14

  # Only this job may write, and it runs no code of the build. A maintainer publishes the draft.
  draft-release:
    needs: [verify, laptop, build-release]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "See CHANGELOG.md." "${GITHUB_REF_NAME#v}"/*
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
