package dev.lockstep.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.bench.MetricNote.Kind;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.real.ResourceValues;
import dev.lockstep.sweep.Arms;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.NullNode;

class MetricChangesTest {

    private static final double ABSENT = Double.NaN;
    private static final MetricRegistry METRICS = MetricRegistry.of(Protocols.named("rumor"));

    private boolean isOldFormat;
    private boolean isGated;

    @Test
    void aRumorThatNoLongerSpreadsIsWorseAndSoIsACaseThatWasNotRun() {
        ScenarioTree rumor = ScenarioTree.parse(
                "{protocol: rumor, nodes: 50, clients: 0, duration: 20s, network: {ordering: DATAGRAM}}");
        BaselineRecorder recorder = new BaselineRecorder(execution(rumor).plan());
        execution(rumor).run(recorder);
        BaselineComparison unchanged = new BaselineComparison(recorder.baseline(null), 0.05);
        BaselineComparison broken = new BaselineComparison(recorder.baseline(null), 0.05);
        assertThat(unchanged.cases().get(0).isWorse()).as("before any run").isTrue();

        execution(rumor).run(unchanged);
        execution(rumor.with(List.of("network.loss=0.999"))).run(broken);

        assertThat(unchanged.cases())
                .containsExactly(new CaseComparison("case", 2, 2, 0, List.of(), List.of(), 0, false));
        assertThat(broken.cases().get(0).changes())
                .filteredOn(Change::isWorse)
                .extracting(change -> change.difference().measure())
                .contains("deliveryRatio");
    }

    @Test
    void theToleranceOfAGatedFractionAppliesToItsShortfall() {
        expect(compare("deliveryRatio", List.of(0.99), List.of(0.96)), false);
        isGated = true;
        expect(compare("deliveryRatio", List.of(0.99), List.of(0.96)), true);
        expect(compare("deliveryRatio", List.of(1.0), List.of(0.998)), true);
        expect(compare("deliveryRatio", List.of(1.0), List.of(0.9995)), false);
        expect(compare("deliveryRatio", List.of(0.8), List.of(0.795)), false);
    }

    @Test
    void aGatedMetricIsWorseIfEachOfThreeSeedsIs() {
        List<Double> before = List.of(10.0, 10.0, 10.0);
        expect(compare("tLastSeconds", before, List.of(11.0, 12.0, 18.0)), false, Kind.INCONCLUSIVE);
        isGated = true;
        expect(compare("tLastSeconds", before, List.of(11.0, 12.0, 18.0)), true);
        expect(compare("tLastSeconds", before, List.of(10.1, 12.0, 18.0)), false, Kind.INCONCLUSIVE);
        expect(compare("tLastSeconds", List.of(10.0, 10.0), List.of(11.0, 18.0)), false, Kind.INCONCLUSIVE);
    }

    @Test
    void aCaseWithoutAHeadlineValueGatesOnAllMetrics() {
        assertThat(defaultGate("deliveryRatio"))
                .contains("deliveryRatio", "tLastSeconds")
                .doesNotContain("availability");
        assertThat(defaultGate("messages")).isNull();
    }

    private static @Nullable List<String> defaultGate(String reported) {
        BaselineCase one =
                new BaselineCase("case", NullNode.instance, List.of(run("a", reported, 1)), null, null, null);
        return GateChoice.withDefault(one, METRICS).gate();
    }

    @Test
    void aMetricThatDisappearsWithOneSeedIsWorseAndANewOneIsNot() {
        expect(compare("trafficPerNode", List.of(3.0, 3.0), List.of(3.0, ABSENT)), true, Kind.MISSING);
        expect(compare("residue", List.of(0.0), List.of(ABSENT)), true, Kind.MISSING);
        expect(compare("trafficPerNode", List.of(ABSENT), List.of(3.0)), false, Kind.NEW);
    }

