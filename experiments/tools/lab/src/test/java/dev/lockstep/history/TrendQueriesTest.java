package dev.lockstep.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.recording.RecordedRuns;
import dev.lockstep.recording.Recorder;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrendQueriesTest {

    private static final String FIRST_RUN = " run LIKE '%/0'";

    /** Makes the first run look like one of a release that stored only the sum of the revisions. */
    private static final String WITHOUT_REVISIONS =
            "UPDATE stored.figure SET run = replace(run, '/0', '/1') WHERE name LIKE 'revision.%'";

    private static final String EARLIER_REVISION =
            "UPDATE stored.origin SET content = json_merge_patch(content, '{\"runtimeRevision\": 9}') WHERE"
                    + FIRST_RUN;

    private static final String SLOWER =
            "UPDATE stored.figure SET value = 900 WHERE name = 'latencyP50Millis' AND NOT" + FIRST_RUN;

    @TempDir
    private Path folder;

    @Tag("full")
    @Test
    void runsWithAndWithoutPayloadsAndThoseOfEarlierReleasesHaveSeparateTrends() {
        record("nodes: 3", "nodes: 3", "nodes: 3");
        HistoryStore.open(file()).close();
        try (Database database = Database.open(file())) {
            database.execute("UPDATE stored.figure SET name = 'resources.payloads', value = (run LIKE '%/1')::INT"
                    + " WHERE name = 'messages' AND NOT" + FIRST_RUN);
        }

        assertThat(trends("latency.p99"))
                .extracting(trend -> trend.parameters().get("payloads"))
                .containsExactly("no", "unrecorded", "yes");
    }

    @Tag("ci")
    @Test
    void scenariosThatShareANameHaveSeparateTrendsUnlessOnlyTheDescriptionDiffers() {
        record("nodes: 3", "nodes: 3, description: edited", "nodes: 5");

        assertThat(trends("latency.p99"))
                .extracting(trend -> trend.parameters().get("nodes") + ": "
                        + trend.points().get(0).runs())
                .containsExactly("3: 2", "5: 1");
        assertThatThrownBy(() -> trends("electons")).hasMessageContaining("did you mean elections?");
    }

    @Tag("ci")
    @Test
    void aMissingMetricIsAnAlertAndAnOldDefinitionIsNot() {
        record("nodes: 3", "nodes: 3", "nodes: 3");
        HistoryStore.open(file()).close();
        try (Database database = Database.open(file())) {
            database.execute("UPDATE stored.run SET finished_at = TIMESTAMP '2020-01-01' WHERE" + FIRST_RUN);
            database.execute("DELETE FROM stored.figure WHERE name = 'metricsRevision' AND" + FIRST_RUN);
            database.execute("UPDATE stored.figure SET value = 9 WHERE name = 'downtimeSeconds' AND NOT" + FIRST_RUN);
            database.execute("DELETE FROM stored.figure WHERE name = 'messages' AND run LIKE '%/2'");
        }
        Trend trend = trends("downtimeSeconds", "messages").get(0);

        assertThat(trend.alerts())
                .extracting(alert -> alert.rule() + " " + alert.measure())
                .containsExactly("MISSING messages");
        assertThat(trend.points().get(1).partial()).containsEntry("messages", 1L);
        assertThat(trend.points().get(1).means()).containsKey("bytes").doesNotContainKey("messages");
        assertThat(trend.warnings()).singleElement().asString().contains("downtimeSeconds");
    }

    @Tag("ci")
    @Test
    void correctedDefinitionsOfAvailabilityAndFailuresAreNoRegression() {
        record("nodes: 3", "nodes: 3");
        HistoryStore.open(file()).close();
        try (Database database = Database.open(file())) {
            database.execute("UPDATE stored.run SET finished_at = TIMESTAMP '2020-01-01' WHERE" + FIRST_RUN);
            database.execute(WITHOUT_REVISIONS);
            database.execute("UPDATE stored.figure SET value = 6 WHERE name = 'metricsRevision' AND" + FIRST_RUN);
            database.execute(
                    "UPDATE stored.figure SET value = 0.5 WHERE name IN ('availability', 'failedShare') AND NOT"
                            + FIRST_RUN);
        }
        Trend trend = trends("availability", "failed").get(0);

        assertThat(trend.alerts()).isEmpty();
        assertThat(trend.warnings()).hasSize(2).allMatch(warning -> warning.contains("different definition"));
    }

    @Test
    void anOldPeriodIsComparedWithTheValuesOfWholeRuns() {
        recordTwoPeriods(
                WITHOUT_REVISIONS,
                "UPDATE stored.figure SET value = 6 WHERE name = 'metricsRevision' AND" + FIRST_RUN,
                "DELETE FROM stored.figure WHERE name LIKE 'wholeRun.%' AND" + FIRST_RUN,
                "UPDATE stored.figure SET value = 0.5 WHERE name = 'succeededShare' AND NOT" + FIRST_RUN,
                "UPDATE stored.figure SET value = 900 WHERE name = 'wholeRun.latencyP50Millis'");

        Trend trend = trends("succeeded", "latency.p50").get(0);

        assertThat(trend.alerts())
                .extracting(alert -> alert.rule() + " " + alert.measure())
                .containsExactly("WORSE wholeRun.latencyP50Millis");
        assertThat(trend.warnings()).hasSize(2).allMatch(warning -> warning.contains("redefined"));
    }

    @Tag("ci")
    @Test
    void aValueThatBecomesALowerBoundIsAnAlert() {
        recordTwoPeriods(
                "UPDATE stored.figure SET name = 'lowerBound.latencyP99Millis', value = 1 WHERE name = 'bytes' AND NOT"
                        + FIRST_RUN);

        Trend trend = trends("latency.p99").get(0);

        assertThat(trend.alerts()).extracting(TrendAlert::rule).containsExactly(TrendAlert.Rule.MISSING);
        assertThat(trend.points().get(1).lowerBounds()).containsOnlyKeys("latencyP99Millis");
    }

    @Test
    void aRunOfAFormerReleaseLosesOnlyTheMetricsThatWereRedefinedSince() {
        recordTwoPeriods(
                WITHOUT_REVISIONS,
                // the sum of Raft in release 97b98fb04
                "UPDATE stored.figure SET value = 83 WHERE name = 'metricsRevision' AND" + FIRST_RUN,
                "UPDATE stored.figure SET value = 900 WHERE name IN ('latencyP50Millis', 'downtimeSeconds') AND NOT"
                        + FIRST_RUN);
        Trend trend = trends("latency.p50", "throughput", "electionSecondsP50", "downtimeSeconds")
                .get(0);

        assertThat(trend.alerts())
                .extracting(alert -> alert.rule() + " " + alert.measure())
                .containsExactly("WORSE latencyP50Millis");
        assertThat(trend.warnings()).singleElement().asString().contains("downtimeSeconds");
        assertThat(trend.points().get(0).means().keySet()).anyMatch(name -> name.startsWith("phase"));
    }

    @Tag("ci")
    @Test
    void recordedRevisionsSeparateOnlyTheirOwnMetric() {
        recordTwoPeriods(
                "INSERT INTO stored.figure SELECT replace(run, '/0', '/1'), name, value FROM figures WHERE name LIKE 'revision.%'",
                "UPDATE stored.figure SET value = value + 1 WHERE name IN ('metricsRevision', 'revision.latencyP50Millis') AND NOT"
                        + FIRST_RUN);

        assertThat(trends("latency.p50", "latency.p99", "downtimeSeconds")
                        .get(0)
                        .warnings())
                .singleElement()
                .asString()
                .contains("latencyP50Millis");
    }

    @Tag("ci")
    @Test
    void aFormerFailoverLimitSeparatesOnlyTheMetricsThatDependOnIt() {
        recordTwoPeriods(
                "INSERT INTO stored.figure SELECT replace(run, '/0', '/1'), name, value FROM figures WHERE name LIKE 'revision.%'",
                "UPDATE stored.figure SET value = value - 1 WHERE name IN ('metricsRevision', 'revision.outageThresholdSeconds') AND"
                        + FIRST_RUN,
                "UPDATE stored.figure SET value = 0.2 WHERE name = 'outageThresholdSeconds' AND" + FIRST_RUN);

        assertThat(trends("throughput", "latency.p99", "downtimeSeconds").get(0).warnings())
                .singleElement()
                .asString()
                .contains("downtimeSeconds was redefined");
    }

    @Tag("ci")
    @Test
    void aChangeAcrossRevisionsIsNoRegressionAlthoughADefaultHasChangedToo() {
        recordTwoPeriods(
                EARLIER_REVISION,
                SLOWER,
                "UPDATE stored.run SET fingerprint = 'other', scenario_hash = 'former-defaults' WHERE" + FIRST_RUN,
                "INSERT INTO stored.scenario SELECT 'former-defaults',"
                        + " json_merge_patch(content, '{\"costs\": {\"receiveMessage\": \"77us\"},"
                        + " \"network\": {\"maxWindow\": null, \"slowStartAfterIdle\": null}}') FROM stored.scenario");

        assertThat(trends("latency.p50")).singleElement().satisfies(trend -> {
            assertThat(trend.parameters()).isEmpty();
            assertThat(trend.points())
                    .extracting(TrendPoint::runtimeRevision)
                    .containsExactly(9, RuntimeRevision.LATEST);
            assertThat(trend.alerts()).extracting(TrendAlert::rule).containsExactly(TrendAlert.Rule.REVISION);
            assertThat(trend.warnings()).singleElement().asString().contains(RuntimeRevision.text(9));
            assertThat(trend.endsAcrossRevisions()).isTrue();
        });
    }

    @Tag("ci")
    @Test
    void theSameRunsAreComparedAcrossRevisions() {
        recordTwoPeriods(EARLIER_REVISION, SLOWER);

        Trend trend = trends("latency.p50").get(0);

        assertThat(trend.alerts()).extracting(TrendAlert::rule).containsExactly(TrendAlert.Rule.WORSE);
        assertThat(trend.warnings()).singleElement().asString().contains(RuntimeRevision.text(9), "the same runs");
        assertThat(trend.endsAcrossRevisions()).isFalse();
    }

    @Tag("ci")
    @Test
    void revisionsShareNoMeanAndAnEditStartsAnotherTrend() {
        record("nodes: 3", "nodes: 3", "nodes: 3, network: {loss: 0.01}");
        HistoryStore.open(file()).close();
        try (Database database = Database.open(file())) {
            database.execute(EARLIER_REVISION);
        }

        assertThat(trends("latency.p50"))
                .extracting(
                        trend -> trend.points().stream().map(TrendPoint::runs).toList())
                .containsExactlyInAnyOrder(List.of(1L, 1L), List.of(1L));
    }

    @Tag("ci")
    @Test
    void skewedGroupsOfAReleaseThatRoutedByClientDoNotJoinATrendThatRoutesByKey() {
        Scenario skewed = Scenario.fromYaml("""
                {protocol: raft, groups: 2, nodes: 6, clients: 2, duration: 4s,
                 workload: {openLoop: {rate: 20, start: 3s, operations: {keys: {count: 10, choice: ZIPFIAN, skew: 1}}}}}""");
        try (Recorder recorder = RecordedRuns.begin(file(), 2)) {
            recorder.add(skewed, Map.of(), Runner.run(skewed, 1));
            recorder.add(skewed, Map.of(), Runner.run(skewed, 2));
        }
        HistoryStore.open(file()).close();
        try (Database database = Database.open(file())) {
            database.execute(EARLIER_REVISION.replace("9", "1"));
            database.execute("UPDATE stored.run SET scenario_hash = 'without-routing' WHERE" + FIRST_RUN);
            database.execute("INSERT INTO stored.scenario SELECT 'without-routing',"
                    + " json_merge_patch(content, '{\"routing\": null}') FROM stored.scenario");
        }

        assertThat(trends("latency.p50"))
                .extracting(trend -> trend.parameters().get("routing"))
                .containsExactlyInAnyOrder("CLIENT", "AUTO");
    }

    @Test
    void theKnownMeansOfAScenarioOmitTheRunsOfAnotherRevision() {
        recordTwoPeriods(EARLIER_REVISION, SLOWER);

        try (HistoryStore store = HistoryStore.open(file())) {
            assertThat(store.means(scenario("nodes: 3").name(), "latencyP50Millis"))
                    .extracting(ScenarioMean::runs, ScenarioMean::mean)
                    .containsExactly(tuple(1L, 900.0));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE stored.run SET held = false WHERE",
                "DELETE FROM stored.figure WHERE name LIKE 'latencyP%' AND"
            })
    void noQueryAveragesTheOtherRunsIfOneFailedOrHasNoValue(String edit) {
        record("nodes: 3", "nodes: 3");
        try (HistoryStore store = HistoryStore.open(file())) {
            assertThat(medians(store)).hasSize(3).doesNotContainNull();
        }
        try (Database database = Database.open(file())) {
            database.execute(edit + FIRST_RUN);
        }

        try (HistoryStore store = HistoryStore.open(file())) {
            assertThat(medians(store)).containsOnlyNulls();
        }
    }

    /** Returns the mean of the median latencies from each query that has one. */
    private static List<@Nullable Number> medians(HistoryStore store) {
        String metric = "latencyP50Millis";
        List<SessionRow> sessions = store.sessions(HistoryFilter.ALL, 1);
        return Arrays.asList(
                store.trends(HistoryFilter.ALL, Period.MONTH, List.of())
                        .get(0)
                        .points()
                        .get(0)
                        .means()
                        .get(metric),
                store.medians(sessions).get(sessions.get(0).session()),
                store.means(scenario("nodes: 3").name(), metric).stream()
                        .map(ScenarioMean::mean)
                        .findFirst()
                        .orElse(null));
    }

    private static Scenario scenario(String fields) {
        return ScenarioTree.parse(
                        "{protocol: raft, duration: 4s, workload: {openLoop: {rate: 50, start: 3s}}, " + fields + "}")
                .bind();
    }

    private void recordTwoPeriods(String... edits) {
        record("nodes: 3", "nodes: 3");
        HistoryStore.open(file()).close();
        try (Database database = Database.open(file())) {
            database.execute("UPDATE stored.run SET finished_at = TIMESTAMP '2020-01-01' WHERE" + FIRST_RUN);
            List.of(edits).forEach(database::execute);
        }
    }

    private void record(String... variants) {
        try (Recorder recorder = RecordedRuns.begin(file(), variants.length)) {
            for (String fields : variants) {
                Scenario scenario = scenario(fields);
                recorder.add(scenario, Map.of(), Runner.run(scenario, 1));
            }
        }
    }

    private List<Trend> trends(String... measures) {
        try (HistoryStore store = HistoryStore.open(file())) {
            return store.trends(HistoryFilter.ALL, Period.MONTH, List.of(measures));
        }
    }

    private Path file() {
        return folder.resolve("history.duckdb");
    }
}
