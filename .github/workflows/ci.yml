name: CI

on:
  push:
    branches: [main]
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
          - { name: first-stage-jdk17, jdk: 17, run: first, minutes: 40 }
          - { name: first-stage-jdk25, jdk: 25, run: first, minutes: 40 }
          - { name: second-stage-unit, jdk: 17, run: second -DskipITs, minutes: 50 }
          - { name: second-stage-integration, jdk: 17, run: second -Dtest=None -Dsurefire.failIfNoSpecifiedTests=false, minutes: 80 }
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