    @Test
    void anUnregisteredMetricIsWorseInBothDirectionsAndANeutralOneInNeither() {
        expect(compare("custom", List.of(10.0), List.of(12.0)), true, Kind.UNKNOWN_DIRECTION);
        expect(compare("custom", List.of(10.0), List.of(8.0)), true, Kind.UNKNOWN_DIRECTION);
        expect(compare("turnedAway", List.of(10.0), List.of(80.0)), false);
    }

    @Test
    void aWideIntervalHidesNoChange() {
        expect(compare("trafficPerNode", List.of(1.0, 1.0), List.of(5.0, 15.0)), true);
        expect(compare("trafficPerNode", List.of(1.0, 1.0), List.of(0.9, 1.5)), false, Kind.INCONCLUSIVE);
    }

    @Test
    void placeholdersAndOldDefinitionsInAnOldBaselineAreNoRegression() {
        isOldFormat = true;
        expect(compare("catchUpSecondsMax", List.of(0.0), List.of(ABSENT)), false);
        expect(compare("downtimeSeconds", List.of(0.17), List.of(1.2)), false, Kind.REDEFINED);
        expect(compare("catchUpSecondsMax", List.of(3.0), List.of(ABSENT)), true, Kind.MISSING);
    }

    /** The deadline is 1 s, so a failover limit of up to 0.5 s leaves the outage limit unchanged. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{model: Tail} | 2 | 16 | latencyP99Millis | false",
                "{model: Tail} | 2 | 16 | messages | true",
                "{model: Tail} | 2 | 0.2 | latencyP99Millis | true",
                "{model: Tail} | 2 | 0.2 | downtimeSeconds | false",
                "{model: Tail} | 2 | 0.05 | downtimeSeconds | true",
                "{model: Tail} | 3 | 16 | latencyP99Millis | true",
                "{topology: {mesh: {delay: {pareto: {scale: 1ms, shape: 1.001}}}}} | 2 | 8 | latencyP99Millis | false",
                "{topology: {mesh: {delay: 2s}}} | 2 | 16 | latencyP99Millis | true"
            })
    void aMetricIsRedefinedOnlyIfItsFormerLimitWasAnother(
            String network, int revision, double formerSeconds, String metric, boolean isCompared) {
        SortedMap<String, Integer> revisions = revisions();
        revisions.put("outageThresholdSeconds", revision);
        BaselineCase baseline = new BaselineCase(
                "case", LockstepMapper.yaml().readTree("network: " + network), List.of(), revisions, null, null);
        MetricChanges.Pair pair =
                new MetricChanges.Pair(withLimit(formerSeconds, metric, 1), withLimit(0.05, metric, 9));

        MetricChanges compared = new MetricChanges(baseline, List.of(pair), METRICS, 0.05);

        assertThat(compared.changes().stream().anyMatch(Change::isWorse)).isEqualTo(isCompared);
        assertThat(compared.notes().contains(new MetricNote(metric, Kind.REDEFINED, 1, 1)))
                .isEqualTo(!isCompared);
    }

    private static BaselineRun withLimit(double seconds, String metric, double value) {
        return new BaselineRun(
                1,
                "a",
                true,
                new TreeMap<>(Map.of("outageThresholdSeconds", seconds, "deadlineSeconds", 1.0, metric, value)),
                List.of());
    }

    @Test
    void anOldValueIsComparedWithThatOfTheWholeRun() {
        isOldFormat = true;
        BaselineRun before = run("a", "latencyP99Millis", 100);
        expect(compare(before, run("b", "wholeRun.latencyP99Millis", 100)), false, Kind.REDEFINED);
        expect(compare(before, run("b", "wholeRun.latencyP99Millis", 300)), true, Kind.REDEFINED);
        // this one had been revised before
        expect(compare(run("a", "failedShare", 0.1), run("b", "wholeRun.failedShare", 0.5)), false, Kind.REDEFINED);
    }

    @Test
    void aValueThatBecomesALowerBoundIsWorseEvenIfItIsSmaller() {
        String name = "outageMaxSeconds";
        BaselineRun open = new BaselineRun(1, "b", true, run("b", name, 1).figures(), List.of(name));
        expect(compare(run("a", name, 4), open), true, Kind.LOWER_BOUND);
        expect(compare(open, run("a", name, 0.5)), false, Kind.LOWER_BOUND);
        expect(compare(open, open), false);
    }

    @Test
    void anIntervalThatReachesBeyondTwiceTheToleranceIsInconclusive() {
        isGated = true;
        List<Double> before = List.of(100.0, 100.0, 100.0);

        expect(compare("tLastSeconds", before, List.of(97.5, 104.0, 110.5)), false, Kind.INCONCLUSIVE);
        expect(compare("tLastSeconds", before, List.of(88.0, 98.0, 108.0)), false, Kind.INCONCLUSIVE);
        expect(compare("tLastSeconds", before, List.of(103.0, 104.0, 105.0)), false);
        expect(compare("tLastSeconds", before, List.of(50.0, 60.0, 70.0)), false);
    }

    @Test
    void aRealCaseObeysItsToleranceAsFarAsItsRunsAgree() {
        String allocated = ResourceValues.REPLICAS_ALLOCATED;
        List<Double> before = List.of(1000.0, 1010.0);

        expect(compareReal(allocated, before, List.of(1030.0, 1020.0), 1), false);
        expect(compareReal(allocated, before, List.of(1090.0, 1080.0), 1), true);
        expect(compareReal(allocated, before, List.of(1000.0, 3000.0), 1), false, Kind.INCONCLUSIVE);
        expect(compareReal(allocated, before, List.of(900.0, 1100.0), 1), false, Kind.INCONCLUSIVE);
        expect(compareReal(allocated, before, List.of(1300.0, 1310.0), 1.33), false, Kind.INCONCLUSIVE);
        expect(compareReal(allocated, before, List.of(ABSENT, ABSENT), 1), true, Kind.MISSING);
        expect(compareReal(ResourceValues.HEAP_TREND, List.of(0.01), List.of(5.0), 1), false);
        expect(compareReal(ResourceValues.HEAP_TREND, List.of(0.01), List.of(7.0), 1), true);
        expect(compareReal("latencyMaxMillis", List.of(1.0), List.of(9.0), 1), false);
    }

    @Test
    void realRunsWithTheSameSeedAreNoPair() {
        List<Double> before = List.of(100.0, 140.0);

        expect(compareReal("latencyP50Millis", before, List.of(110.0, 150.0), 1), false, Kind.INCONCLUSIVE);
        expect(compareReal("operationsPerSecond", before, List.of(40.0, 45.0), 1), true);
    }

    @Test
    void oneRealRunConfirmsOnlyADrasticChange() {
        expect(compareReal("latencyP50Millis", List.of(10.0), List.of(10.2), 1), false, Kind.INCONCLUSIVE);
        expect(compareReal("latencyP50Millis", List.of(10.0), List.of(9.0), 1), false, Kind.INCONCLUSIVE);
        expect(compareReal("latencyP50Millis", List.of(10.0), List.of(4.0), 1), false);
        expect(compareReal(ResourceValues.THREADS, List.of(12.0), List.of(12.0), 1), false);
        expect(compareReal("latencyP50Millis", List.of(10.0), List.of(13.0), 1), false, Kind.INCONCLUSIVE);
        expect(compareReal("latencyP50Millis", List.of(10.0), List.of(30.0), 1), true);
    }

    @Test
    void anyResourceCanBeTheOnlyGatedMetricOfARealCase() {
        String name = ResourceValues.LARGEST_REPLICA_HEAP;
        BaselineRun before = realRun(name, 10, 1);
        BaselineCase baseline =
                new BaselineCase("case", NullNode.instance, List.of(before), revisions(), null, List.of(name));
        List<MetricChanges.Pair> pairs = List.of(new MetricChanges.Pair(before, realRun(name, 30, 1)));

        assertThat(new MetricChanges(baseline, pairs, METRICS, 0.05).changes())
                .singleElement()
                .matches(Change::isWorse);
    }

    @ParameterizedTest
    @CsvSource({
        "resources.operation_replicas_cpu_us, 900, true",
        "resources.operation_cpu_us, 900, true",
        "resources.gc_longest_pause_ms, 900, true",
        "latencyP50Millis, 900, true",
        "operationsPerSecond, 10, true",
        "resources.operation_replicas_allocated_bytes, 900, false"
    })
    void interferenceOnEitherSideMakesOnlyTimingsInconclusive(String name, double worse, boolean isTiming) {
        Kind[] notes = isTiming ? new Kind[] {Kind.INTERFERENCE} : new Kind[0];

        expect(compareReal(beside(0.05, name, 100), beside(0.05, name, worse)), true);
        expect(compareReal(beside(0.05, name, 100), beside(1.8, name, worse)), !isTiming, notes);
        expect(compareReal(beside(1.8, name, 100), beside(0.05, name, worse)), !isTiming, notes);
        expect(
                compareReal(beside(1.8, name, 100), beside(0.05, name, 101)),
                false,
                isTiming ? Kind.INTERFERENCE : Kind.INCONCLUSIVE);
    }

    @Test
    void invalidTimingsAreInconclusiveWithoutSchedulerStatistics() {
        BaselineRun delayed = new BaselineRun(
                1,
                "",
                true,
                new TreeMap<>(Map.of("latencyP50Millis", 900.0, "resources.invalid_timings", 1.0)),
                List.of());
        BaselineRun quiet = new BaselineRun(
                1,
                "",
                true,
                new TreeMap<>(Map.of("latencyP50Millis", 100.0, "resources.invalid_timings", 0.0)),
                List.of());

        expect(compareReal(quiet, delayed), false, Kind.INTERFERENCE);
    }

    /** Returns a real run during which other processes used this many cores. */
    private static BaselineRun beside(double othersCores, String name, double value) {
        SortedMap<String, Double> values = new TreeMap<>(Map.of(name, value));
        values.put("resources.others_cpu_cores", othersCores);
        values.put("resources.waiting_threads_cores", 0.4);
        values.put("resources.process_cpu_cores", 0.2);
        return new BaselineRun(1, "", true, values, List.of());
    }

