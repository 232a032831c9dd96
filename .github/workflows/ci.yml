# Does what .ci/run does: all tests on JDK 17, the program in each of its forms, and the golden fingerprints on JDK 25.
name: ci
on:
  push:
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true
jobs:
  verify:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last one is the default; .ci/run finds the other in JAVA_HOME_25_X64.
          java-version: |
            25
            17
          cache: maven
      - run: .ci/run
      - uses: actions/upload-artifact@v5
        with:
          name: lockstep
          path: experiments/distribution/target/lockstep-*.zip
          if-no-files-found: error
      - if: failure()
        uses: actions/upload-artifact@v5
        with:
          name: test-reports
          path: '**/target/surefire-reports*/*.txt'
