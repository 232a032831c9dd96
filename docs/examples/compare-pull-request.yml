# Copy this workflow to .github/workflows in a Maven or Gradle project from lockstep init.
# It fails a pull request that regresses a metric of suite.yaml, or else of scenario.yaml, relative to the base branch,
# and posts the comparison as one comment, which later pushes update.
name: compare
on: pull_request
permissions: {}
env:
  # Replace this with Lockstep's repository. It is written here because pull requests from forks get no repository variables.
  LOCKSTEP_REPOSITORY: OWNER/NAME
  # Replace this with the commit after the + in lockstep --version, and again whenever the project upgrades Lockstep.
  LOCKSTEP_COMMIT: 'COMMIT'
# One run for each pull request, so that an older push cannot overwrite the comment.
concurrency:
  group: compare-${{ github.event.pull_request.number }}
  cancel-in-progress: true
jobs:
  compare:
    runs-on: ubuntu-latest
    permissions:
      contents: read
    timeout-minutes: 30
    steps:
      - if: env.LOCKSTEP_REPOSITORY == 'OWNER/NAME' || env.LOCKSTEP_COMMIT == 'COMMIT'
        run: |
          echo "::error::Set LOCKSTEP_REPOSITORY and LOCKSTEP_COMMIT at the top of this workflow."
          exit 1
      - uses: actions/checkout@v7
        with:
          path: project
          fetch-depth: 2 # the merge commit and its parents
      - uses: actions/checkout@v7
        with:
          repository: ${{ env.LOCKSTEP_REPOSITORY }}
          path: lockstep
          fetch-depth: 0 # an abbreviated commit cannot be fetched alone
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Install Maven
        shell: bash
        env:
          VERSION: 3.10.3
        run: |
          curl -fsS "https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$VERSION/apache-maven-$VERSION-bin.tar.gz" | tar -xzf - -C "$RUNNER_TEMP"
          echo "$RUNNER_TEMP/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
      - name: Install the project's commit of Lockstep
        working-directory: lockstep
        run: |
          git checkout -q --detach "$LOCKSTEP_COMMIT"
          mvn -B -q install -DskipTests -Dmaven.javadoc.skip -pl '!experiments/distribution'
          version=$(mvn -B -q -N help:evaluate -DforceStdout -Dexpression=project.version)
          repository=$(mvn -B -q -N help:evaluate -DforceStdout -Dexpression=settings.localRepository)
          printf '%s\n' "INSTALLED_VERSION=$version" "INSTALLED_IN=$repository" >>"$GITHUB_ENV"
      - name: Compare the merge commit with its first parent
        working-directory: project
        run: |
          if [ -f suite.yaml ]; then
            cp suite.yaml pull-request-suite.yaml
          else
            printf '%s\n' 'cases:' '- name: scenario' '  category: project' \
              '  target: []' '  acceptable: []' '  critical: []' '  scenario:' >pull-request-suite.yaml
            sed '/^---/d; s/^/    /' scenario.yaml >>pull-request-suite.yaml
          fi

          # Builds a commit and runs a Lockstep command with it. Both commits use one directory, because a scenario can name target/classes.
          # A project from the zip names that zip's version and location, which this machine lacks.
          run_at() {
            git checkout -q --force --detach "$1"
            git clean -q -dfx --exclude=/pull-request-suite.yaml
            if [ -f pom.xml ]; then
              mvn -B -q -Plockstep -Dlockstep.version="$INSTALLED_VERSION" -Dlockstep.repository="$INSTALLED_IN" \
                compile exec:java -Dexec.mainClass=dev.lockstep.cli.Lockstep -Dexec.args="$2"
            else
              sed -i.original -E -e "s|^(def lockstepVersion =).*|\1 '$INSTALLED_VERSION'|" \
                -e "s|^(def lockstepRepository =).*|\1 new File('$INSTALLED_IN')|" build.gradle
              gradle -q --no-daemon run --args="$2"
            fi
          }

          # The base commit in the event can be older than the one that GitHub merged into.
          run_at "$GITHUB_SHA^1" "baseline save ../before.json --suite pull-request-suite.yaml"
          run_at "$GITHUB_SHA" "baseline compare ../before.json --tolerance 5% --report ../comparison.html --report ../comparison.md"
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: comparison
          path: |
            comparison.html
            comparison.md
          if-no-files-found: ignore
          overwrite: true
  # A separate job, so that the code of the pull request never runs with a token that can write.
  comment:
    needs: compare
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      pull-requests: write
    steps:
      - uses: actions/download-artifact@v8
        continue-on-error: true # a failed build leaves no report
        with:
          name: comparison
          path: report
      - name: Post or update the comment
        shell: bash
        env:
          GH_TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.pull_request.number }}
          COMMIT: ${{ github.event.pull_request.head.sha }}
          RESULT: ${{ needs.compare.result }}
          MARKER: <!-- lockstep-comparison -->
        run: |
          report=report/comparison.md
          limit=65000 # bytes; a comment can have 65,536 characters
          # The pull request wrote the report. A zero-width space keeps @name from notifying anybody; a backslash does not.
          if [ -s "$report" ]; then
            LC_ALL=C sed -E $'s/@([[:alnum:]])/@\xe2\x80\x8b\\1/g' "$report" >escaped.md
            report=escaped.md
          fi
          {
            echo "$MARKER"
            echo "Comparison of $COMMIT with the base branch: **$RESULT**."
            echo "[Log and full report]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID)"
            echo
            if [ ! -s "$report" ]; then
              echo "There is no report; see the log."
            elif [ "$(wc -c <"$report")" -le "$limit" ]; then
              cat "$report"
            else
              printf '%s\n\n' "The report is truncated."
              head -c "$limit" "$report" | LC_ALL=C sed '$d'
            fi
          } >comment.md
          cat comment.md >>"$GITHUB_STEP_SUMMARY"

          issues="repos/$GITHUB_REPOSITORY/issues"
          own='.[] | select(.user.login == "github-actions[bot]" and (.body | startswith(env.MARKER))) | .id'
          id=$(gh api "$issues/$NUMBER/comments" --paginate --jq "$own" | sed -n 1p)
          if [ -n "$id" ]; then
            request=("$issues/comments/$id" --method PATCH)
          else
            request=("$issues/$NUMBER/comments" --method POST)
          fi
          if ! gh api "${request[@]}" --field body=@comment.md --silent 2>error.txt; then
            cat error.txt >&2
            grep -q 'Resource not accessible by integration' error.txt || exit 1
            echo "::warning::The token is read-only, as it is for forks. The comparison is in the summary of this run."
          fi