    private static CaseComparison compareReal(BaselineRun before, BaselineRun now) {
        return compareReal(List.of(new MetricChanges.Pair(before, now)));
    }

    /** Compares real runs whose heap trends have an error of 3, and whose messages per operation rose by a factor. */
    private static CaseComparison compareReal(String name, List<Double> before, List<Double> now, double messages) {
        List<MetricChanges.Pair> pairs = IntStream.range(0, before.size())
                .mapToObj(i ->
                        new MetricChanges.Pair(realRun(name, before.get(i), 1), realRun(name, now.get(i), messages)))
                .toList();
        return compareReal(pairs);
    }

    private static CaseComparison compareReal(List<MetricChanges.Pair> pairs) {
        BaselineCase baseline =
                new BaselineCase("case", NullNode.instance, List.of(pairs.get(0).before()), revisions(), null, null);
        MetricChanges compared = new MetricChanges(baseline, pairs, METRICS, 0.05);
        return new CaseComparison("case", pairs.size(), 0, 0, compared.changes(), compared.notes(), 0, false);
    }

    /** Releases without payloads, and real processes, do not record whether they have them. */
    @ParameterizedTest
    @CsvSource({
        "live_heap_max_mib, NaN, 0, 900, false",
        "live_heap_max_mib, NaN, NaN, 900, true",
        "live_heap_max_mib, 0, 0, 900, true",
        "per_replica_heap_mib, 1, 1, 900, true",
        "per_replica_heap_mib, 0, 1, 900, false",
        "per_replica_heap_mib, 1, 0, NaN, true",
        "operation_replicas_allocated_bytes, NaN, 0, 900, true",
        "operation_replicas_allocated_bytes, NaN, 1, 900, false"
    })
    void aResourceIsComparedOnlyWithTheSameDefinition(
            String resource, double payloadsBefore, double payloadsNow, double value, boolean isWorse) {
        Metric metric = ResourceMetrics.find(ResourceValues.PREFIX + resource).orElseThrow();
        BaselineRun before = withPayloads(payloadsBefore, metric, 10);
        SortedMap<String, Integer> stored = new TreeMap<>(Map.of(metric.name(), Double.isNaN(payloadsBefore) ? 0 : 1));
        MetricChanges compared = new MetricChanges(
                new BaselineCase("case", NullNode.instance, List.of(before), stored, null, null),
                List.of(new MetricChanges.Pair(before, withPayloads(payloadsNow, metric, value))),
                METRICS,
                0.05);

        assertThat(new CaseComparison("case", 1, 0, 0, compared.changes(), compared.notes(), 0, false).isWorse())
                .isEqualTo(isWorse);
    }

