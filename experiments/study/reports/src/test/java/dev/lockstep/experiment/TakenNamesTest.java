package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.comparison.StoredComparison;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.metric.Sent;
import dev.lockstep.metric.Signal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.scenario.notes.RunNotes;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class TakenNamesTest {
    private static final Signal<Sent> SEVEN = Signal.of(Sent.class, sent -> 7);

    private static Scenario scenario(String protocol) {
        return Scenario.fromYaml(
                "{nodes: 3, duration: 4s, workload: {openLoop: {rate: 20}}, protocol: " + protocol + "}");
    }

    private static Experiment experiment(String protocol) {
        return Experiment.of(scenario(protocol)).seeds(1, 1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "diskBytes | raft",
                "offlineWrites | anti-entropy",
                "overlayParts | broadcast",
                "churnCrashes | raft, churn: {nodes: 30%, every: 2s, lasts: 500ms}",
                "churnDownShare | raft, churn: {nodes: 30%, every: 2s, lasts: 500ms}"
            })
    void aSignalKeepsItsValueAndItsAbsence(String name, String protocol) {
        Metric own = SEVEN.percentile(name, 50);
        Metric absent = SEVEN.where(sent -> false).percentile(name, 50);

        ExperimentResult result = experiment(protocol).measure(own).run();

        assertThat(MetricRegistry.of(scenario(protocol)).find(name)).isPresent();
        assertThat(result.sweep().metrics().specific()).contains(own);
        assertThat(result.valuesBySeed(own).get(1L)).hasValue(7);
        assertThat(Query.of(scenario(protocol), 1).table(own).column(own)).containsExactly(7);
        assertThat(experiment(protocol)
                        .measure(absent)
                        .run()
                        .valuesBySeed(absent)
                        .get(1L))
                .isEmpty();
    }

    @Test
    void aThresholdResolvesAnAliasOfTheUsers() {
        Metric own = SEVEN.percentile("seven", 50).alsoNamed("diskBytes");

        experiment("raft").measure(own).threshold("diskBytes<8").run().assertPassed();
    }

    @Test
    void storedSweepsDoNotMixBothMeanings(@TempDir Path folder) {
        Metric own = SEVEN.percentile("diskBytes", 50);
        Path first = folder.resolve("first");
        Path other = folder.resolve("other");
        experiment("raft").saveTo(first).run();
        experiment("raft").measure(own).saveTo(other).run();

        assertThat(new StoredComparison(first, other)
                        .compare(List.of("diskBytes"))
                        .caveats()
                        .toString())
                .contains("not compared");

        ExperimentResult resumed = experiment("raft")
                .measure(own)
                .threshold("diskBytes<8")
                .saveTo(first)
                .resume()
                .run();

        assertThat(resumed.assertPassed().estimate(own).mean()).isEqualTo(7);
        assertThatThrownBy(() -> resumed.estimate(Metrics.DISK_BYTES)).hasMessageContaining("replaces the built-in");
    }

    @Test
    void theColumnOfAProtocolsMetricHasNoBuiltInValues() {
        Metric own = TakenNamesProtocol.DISK;

        ExperimentResult result = experiment("raft")
                .vary("protocol", "raft", "taken-names")
                .vary("nodes", 1, 3)
                .run();

        assertThat(result.sweep().metrics().require("diskBytes")).isEqualTo(own);
        assertThat(result.cells())
                .extracting(cell ->
                        cell.findEstimate(own).map(estimate -> estimate.mean()).orElse(null))
                .containsExactly(null, null, null, 3.0);
        assertThatThrownBy(() -> result.query().table(own)).hasMessageContaining("only for a whole run");
    }

    @Test
    void aReportedValueIsNotInterpretedAsTheBuiltInOne() {
        assertThat(RunNotes.of(Runner.run(scenario("taken-names"), 1)).all())
                .extracting(RunNote::kind)
                .doesNotContain(RunNote.Kind.SPLIT_OVERLAY);
    }
}
