package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.results.Summary;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.views.OutcomeJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Users' names for scenarios, arms, parameters and metrics stay text in every format. */
class UsersNamesTest {

    private static final String ODD = "<u>|*x*=%s \"q\", 'r'\nbreak";

    /** A parameter's name must not contain an equals sign. */
    private static final String LABEL = "p" + ODD.replace("=", "");

    private static final String LONG = "n".repeat(200);

    @TempDir
    Path directory;

    private ExperimentResult run(boolean isComparison) {
        Scenario scenario = Scenario.fromYaml("{protocol: odd-metrics, nodes: 2, clients: 0, duration: 1s}").toBuilder()
                .name("s" + ODD)
                .build();
        Experiment sweep = Experiment.of(scenario)
                .vary(LABEL, List.of("v" + ODD, LONG), (builder, value) -> builder.shuffleTies(value.equals(LONG)))
                .seeds(1, 2)
                .saveTo(directory.resolve("out"));
        return (isComparison ? sweep.compareWith("a" + ODD, builder -> builder.nodes(3)) : sweep).run();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void namesStayTextInEveryFormat(boolean isComparison) throws IOException {
        ExperimentResult result = run(isComparison);
        List<String> names = isComparison ? List.of("s", "p", "v", "m", "a") : List.of("s", "p", "v", "m");

        List<String> summary = Summary.linesOf(result::printSummary);
        assertThat(summary).allMatch(line -> line.length() <= 100);
        List<String> printed = Summary.linesOf(result::print);
        assertThat(printed).noneMatch(line -> line.startsWith("break"));

        String html = report(result, "page.html");
        assertThat(html).doesNotContain("<u>").contains(LONG);
        String markdown = report(result, "page.md");
        assertThat(markdown).doesNotContain("<u>", "*x*").contains(LONG);
        assertThat(markdown.lines().filter(line -> line.startsWith("|"))).allMatch(line -> line.endsWith("|"));
        for (String name : names) {
            assertThat(String.join("\n", printed)).contains(name + "<u>|*x*");
            assertThat(html).contains(name + "&lt;u&gt;|*x*");
            assertThat(markdown).contains(name + "\\<u\\>\\|\\*x\\*");
        }

        assertJsonHasTheNames(result);
        assertEachCsvRowHasAllColumns("runs.csv");
        assertEachCsvRowHasAllColumns("cells.csv");
    }

    private String report(ExperimentResult result, String file) throws IOException {
        result.report(directory.resolve(file));
        return Files.readString(directory.resolve(file));
    }

    private static void assertJsonHasTheNames(ExperimentResult result) {
        LockstepMapper json = LockstepMapper.json();
        JsonNode tree = json.readTree(json.write(OutcomeJson.of(result.outcome())));
        assertThat(tree.toString()).contains(json.write("v" + ODD), json.write(LABEL), json.write(LONG));
        OddMetricsProtocol.NAMES.forEach(name -> assertThat(tree.toString()).contains(json.write(name)));
    }

    private void assertEachCsvRowHasAllColumns(String file) throws IOException {
        List<String> rows = Files.readAllLines(directory.resolve("out").resolve(file));
        assertThat(String.join("\n", rows)).contains("\"v<u>|*x*=%s \"\"q\"\", 'r' break\"", "\"m<u>|*x*=%s", LONG);
        assertThat(rows.stream()
                        .map(row -> row.replaceAll("\"[^\"]*\"|[^,]", ""))
                        .distinct())
                .hasSize(1);
    }
}