    @Test
    void aRedefinedResourceIsUncomparedBecauseRealRunsNeverRepeat() {
        Metric metric = ResourceMetrics.find(ResourceValues.PREFIX + "live_heap_max_mib")
                .orElseThrow();
        BaselineRun before = withPayloads(ABSENT, metric, 10);
        MetricChanges compared = new MetricChanges(
                new BaselineCase("case", NullNode.instance, List.of(before), new TreeMap<>(), null, null),
                List.of(new MetricChanges.Pair(before, withPayloads(0, metric, 900))),
                METRICS,
                0.05);

        assertThat(compared.uncompared()).containsExactly(new MetricNote(metric.name(), Kind.NOT_COMPARED, 1, 1));
    }

    private static BaselineRun withPayloads(double payloads, Metric metric, double value) {
        SortedMap<String, Double> values =
                new TreeMap<>(Map.of(ResourceValues.PAYLOADS, payloads, metric.name(), value));
        values.values().removeIf(each -> each.isNaN());
        return new BaselineRun(1, "", true, values, List.of());
    }

    private static BaselineRun realRun(String name, double value, double messages) {
        SortedMap<String, Double> values = new TreeMap<>(run("", name, value).figures());
        values.put("messagesPerOperation", messages);
        values.put(ResourceValues.HEAP_TREND_ERROR, 3.0);
        return new BaselineRun(1, "", true, values, List.of());
    }

