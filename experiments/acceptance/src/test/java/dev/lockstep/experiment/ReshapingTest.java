package dev.lockstep.experiment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cli.Lockstep;
import dev.lockstep.metric.Metrics;
import dev.lockstep.protocol.Metric;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class ReshapingTest {
    private static final Metric P50 = Metrics.LATENCY_P50;
    private static final String SWEEP =
            "sweep raft --history none --set protocol=raft,pbft --set nodes=4,7 --set workload.rate=50 --duration 3s --seeds 2";

    @TempDir
    private static Path directory;

    private static DataTable table;

    @BeforeAll
    static void sweep() {
        assertThat(execute(SWEEP + " --out " + directory.resolve("sweep"))).isEmpty();
        table = DataTable.read(directory.resolve("sweep"), P50, Metrics.MESSAGES);
    }

    /** Returns the error of a command that is refused, or an empty string. */
    private static String execute(String command) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = Lockstep.execute(
                command.split(" "),
                new PrintStream(new ByteArrayOutputStream(), true, UTF_8),
                new PrintStream(err, true, UTF_8));
        return code == 0 ? "" : code + ": " + err.toString(UTF_8);
    }

    private static double[] p50(String protocol, int nodes) {
        return table.where("protocol", protocol).where("nodes", nodes).column(P50);
    }

    @Test
    void aStoredSweepHasTheValuesOfItsRuns() {
        DataTable live = Experiment.of(
                        "raft",
                        scenario -> scenario.nodes(4).set("workload.rate", 50).duration(Duration.ofSeconds(3)))
                .seeds(1, 2)
                .run()
                .table(P50);

        assertThat(p50("raft", 4)).containsExactly(live.column(P50));
        assertThatThrownBy(() -> DataTable.read(directory.resolve("sweep"), Metric.count("nothing", "")))
                .hasMessageContaining("metric=nothing");
    }

    @Test
    void aRatioIsPairedBySeed() {
        DataTable ratios = table.relativeTo("protocol", "raft").where("nodes", 7);

        assertThat(ratios.column(P50))
                .containsExactly(1, 1, p50("pbft", 7)[0] / p50("raft", 7)[0], p50("pbft", 7)[1] / p50("raft", 7)[1]);
        assertThatThrownBy(() -> DataTable.concat("kind", "times", table, "ratios", ratios))
                .hasMessageContaining("must have the metrics and units of the first");
    }

    @Test
    void aMaximumKeepsTheOtherValuesOfItsRow() {
        DataTable most = table.max("nodes", Metrics.MESSAGES);

        assertThat(most.labels("protocol")).containsExactly("raft", "pbft");
        assertThat(most.column(P50))
                .containsExactly(table.where("nodes", 7).means().column(P50));
    }

    @Test
    void aMaximumSaysWhereItIsAndWhetherThatIsTheLargestValueTried() {
        DataTable most = table.max("nodes", Metrics.MESSAGES);
        Metric fewest = Metric.number("fewest", "");
        DataTable least =
                table.derive(fewest, row -> -row.get(Metrics.MESSAGES)).max("nodes", fewest);

        assertThat(most.labels("nodes")).containsExactly("7", "7");
        assertThat(most.toString()).contains("highest at the largest value of nodes");
        assertThat(least.labels("nodes")).containsExactly("4", "4");
        assertThat(least.toString()).doesNotContain("largest");
        assertThat(most.spread("protocol").labels("nodes:pbft")).containsExactly("7");
    }

    @Test
    void thePlaceOfAMaximumIsNotDrawn() {
        Path file = directory.resolve("most.svg");

        DataTable.read(directory.resolve("sweep"), P50)
                .max("nodes", P50)
                .plot("protocol")
                .save(file);

        assertThat(file).content().contains(">p50 latency (ms)<").doesNotContain(">nodes");
    }

    @Test
    void everyHeadingOfARatioSaysSo() {
        DataTable counts = DataTable.read(directory.resolve("sweep"), Metrics.MESSAGES_PER_OPERATION);
        DataTable ratios = counts.relativeTo("protocol", "raft");
        Path file = directory.resolve("ratios.csv");

        ratios.spread("protocol").save(file);

        assertThat(ratios.toString()).contains("messagesPerOperation (ratio to raft)");
        assertThat(ratios.spread("protocol").toString()).contains("messagesPerOperation:pbft (ratio to raft)");
        assertThat(file).content().contains(",messagesPerOperation:pbft (ratio to raft),");
        assertThatThrownBy(() -> DataTable.concat("kind", "counts", counts, "ratios", ratios))
                .hasMessageContaining("ratio to raft");
    }

    @Test
    void aDerivedLabelReplacesAnotherOnlyIfRowsStayApart() {
        DataTable byFaults = table.deriveLabel(
                "f",
                labels -> (Integer.parseInt(labels.apply("nodes")) - 1)
                        / (labels.apply("protocol").equals("raft") ? 2 : 3),
                "nodes");

        assertThat(byFaults.means().labels("f")).containsExactly("1", "3", "1", "2");
        assertThat(byFaults.filter(labels -> labels.apply("f").equals("2")).column(P50))
                .containsExactly(p50("pbft", 7));
        assertThatThrownBy(() -> table.deriveLabel("f", labels -> 1, "nodes"))
                .hasMessageContaining("must tell the rows apart");
    }

    @Test
    void concatenatedTablesKeepTheirCellsApart() {
        DataTable both = DataTable.concat("source", "small", table.where("nodes", 4), "all", table)
                .means();

        assertThat(both.labels("source")).containsExactly("small", "small", "all", "all", "all", "all");
        assertThat(both.where("source", "all").column(P50))
                .containsExactly(table.means().column(P50));
    }

    @Test
    void aSpreadLabelBecomesColumns() throws IOException {
        Path file = directory.resolve("spread.csv");

        DataTable.read(directory.resolve("sweep"), P50).spread("protocol").save(file);

        List<String> lines = Files.readAllLines(file);
        assertThat(lines).hasSize(3);
        assertThat(lines.get(0)).startsWith("nodes,latencyP50Millis:raft,").contains(",latencyP50Millis:pbft,");
        assertThat(Double.parseDouble(lines.get(2).split(",")[5]))
                .isEqualTo(table.where("protocol", "pbft")
                        .where("nodes", 7)
                        .means()
                        .column(P50)[0]);
    }

    @Test
    void newNamesReachAxesLegendsAndHeadings() {
        DataTable named = table.rename("nodes", "Replicas")
                .rename("latency.p50", "Median")
                .rename("pbft", "Castro & Liskov");

        named.plot("nodes", P50).save(directory.resolve("named.svg"));
        named.means().save(directory.resolve("named.tex"));

        assertThat(directory.resolve("named.svg"))
                .content(UTF_8)
                .contains("Replicas", "Median (ms)", "Castro &amp; Liskov")
                .doesNotContain(">nodes", ">pbft");
        assertThat(directory.resolve("named.tex")).content(UTF_8).contains("Replicas", "Median", "Castro \\& Liskov");
        assertThatThrownBy(() -> table.rename("nodse", "n")).hasMessageContaining("did you mean nodes");
        assertThatThrownBy(() -> table.rename("pbft", "raft")).hasMessageContaining("another value of protocol");
    }

    @Test
    void theCommandLineFiltersAndRenamesItsFiles() throws IOException {
        Path file = directory.resolve("edited.csv");

        assertThat(execute(SWEEP
                        + " --measure latency.p50 --where nodes=7 --label nodes=n --label latency.p50=median --label pbft=BFT --report "
                        + file))
                .isEmpty();

        assertThat(Files.readAllLines(file))
                .map(line -> line.replaceAll("^([^,]*,[^,]*,[a-z]*).*", "$1"))
                .containsExactly("protocol,n,median", "raft,7,", "BFT,7,");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --label nodse=n --report ~t.csv | --label nodse=n: name=nodse must be a label, a metric or a value
            --label nodes --report ~t.csv   | must have the form OLD=NEW
            --where nodes=5 --report ~t.csv | --where nodes=5: nodes=5 must be one of [4, 7]
            --where seed=1 --report ~t.csv  | --where seed=1
            --label nodes=n                 | needs --plot, or --report
            """)
    void aBadNameIsRefusedBeforeTheFirstRun(String options, String message) {
        Path out = directory.resolve("refused");

        assertThat(execute(SWEEP + " --out " + out + " " + options.replace("~", directory + "/")))
                .startsWith("2: ")
                .contains(message);
        assertThat(out.resolve("runs.jsonl")).doesNotExist();
    }
}
