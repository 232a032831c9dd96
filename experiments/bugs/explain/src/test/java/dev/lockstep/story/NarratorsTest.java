package dev.lockstep.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.ClassPath;
import dev.lockstep.data.ClassFile;
import dev.lockstep.node.DiagnosticEvent;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Narrator;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Capsule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A built-in narrator hides every event that it does not describe, so each omission must be a decision. */
class NarratorsTest {

    /** Events that count something for a metric or check, and change no state that decides a result. */
    private static final List<String> COUNTS = List.of(
            "LimitExceeded",
            "RaftEvent.BatchCut",
            "RaftEvent.BatchReleased",
            "RaftEvent.BatchWithheld",
            "RaftEvent.HeartbeatsUnanswered",
            "RaftEvent.LeaderSearched",
            "PbftEvent.AskedAll",
            "PbftEvent.BatchCut",
            "PbftEvent.BatchWithheld",
            "PbftEvent.Multicast",
            "AntiEntropyEvent.ExchangeBegun",
            "AntiEntropyEvent.FoundEqual",
            "AntiEntropyEvent.Obsolete",
            "BroadcastEvent.Redundant",
            "GossipsubEvent.Withheld",
            "RumorEvent.Told");

    /** Events that accompany or lead to a described event or a client's operation. */
    private static final List<String> IMPLIED = List.of(
            "RaftEvent.Answered",
            "RaftEvent.PreVoteGranted",
            "RaftEvent.Promised",
            "RaftEvent.ReadBegun",
            "RaftEvent.TermAdvanced",
            "PbftEvent.Answered",
            "PbftEvent.Asked",
            "PbftEvent.Believed",
            "PbftEvent.NewViewAccepted",
            "PbftEvent.ViewChangeTaken",
            "PbftEvent.Vouched",
            "AntiEntropyEvent.Asked",
            "AntiEntropyEvent.DigestChanged",
            "CertificatesExpired",
            "LogEvent.SyncBegun",
            "MemberEvent.DeclaredDead",
            "MemberEvent.Suspected",
            "SwimEvent.Joining");

    @Test
    void everyEventIsDescribedOrOmittedForAReason() throws IOException {
        Set<String> described = new TreeSet<>();
        List<Class<?>> events = new ArrayList<>();
        for (ClassPath.ClassInfo info :
                ClassPath.from(getClass().getClassLoader()).getAllClasses()) {
            if (info.getName().matches("dev\\.lockstep\\.(raft|pbft|gossip)\\..*")) {
                Class<?> type = info.load();
                if (Narrator.class.isAssignableFrom(type)) {
                    described.addAll(ClassFile.read(info.asByteSource().read()).mentioned());
                } else if (ProtocolEvent.class.isAssignableFrom(type) && !type.isInterface()) {
                    events.add(type);
                }
            }
        }

        assertThat(events.stream()
                        .filter(type -> !DiagnosticEvent.class.isAssignableFrom(type))
                        .filter(type -> !described.contains(type.getName().replace('.', '/')))
                        .map(type -> type.getName().replaceAll(".*\\.", "").replace('$', '.')))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(COUNTS.stream(), IMPLIED.stream()).toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "lifetime: 3s | 1 expired death certificate",
                "lifetime: 3s, dormantLifetime: 3s, retentionSites: 3 | 1 death certificate dormant"
            })
    void theTraceOfAResurrectedKeyShowsTheEndOfItsCertificate(String certificates, String clause) {
        Scenario scenario = Scenario.fromYaml("""
                {protocol: gossip, nodes: 3, clients: 1, duration: 30s, options: {certificates: {%s}},
                 workload: {script: [{at: 1s, client: 0, kind: PUT, value: a}, {at: 7s, client: 0, kind: DELETE},
                                     {at: 28s, client: 0, kind: GET}]},
                 faults: [isolate: {node: 2, at: 6s, lasts: 14s}], checks: {linearizability: true}}
                """.replace("%s", certificates));
        Capsule capsule = LongStream.rangeClosed(1, 10)
                .boxed()
                .flatMap(seed -> {
                    Run run = Runner.prepare(scenario, seed);
                    return run.findViolation(ProgressListener.NONE).map(found -> Capsule.of(run, found)).stream();
                })
                .findFirst()
                .orElseThrow();

        assertThat(Recording.of(capsule, ProgressListener.NONE).story(16).text())
                .contains(clause);
    }
}