    private static SortedMap<String, Integer> revisions() {
        SortedMap<String, Integer> revisions = new TreeMap<>();
        METRICS.all().forEach(metric -> revisions.put(metric.name(), metric.revision()));
        return revisions;
    }

    private static SweepExecution execution(ScenarioTree tree) {
        return new Arms().add("case", tree.with(List.of("name=case")).bind()).prepare(Seeds.range(1, 2), 1);
    }

    private CaseComparison compare(String name, List<Double> before, List<Double> now) {
        List<MetricChanges.Pair> pairs = IntStream.range(0, before.size())
                .mapToObj(i -> new MetricChanges.Pair(run("a", name, before.get(i)), run("b", name, now.get(i))))
                .toList();
        return compare(pairs);
    }

    private CaseComparison compare(BaselineRun before, BaselineRun now) {
        return compare(List.of(new MetricChanges.Pair(before, now)));
    }

    private CaseComparison compare(List<MetricChanges.Pair> pairs) {
        BaselineCase baseline = new BaselineCase(
                        "case", NullNode.instance, List.of(), isOldFormat ? null : revisions(), null, null)
                .withGate(isGated ? List.of("deliveryRatio", "tLastSeconds") : null);
        MetricChanges compared = new MetricChanges(baseline, pairs, METRICS, 0.05);
        return new CaseComparison("case", pairs.size(), 0, 0, compared.changes(), compared.notes(), 0, false);
    }

    private static BaselineRun run(String fingerprint, String name, double value) {
        SortedMap<String, Double> values = new TreeMap<>(Double.isNaN(value) ? Map.of() : Map.of(name, value));
        return new BaselineRun(1, fingerprint, true, values, List.of());
    }

    private static void expect(CaseComparison comparison, boolean isRegression, Kind... notes) {
        assertThat(comparison.isWorse()).isEqualTo(isRegression);
        assertThat(comparison.notes()).extracting(MetricNote::kind).containsExactly(notes);
    }
}
