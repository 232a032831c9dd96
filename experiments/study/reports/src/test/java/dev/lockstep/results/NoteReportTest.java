package dev.lockstep.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Folded;
import dev.lockstep.report.RunReport;
import dev.lockstep.scenario.FastCluster;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.notes.NoteCounts;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.scenario.notes.RunNote.Kind;
import dev.lockstep.scenario.notes.RunNotes;
import dev.lockstep.views.OutcomePage;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class NoteReportTest {
    private static final String CRASH = "duration: 14s, faults: [crash: {node: leader, at: 5s}], ";
    private static final String FAST = "electionTimeoutMin: 150ms, electionTimeoutMax: 300ms, heartbeatInterval: 50ms";
    private static final String SLOW = "options: {electionTimeoutMin: 3s, electionTimeoutMax: 3500ms}";
    private static final String PROCESS = "process: {cores: 2, wakesLate: 0s, replicaWakeUp: 0s,"
            + " clients: {wakeUp: 0s, callback: 0s}, observers: {wakeUp: 0s, callback: 0s}}";
    private static final String WAN =
            "duration: 5s, network: {topology: {regions: {names: [us-east-1, eu-west-1, us-west-2]}}}";

    static Stream<Kind> listedKinds() {
        return Stream.of(Kind.values()).filter(Kind::isListed);
    }

    @ParameterizedTest
    @MethodSource("listedKinds")
    void everyKindIsReportedOnceWithItsRunsInEveryFormat(Kind kind) {
        NoteCounts counts = new NoteCounts();
        counts.add("a", List.of(), stored(List.of(new RunNote(kind, "QUOTA", 0.5))));
        counts.add("a", List.of(), stored(List.of(new RunNote(kind, "QUOTA", 0.7))));
        counts.add("a", List.of(), stored(List.of()));
        NoteReport report = new NoteReport(counts);

        assertThat(report.notes(ShownMetrics.ALL)).singleElement().asString().contains("in 2 of 3 runs of a");
        String line = report.notes(ShownMetrics.ALL).get(0);
        assertThat(OutcomePage.blocks(new Summary().notes(report.notes(ShownMetrics.ALL))))
                .containsExactly(new Folded("1 note", List.of(line)));
        assertThat(LockstepMapper.json().write(report.fields()))
                .containsOnlyOnce(line.substring(NoteText.PREFIX.length()))
                .contains("\"runs\":2,\"ofRuns\":3");
    }

    @Test
    @Tag("ci")
    void percentilesOfFewRequestsShowTheirNumber() {
        String load = "protocol: gossip, duration: 8s, workload: {openLoop: {arrivals: CONSTANT, rate: %d}}";
        NoteCounts few = counts(load.formatted(2));

        assertThat(new NoteReport(few).notes(ShownMetrics.ALL))
                .singleElement()
                .asString()
                .matches(
                        "note: the p99 latency is the slowest of only \\d+ requests .*throughput.* are based on as few");
        assertThat(few.notes().get(0).values().getMax()).isBetween(6.0, 14.0);
        assertThat(counts(load.formatted(40)).notes()).isEmpty();
    }

    @Test
    void aLoadThatEndsDuringSlowStartIsTooShort() {
        NoteCounts counts = counts("protocol: gossip, duration: 8s, network: {latency: 800ms}, deadline: 2s,"
                + " workload: {openLoop: {rate: 100}}");

        assertThat(new NoteReport(counts).notes(ShownMetrics.ALL))
                .anyMatch(note -> note.matches(".*too short for a measurement window.* let it last until 25s"))
                .anyMatch(note -> note.matches(".*a backlog from the start-up .* latency and utilization"));
    }

    @ParameterizedTest
    @CsvSource({
        "b, 100ms, true, downtimeSeconds, true",
        "b, 100ms, true, outageMaxSeconds, true",
        "b, 100ms, true, availability, false",
        "b, 100ms, false, downtimeSeconds, false",
        "b, 2ms, true, downtimeSeconds, false",
        "a, 100ms, true, downtimeSeconds, false"
    })
    void cellsWithDifferentFailoverLimitsAreNotedWhereDowntimeIsShown(
            String secondCell, String delay, boolean hasFault, String shown, boolean isNoted) {
        String yaml = FastCluster.MACHINES
                + "protocol: pbft\nduration: 6s\nworkload: {rate: 50}\nnetwork: {latency: %s}\nfaults: [%s]";
        String fault = hasFault ? "pause: {node: leader, at: 4s, lasts: 300ms}" : "";
        Scenario near = Scenario.fromYaml(yaml.formatted("1ms", fault));
        Scenario far = Scenario.fromYaml(yaml.formatted(delay, fault));
        NoteCounts counts = new NoteCounts();
        counts.add("a", near, Runner.run(near, 1));
        counts.add(secondCell, far, Runner.run(far, 1));

        assertThat(new NoteReport(counts).notes(ShownMetrics.of(List.of(shown))))
                .filteredOn(note -> note.contains("outageThresholdSeconds"))
                .hasSize(isNoted ? 1 : 0)
                .allMatch(note -> note.contains("ranges from 0.05 to 0.8 in 2 runs"));
        assertThat(new NoteReport(counts).caveat("a", ShownMetrics.of(List.of(shown))))
                .isEqualTo(isNoted ? "unequal outage thresholds" : "");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"RETRY_BEFORE_ELECTION", "RETRY_AFTER_ELECTION", "CLIENT_LIMIT", "MILD_CHURN", "SPURIOUS_GRAFTS"
            })
    void aStoredNoteOfADeletedKindIsReadAndOmitted(String kind) {
        assertThat(stored(List.of(Map.of("kind", kind, "subject", "", "value", 1)))
                        .all())
                .isEmpty();
    }

    private static RunNotes stored(List<?> notes) {
        return LockstepMapper.json()
                .bind(LockstepMapper.json().toTree(Map.of("stopped", "TIME_LIMIT", "caveats", notes)), RunNotes.class);
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "protocol: raft, duration: 5s | ''",
                "protocol: pbft, duration: 5s | ''",
                "protocol: gossip, duration: 5s | ''",
                "protocol: raft, duration: 5s, faults: [crash: {node: 0, at: 0s}], workload: {openLoop: {start: 4s}} | ''",
                CRASH + "protocol: raft, options: {" + FAST + "} | ''",
                CRASH + "protocol: raft, nodes: 6, clients: 2, groups: 2, options: {" + FAST + "} | ''",
                CRASH + "protocol: raft, options: {retryTimeout: 60ms, " + FAST + "} | ''",
                CRASH + "protocol: raft, " + SLOW + " | LONG_STARTUP",
                CRASH + "protocol: pbft, options: {viewChangeTimeout: 200ms} | ''",
                CRASH + "protocol: pbft, options: {clients: {retryTimeout: 200ms}} | ''",
                "protocol: raft, duration: 5s, " + SLOW + " | LONG_STARTUP",
                "protocol: raft, nodes: 1, duration: 20s, costs: {apply: 1ms}, workload: {openLoop: {start: 1s, rate: 700, operations: {readShare: 0}}}, "
                        + SLOW + " | LONG_STARTUP STARTUP_BACKLOG",
                "protocol: raft, duration: 5s, workload: {openLoop: {stop: 2s}}, " + SLOW
                        + " | TOO_SHORT STARTUP_IN_WINDOW FEW_REQUESTS",
                "protocol: raft, duration: 9s, faults: [pause: {node: [0, 1, 2], at: 1100ms, lasts: 1s}], " + SLOW
                        + " | STARTUP_IN_WINDOW",
                "protocol: raft, duration: 6s, window: {until: 4s}, faults: [crash: {node: follower, at: 5s}] | FAULT_OUTSIDE_WINDOW",
                CRASH + "protocol: pbft, options: {viewChangeTimeout: 20s} | UNSERVED OPEN_OUTAGE",
                "preset: etcd-3.5, duration: 5s, " + PROCESS + " | OMITTED_WORKERS",
                "preset: etcd-3.5, duration: 5s | ''",
                "protocol: raft, duration: 5s, " + PROCESS + " | ''",
                "protocol: pbft, " + WAN + " | FIXED_LEADER",
                "protocol: raft, " + WAN + " | ''",
                "protocol: gossip, nodes: 2, clients: 3, " + WAN + " | SCENARIO"
            })
    void aRunHasExactlyTheNotesThatApply(String fields, String kinds) {
        assertThat(counts(fields).notes().stream()
                        .map(note -> note.kind().name())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(kinds);
    }

    @Tag("full")
    @Test
    void theRegionsOfTheLeadersAreCounted() {
        NoteReport pbft = new NoteReport(counts("protocol: pbft, " + WAN));
        assertThat(pbft.facts()).contains(new Fact("leader", "us-east-1 in 2 runs"));
        assertThat(pbft.notes(ShownMetrics.ALL))
                .anyMatch(line -> line.contains("pbft's first primary is fixed in us-east-1 in 2 runs"));
    }

    @Tag("ci")
    @Test
    void aJavaProgramIsToldTheLeadersRegionButNoOptions() {
        RunResult result = Runner.run(Scenario.fromYaml("{protocol: pbft, " + WAN + "}"), 1);

        assertThat(Summary.linesOf(out -> RunReport.printSummary(result, out)))
                .contains("note: the leader was in us-east-1")
                .noneMatch(line -> line.contains("--"));
    }

    private static NoteCounts counts(String fields) {
        Scenario scenario = Scenario.fromYaml("{" + fields + "}");
        NoteCounts counts = new NoteCounts();
        for (long seed = 1; seed <= 2; seed++) {
            counts.add("", scenario, Runner.run(scenario, seed));
        }
        return counts;
    }
}
