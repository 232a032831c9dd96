package dev.lockstep.scenario.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An observer is deferred only if it or its protocol declares that to be safe. */
class ObserverDeliveryTest {

    /** Enables every observer that a run can have, except those of {@code synchronousHop}. */
    private static final String ALL_OBSERVERS = """
            nodes: 8
            clients: 4
            duration: 4s
            workload: {openLoop: {rate: {stairs: {from: 10, step: 10, steps: 2, every: 1s}}}}
            faults: [{crash: {node: 1, at: 1s, restartAfter: 1s, disk: WIPE}}]
            checks: {recovery: 1s, liveness: {within: 1s}, nodeFailures: CRASH}
            """;

    private static WiredSimulation wired(String yaml) {
        return WiredSimulation.of(Scenario.fromYaml(yaml).resolve(1), Duration.ZERO, List.of());
    }

    /** Returns the class names of the observers that receive each event as it happens. */
    private static List<String> immediate(WiredSimulation run) {
        List<Observer> all = new ArrayList<>();
        run.components().observers(all::add, all::add);
        run.checks().monitor().ifPresent(all::add);
        all.addAll(run.checks().active());
        return all.stream()
                .filter(observer ->
                        !observer.interests().isEmpty() && !run.delivery().isDeferred(observer))
                .map(observer -> observer.getClass().getSimpleName())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft"})
    void aBuiltInProtocolDefersAllButTheObserversThatActOrThatFaultsRead(String protocol) {
        WiredSimulation run = wired(ALL_OBSERVERS + "protocol: " + protocol);
        List<Observer> roles = run.components().roleObservers();

        assertThat(roles).noneMatch(run.delivery()::isDeferred);
        // the workload, the fault injector and the connection notifier schedule actions
        assertThat(immediate(run)).hasSize(roles.size() + 3).contains("WorkloadDriver", "ConnectionNotifier");
    }

    @Test
    void theGroupsOfEveryBuiltInProtocolRunInParallel() {
        List<String> builtIn = Protocols.all().stream()
                .filter(protocol -> !protocol.getClass().getPackageName().equals(Scenario.class.getPackageName()))
                .map(protocol -> protocol.name())
                .toList();

        assertThat(builtIn)
                .contains("raft", "pbft", "queue")
                .allSatisfy(name -> assertThat(wired(ALL_OBSERVERS + "groups: 2\nprotocol: " + name)
                                .delivery()
                                .obstacle())
                        .isEmpty());
    }

    @Test
    void theChecksThatReadQueuesAreNeverDeferred() {
        assertThat(immediate(wired("{protocol: raft, checks: {synchronousHop: 10ms}}")))
                .contains("RunLoad", "Recovery", "ExcusedCheck");
    }

    @Test
    void theObserversOfAThirdPartyProtocolAreDeferredOnlyIfItAllowsThat() {
        WiredSimulation silent = wired("{protocol: echo}");
        assertThat(silent.checks().ofProtocol().get(0))
                .matches(check -> !silent.delivery().isDeferred(check));

        WiredSimulation allowing = wired("{protocol: faulty}");
        assertThat(allowing.checks().ofProtocol()).allMatch(allowing.delivery()::isDeferred);
        assertThat(allowing.components().measurements().ofProtocol())
                .isNotEmpty()
                .allMatch(allowing.delivery()::isDeferred);
    }

    @Test
    void aSingleClusterWithKnownFailuresDefersNothing() {
        String known = "checks: {known: [{name: A, check: leader-completeness, message: lacks entry}]}";

        assertThat(wired("protocol: raft").delivery().allowsPipeline()).isTrue();
        assertThat(wired("protocol: raft\n" + known).delivery().allowsPipeline())
                .isFalse();
    }

    @Test
    void groupsWhoseObserversAreAllPerGroupNeedNoDeclaration() {
        Scenario scenario = Scenario.fromYaml("{protocol: echo, nodes: 4, clients: 2, groups: 2}");

        assertThat(Runner.prepare(scenario, 1).whyOneThread()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anObserverWithoutADeclarationSeesEachEventAsItHappens(int groups) {
        Scenario scenario =
                Scenario.fromYaml("{protocol: raft, nodes: 6, clients: 2, duration: 2s, groups: " + groups + "}");
        AtomicReference<WiredSimulation> wired = new AtomicReference<>();
        Thread caller = Thread.currentThread();
        List<Boolean> isPrompt = new ArrayList<>();
        Observer observer = (long timeNanos, int node, ProtocolEvent event) -> {
            if (event instanceof ClientEvent) {
                isPrompt.add(Thread.currentThread().equals(caller)
                        && wired.get().simulation().nowNanos() == timeNanos);
            }
        };
        wired.set(WiredSimulation.of(scenario.resolve(1), Duration.ZERO, List.of(observer)));
        SimulatedRun run = new SimulatedRun(wired::get);
        run.threads(2);
        run.driver().longRunEvents(0);

        run.execute(ProgressListener.NONE);

        assertThat(isPrompt).isNotEmpty().containsOnly(true);
    }
}
