package dev.lockstep.scenario.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.Faults;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.engine.SteppedRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProtocolTypesTest {

    private record Ping() implements RecordMessage {}

    private record NeverSent() implements RecordMessage {}

    private record NotUsedYet() implements RecordMessage {}

    /** Its messages have nothing in common but the interface. */
    private record Undeclared(boolean isRare) implements Supplier<Message> {
        @Override
        public Message get() {
            return isRare ? new NeverSent() : new Ping();
        }
    }

    private enum Verb {
        FETCH
    }

    private record Computed(Verb verb, boolean isReply) implements RecordMessage {
        @Override
        public String kindName() {
            return isReply ? verb.name().toLowerCase(Locale.ROOT) + "Reply-" + verb.ordinal() : "Lookup";
        }
    }

    private record Computing(Computed last) implements Supplier<Message> {
        @Override
        public Message get() {
            return new Computed(Verb.FETCH, !last.isReply());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        dropMessages: {type: AppendEntrys, at: 0s}                                | did you mean AppendEntries?
        delayMessages: {type: vote, at: 0s, delay: 1s}                            | did you mean Vote?
        dropMessages: {type: PrePrepare, at: 0s}                                  | faults[0]: type=PrePrepare is unknown
        dropMessages: {type: LeaderElected, at: 0s}                               | type=LeaderElected is unknown
        trigger: {when: EMIT, type: LeaderElectd, inject: [crash: {node: 0}]}     | did you mean LeaderElected?
        trigger: {when: RECEIVE, type: Apended, inject: [crash: {node: 0}]}       | did you mean Appended?
        trigger: {when: TIMEOUT, type: election, inject: [crash: {node: 0}]}      | did you mean ELECTION?
        trigger: {when: WRITE, type: truncat, inject: [crash: {node: 0}]}         | did you mean truncate?
        trigger: {when: SYNC, type: fsync, inject: [crash: {node: 0}]}            | did you mean sync?
        trigger: {when: SYNC, inject: [dropMessages: {type: Vot}]}                | inject[0]: type=Vot is unknown
        """)
    void aTypeThatTheProtocolDoesNotHaveIsRejected(String fault, String message) {
        for (int groups : List.of(1, 2)) {
            assertThatThrownBy(() -> bind(
                            "protocol: raft, nodes: 6, clients: 2, groups: " + groups + ", faults: [" + fault + "]"))
                    .hasMessageContaining(message);
        }
    }

    @Test
    void theJavaApiRejectsItToo() {
        FaultPlan faults = FaultPlan.of(Faults.at(Duration.ZERO).dropMessages("Vot"));

        assertThatThrownBy(() -> Scenario.builder("raft").faults(faults).build())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("did you mean Vote?");
        assertThatThrownBy(() -> new SteppedRun(bind("protocol: raft").resolve(1), List.of())
                        .inject(faults.faults().get(0)))
                .hasMessageContaining("did you mean Vote?");
    }

    @Test
    void anOptionalTypeIsNotCheckedAndMatchesItsName() {
        RunResult result = Runner.run(
                bind("protocol: raft, duration: 2s, faults: [dropMessages: {type: optional Commit, at: 0s},"
                        + " delayMessages: {type: optional Vote, at: 0s, delay: 1ms},"
                        + " trigger: {when: SEND, type: optional Vote, inject: [pause: {node: 0, lasts: 1ms}]}]"),
                1);

        assertThat(result.faults()).extracting(fault -> fault.hadEffect()).startsWith(false, true, true);
    }

    @Test
    void typesNeedNoDeclaration() {
        ProtocolTypes types = ProtocolTypes.of(Undeclared.class);

        assertThat(List.of("Ping", "NeverSent", NotUsedYet.class.getSimpleName()))
                .allMatch(name -> types.accepts(TriggerPoint.SEND, name));
        assertThat(List.of("Pin", "Undeclared", "AppendEntries"))
                .noneMatch(name -> types.accepts(TriggerPoint.SEND, name));
    }

    @Test
    void computedNamesAreAcceptedIfTheCodeHasTheirParts() {
        ProtocolTypes types = ProtocolTypes.of(Computing.class);

        assertThat(List.of("Lookup", "fetchReply-0")).allMatch(name -> types.accepts(TriggerPoint.SEND, name));
        assertThat(List.of("Lokup", "fechReply-0")).noneMatch(name -> types.accepts(TriggerPoint.SEND, name));
        assertThat(types.unknown(TriggerPoint.SEND, "Lokup")).endsWith("did you mean Lookup?");
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft", "swim", "rumor", "broadcast", "gossipsub", "anti-entropy"})
    void everyTypeThatOccursIsAccepted(String protocol) {
        ProtocolTypes types = ProtocolTypes.of(protocol);
        Run run = Runner.prepare(
                bind("protocol: " + protocol + ", duration: 4s, workload: {openLoop: {rate: 20}}, faults:"
                        + " [stop: {node: 0, at: 1s, lasts: 1s}, stall: {node: 1, at: 2s, lasts: 100ms}]"),
                1);
        List<String> rejected = new ArrayList<>();
        run.listen((point, type, subject, node, peer, timeNanos) -> {
            if (!types.accepts(point, type)) {
                rejected.add(point + " " + type);
            }
        });
        run.execute(ProgressListener.NONE);

        assertThat(rejected).isEmpty();
    }

    private static Scenario bind(String fields) {
        return ScenarioTree.parse("{" + fields + "}").bind();
    }
}
