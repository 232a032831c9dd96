# Copy this workflow to .github/workflows in your protocol's repository.
# It fails a pull request that regresses a metric of suite.yaml relative to the base branch.
# Set the repository variable LOCKSTEP_REPOSITORY to Lockstep's repository, as OWNER/NAME.
name: compare
on: pull_request
permissions:
  contents: read
jobs:
  compare:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          path: after
      - uses: actions/checkout@v6
        with:
          ref: ${{ github.event.pull_request.base.sha }}
          path: before
      - uses: actions/checkout@v6
        with:
          repository: ${{ vars.LOCKSTEP_REPOSITORY }}
          path: lockstep
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Install Lockstep, which both versions are compiled against
        run: mvn -q install -DskipTests
        working-directory: lockstep
      - name: Keep what the code before gives
        run: |
          mvn -q -f before/pom.xml compile
          lockstep/lockstep --with before baseline save before.json --suite after/suite.yaml
      - name: Compare the code after
        run: |
          mvn -q -f after/pom.xml compile
          lockstep/lockstep --with after baseline compare before.json --threshold 5% --report comparison.html
      - if: always()
        uses: actions/upload-artifact@v5
        with:
          name: comparison
          path: comparison.html
          if-no-files-found: ignore
