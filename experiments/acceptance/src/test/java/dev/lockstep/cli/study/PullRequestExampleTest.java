package dev.lockstep.cli.study;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lockstep.bench.BenchSuite;
import dev.lockstep.data.LockstepMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Runs steps of the example workflow with stand-ins for {@code gh} and {@code mvn}. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
@Tag("ci")
class PullRequestExampleTest {

    private static final Path WORKFLOW = Path.of("../../docs/examples/compare-pull-request.yml");

    /** Stores the comments in a file, and rejects any other request. */
    private static final String GH = """
            #!/bin/sh
            case "$*" in
              'api repos/o/r/issues/7/comments --paginate --jq '*) exec jq -r "$5" comments.json ;;
              'api repos/o/r/issues/7/comments --method POST --field body=@'*)
                change='. + [{id: length, user: {login: "github-actions[bot]"}, body: $body}]' ;;
              'api repos/o/r/issues/comments/'*' --method PATCH --field body=@'*) change=".[${2##*/}].body = \\$body" ;;
              *) exit 64 ;;
            esac
            if [ -f failure ]; then cat failure >&2; exit 1; fi
            jq --rawfile body "${6#body=@}" "$change" comments.json >changed && mv changed comments.json
            """;

    @TempDir
    private Path directory;

    private final JsonNode step;

    PullRequestExampleTest() throws Exception {
        step = LockstepMapper.yaml().readTree(Files.readString(WORKFLOW)).at("/jobs/comment/steps/1");
    }

    @BeforeEach
    void installTheStandIn() throws Exception {
        assumeTrue(bash("command -v jq", "") == 0, "the stand-in needs jq");
        assertThat(Files.writeString(directory.resolve("gh"), GH).toFile().setExecutable(true))
                .isTrue();
        Files.writeString(directory.resolve("comments.json"), "[]");
        Files.createDirectory(directory.resolve("report"));
    }

    @Test
    void theMergeIsComparedWithItsFirstParentInCleanBuildsOfTheInstalledVersion() throws Exception {
        String project = """
                git init -q -b main project && cd project
                git config user.name test && git config user.email test@example.org
                commit() { git add . && git commit -q --allow-empty -m "$1"; }
                touch pom.xml && echo 'protocol: raft' >scenario.yaml && commit base
                git checkout -q -b change && echo 'nodes: 5' >>scenario.yaml && commit change
                git checkout -q main && commit parent && git merge -q --no-ff -m merge change
                GITHUB_SHA=$(git rev-parse HEAD) INSTALLED_VERSION=7 INSTALLED_IN=/m2
                mvn() { mkdir target && echo "$(git log -1 --format=%s) $*" >>../builds; }
                """;
        JsonNode compare =
                LockstepMapper.yaml().readTree(Files.readString(WORKFLOW)).at("/jobs/compare/steps/6/run");

        assertThat(bash(project + compare.stringValue(null), "")).isZero();
        assertThat(Files.readAllLines(directory.resolve("builds")))
                .allMatch(build -> build.contains("-Dlockstep.version=7 -Dlockstep.repository=/m2"))
                .satisfiesExactly(
                        build -> assertThat(build).startsWith("parent").contains("baseline save"),
                        build -> assertThat(build).startsWith("merge").contains("baseline compare"));
        BenchSuite suite = BenchSuite.read(
                directory.resolve("project/pull-request-suite.yaml").toString());
        assertThat(suite.cases().get(0).scenario().path("nodes").asInt(0)).isEqualTo(5);
    }

    @Test
    void laterRunsUpdateTheirOwnCommentAndNoOther() throws Exception {
        String marker = step.at("/env/MARKER").stringValue(null);
        Files.writeString(directory.resolve("comments.json"), """
                [{"id": 0, "user": {"login": "reviewer"}, "body": "%s copied"},
                 {"id": 1, "user": {"login": "github-actions[bot]"}, "body": "coverage"}]
                """.formatted(marker));

        assertThat(post("success", "unchanged")).isZero();
        assertThat(comments())
                .hasSize(3)
                .last()
                .asString()
                .contains("**success**")
                .endsWith("unchanged");
        assertThat(post("failure", "WORSE")).isZero();
        assertThat(comments()).hasSize(3).startsWith(marker + " copied", "coverage");
        assertThat(comments().get(2)).contains("**failure**").endsWith("WORSE");
    }

    @Test
    void aRunWithoutAReportReplacesTheEarlierResult() throws Exception {
        assertThat(post("success", "unchanged")).isZero();
        Files.delete(directory.resolve("report/comparison.md"));

        assertThat(bash(step.get("run").stringValue(null), "failure")).isZero();
        assertThat(comments())
                .singleElement()
                .asString()
                .contains("**failure**", "no report")
                .doesNotContain("unchanged");
    }

    @Test
    void theReportIsPostedVerbatim() throws Exception {
        String report = "$(echo a) `echo b` \"$HOME\" '%s' \\n";

        assertThat(post("success", report)).isZero();
        assertThat(comments()).singleElement().asString().endsWith(report);
        assertThat(step.get("run").stringValue(null)).doesNotContain("${{");
    }

    @Test
    void theCommentMentionsNobody() throws Exception {
        assertThat(post("success", "@name, @org/team @ 5\n")).isZero();
        assertThat(comments()).singleElement().asString().endsWith("@\u200bname, @\u200borg/team @ 5\n");
    }

    @Test
    void theWorkflowNeedsNothingThatForksLack() {
        assertThat(WORKFLOW).content(UTF_8).doesNotContain("vars.", "secrets.");
    }

    @Test
    void aLongReportIsTruncatedAfterAWholeLine() throws Exception {
        String line = "| 1 ± 2 |\n";

        assertThat(post("success", line.repeat(20_000))).isZero();
        assertThat(comments().get(0)).contains("truncated").endsWith(line);
        assertThat(comments().get(0).getBytes(UTF_8)).hasSizeBetween(60_000, 65_536);
    }

    @ParameterizedTest
    @CsvSource({"Resource not accessible by integration (HTTP 403), 0", "Bad Gateway (HTTP 502), 1"})
    void aReadOnlyTokenIsTheOnlyErrorThatIsTolerated(String error, int exitCode) throws Exception {
        Files.writeString(directory.resolve("failure"), "gh: " + error);

        assertThat(post("success", "unchanged")).isEqualTo(exitCode);
        assertThat(directory.resolve("summary")).content(UTF_8).endsWith("unchanged");
    }

    private int post(String result, String report) throws Exception {
        Files.writeString(directory.resolve("report/comparison.md"), report);
        return bash(step.get("run").stringValue(null), result);
    }

    private List<String> comments() throws Exception {
        return LockstepMapper.json()
                .readTree(Files.readString(directory.resolve("comments.json")))
                .findValuesAsString("body");
    }

    private int bash(String script, String result) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("bash", "-eo", "pipefail", "-c", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        Map<String, String> environment = builder.environment();
        environment.put("PATH", directory + ":" + System.getenv("PATH"));
        environment.put("GITHUB_REPOSITORY", "o/r");
        environment.put("GITHUB_STEP_SUMMARY", "summary");
        environment.put("NUMBER", "7");
        environment.put("RESULT", result);
        environment.put("MARKER", step.at("/env/MARKER").stringValue(null));
        return builder.start().waitFor();
    }
}
