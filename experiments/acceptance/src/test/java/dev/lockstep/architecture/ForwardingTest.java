package dev.lockstep.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Roles;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Every {@link Wrapper} on the class path forwards every method of its interface. A forgotten default method compiles, and
 * silently replaces the behaviour of what is wrapped. Wrappers are called with a proxy as their delegate; where the delegate is
 * a class, their bytecode must contain the call.
 */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ForwardingTest {

    /** Default methods that only call others of their interface. Forwarding them would bypass the wrapper. */
    private static final Set<String> CONVENIENCES =
            Set.of("NodeContext.setTimer", "NodeContext.drawBetween", "Invariant.violation", "Simplifier.simpler");

    /** These forward only in a state that the probe does not set up, so their bytecode is checked instead. */
    private static final Set<String> STATEFUL = Set.of(
            "TwinNode.timeout",
            "TwinNode$TwinContext.emit",
            "TwinNode$TwinContext.storage",
            "ExcusedCheck.observe",
            "RenewalLoad.observe",
            "RenewalLoad.start",
            "KnownFailures$Guard.undecided",
            "UndecidedRuns.completed",
            "RunLog$1.completed",
            "BaselineSaveOutput.completed",
            "BaselineSaveOutput.outcome",
            "SavedSearch.run",
            "Shaper.carry",
            "Shaper.disconnect",
            "Shaper.onBreak",
            "Shaper.reset",
            "Shaper.settlingNanos",
            "SerialLoop$Output.send",
            "SerialLoop$Output.setTimer",
            "SerialLoop$Output.cancelTimer");

    /** Deliberate exceptions. Each pattern must match the whole of a problem's description. */
    private static final List<Exemption> EXEMPTIONS = List.of(
            new Exemption(
                    "(BenchAdvice|ClientAudit|EventStreamChecker|RecoveredIsStable|RoleTimeline|EventRecorder|Disturbances|(Request)?Availability|LeaseMeasure)\\..*|PreviousRoles.observe .*",
                    "queries an object that is notified separately"),
            new Exemption(
                    "(ReplicatedState|ScenarioSimplifier|SaturationEvaluator|ShardedSweep|Value)\\..*|(SignedNewView|.*ViewChange).kindName .*",
                    "is composed of parts, and does not stand in for one"),
            new Exemption(
                    "Medley.(name|description|isForClients) .*|RaftInvariants.(name|interests|examined) .*",
                    "describes the whole, not one of its parts"),
            new Exemption(
                    "(.+Output|SweepStudy|BottleneckAnalysis|SweepAnalysis).ended .*",
                    "its analyses take runs in order, from completed()"),
            new Exemption(
                    "(.+Output|SweepStudy|BottleneckAnalysis|SweepAnalysis|SweepFolder.Both|UndecidedRuns).rejected .*",
                    "takes a rejected run like any other, from completed()"),
            new Exemption(
                    "RunLog.1.rejected .*", "passes a rejected run on as completed, because every run is recorded"),
            new Exemption(
                    "(.+Output|SweepStudy|BottleneckAnalysis|SweepAnalysis|SweepFolder.Both|UndecidedRuns).(ofPartialRuns|noted) .*",
                    "receives no runs of a capacity search"),
            new Exemption("RunLog.1.(ofPartialRuns|noted) .*", "partial runs and notes are logged, but not recorded"),
            new Exemption(
                    "BaselineSaveOutput.(columns|metrics|saved|declareTrials) .*",
                    "a baseline has no analyses, no trials and no range over fits"),
            new Exemption("ProgressListener.2.(poll|pollAt) .*", "exists to turn the position of a poll into a report"),
            new Exemption(
                    "(Simulation|NodeLoop|MergedLoops)\\..*",
                    "refers to other node loops, and does not stand in for one"),
            new Exemption(
                    "PbftInvariants.(name|interests|observe|finish|undecided|examined) .*",
                    "dispatches to its parts through a table, and also refers to one directly"),
            new Exemption(".*\\.requiredEvents .*", "only the ApplicationCheck directly around an invariant reads it"),
            new Exemption(
                    "ApplicationCheck.(examined|undecided) .*",
                    "asks its delegate once the required events have occurred"),
            new Exemption("ApplicationCheck.isDeferrable .*", "delivery reads the injected faults"),
            new Exemption("FrozenClock.Watcher.observe .*", "exists to replace the time"),
            new Exemption(
                    "AssertionEvent.AssertionFailed.isProgress .*",
                    "carries an event as its details, and does not stand in for it"),
            new Exemption(
                    "IntendedExits.Tap.(hostServices|1.toleratesExit) .*",
                    "exists to run the shutdown hooks of an exit that may be intended"),
            new Exemption("ManualOperations.interests .*", "names the events of its delegate, and its own"),
            new Exemption(
                    "GroupedProtocol.behaviours .*",
                    "they assume the node ids of one cluster; scenarios reject them with groups"),
            new Exemption(
                    ".*OfOrder.1.(unanswered changes argument 0|answered changes argument 1)",
                    "translates the id of the client"),
            new Exemption(
                    "ByzantineClients.1.unanswered .*", "calls resolve(), to learn whether the write was invoked"),
            new Exemption(
                    "(Damaged|.*ToSecond).contentHash changes the result|(Damaged|.*Restarted).kindName .*|.*Quiesce.(contentHash|kindName) .*",
                    "must be distinguishable from the original"),
            new Exemption(
                    "TwinStorage.(put|remove|append|read|truncate|discardBefore|\\w+Position|sync|force|writeCache) .*",
                    "the second twin has its own copy of the data"),
            new Exemption(
                    "(QuorumRpc.(Request|Reply)|Signed).(contentHash|sizeBytes) changes the result", "adds a header"),
            new Exemption("(Batch|QuorumCertificate)\\..*", "contains messages, and does not stand in for one"),
            new Exemption("(Equivocation|ForgedValues)\\..*", "uses only the schema of the structural mutation"),
            new Exemption("ByzantineNode.InterceptingContext.send .*", "sends through the chain of behaviours"),
            new Exemption(
                    "(InterceptedNode.Tap|GroupNode.LocalContext).hostServices .*",
                    "returns a wrapper, which is checked by itself"),
            new Exemption("MeteredNode.(hostServices|storage) .*", "returns a wrapper, which is checked by itself"),
            new Exemption("MeteredNode.MeteredServices.isMetered .*", "exists to say so"),
            new Exemption("LabelledGauge.(read|readInto) .*", "reads its source in cut(), whenever a label changes"),
            new Exemption("InterceptedNode.Tap.storage .*", "returns a FaultyStorage, which is checked by itself"),
            new Exemption(
                    "GuidedStrategy.(combinations|draft|scenario) .*",
                    "its source generates unguided scenarios, which it changes"),
            new Exemption(
                    "(ClusterRoles|Trials).(interests|isDeferrable|observe) .*",
                    "creates its own parts, one per group"),
            new Exemption(
                    "(RaftInvariants|PbftInvariants|StreamedLinearizability).isDeferrable .*",
                    "its protocol allows deferred observers, which covers all parts"),
            new Exemption("ExcusedCheck.isDeferrable .*", "reads the simulation, whatever its delegate reads"),
            new Exemption("Described.describe .*", "exists to replace the description"),
            new Exemption("WindowedStream.Packet\\..*", "has parts of several messages, and does not stand in for one"),
            new Exemption(
                    "(MessageRouter|VirtualTimeSender).HeldMessage\\..*",
                    "is a copy of a transmission, whose sender has gone on to others"),
            new Exemption("VirtualTimeSender\\..*", "remembers an earlier transmission, and does not stand in for it"),
            new Exemption("ModeledNetwork.(congestion|usesDatagrams) .*", "is the same for all lanes"),
            new Exemption("ModelStage.1.(meanNanos|longestMeanNanos) .*", "exists to add the delay of the model"),
            new Exemption("Shifted.(mean|sample) changes the result", "exists to add its offset"),
            new Exemption("ParallelTransports.onBreak .*", "is itself the listener of its parts"),
            new Exemption("ServerMessage.Heartbeat.kindName .*", "inherits the forwarding method of Envelope"),
            new Exemption(
                    "StepAudit\\S+ could not be probed.*",
                    "needs a running server; every test of a Raft election passes through it"),
            new Exemption("WhileConnected.(isPossible|obstacle) .*", "exists to answer from the overlay graph"),
            new Exemption("Contradiction.onStore .*", "alters messages only"),
            new Exemption("ObservedValuesModel.narrowedTo .*", "is already narrowed"),
            new Exemption("JfrGcMeter.(awaitAll|close) .*", "the beans are synchronous and hold no resource"));

    private record Exemption(String pattern, String reason) {}

    private final List<Wrapper> ourWrappers = MainClasses.load().stream()
            .flatMap(type -> Wrapper.of(type).stream())
            .toList();
    private final List<String> ourProblems = problems(ourWrappers);

    @Test
    void everyWrapperForwardsEveryMethod() {

        assertThat(ourProblems)
                .filteredOn(problem -> EXEMPTIONS.stream().noneMatch(exemption -> problem.matches(exemption.pattern())))
                .isEmpty();
    }

    @Test
    void everyExemptionIsStillNeeded() {
        assertThat(EXEMPTIONS)
                .filteredOn(
                        exemption -> ourProblems.stream().noneMatch(problem -> problem.matches(exemption.pattern())))
                .isEmpty();
    }

    @Test
    void wrappersAreFoundHoweverTheyHoldTheirDelegate() {
        assertThat(ourWrappers)
                .extracting(Wrapper::name)
                .contains(
                        "GroupedProtocol",
                        "GroupObservers$OfInvariant",
                        "InterceptedNode$Tap",
                        "InterceptedNode$Tap$Services",
                        "GroupNode$LocalContext$Services",
                        "FaultyStorage",
                        "WriteThroughStorage");
    }

    @Test
    void plantedMistakesAreFound() {
        List<Wrapper> planted = new ClassFileImporter()
                .importClasses(Careless.class, AroundAClass.class).stream()
                        .flatMap(type -> Wrapper.of(type).stream())
                        .toList();

        assertThat(problems(planted))
                .containsExactly(
                        "ForwardingTest$AroundAClass.interests does not reach the delegate",
                        "ForwardingTest$AroundAClass.isDeferrable does not reach the delegate",
                        "ForwardingTest$Careless.interests does not reach the delegate",
                        "ForwardingTest$Careless.isDeferrable does not reach the delegate",
                        "ForwardingTest$Careless.leaderRole does not reach the delegate",
                        "ForwardingTest$Careless.names does not reach the delegate",
                        "ForwardingTest$Careless.nodeIn changes the result",
                        "ForwardingTest$Careless.observe changes argument 1");
    }

    private static List<String> problems(List<Wrapper> wrappers) {
        List<String> problems = new ArrayList<>();
        for (Wrapper wrapper : wrappers) {
            for (Method method : wrapper.methods()) {
                problem(wrapper, method)
                        .ifPresent(problem -> problems.add(wrapper.name() + "." + method.getName() + " " + problem));
            }
        }
        return problems.stream().sorted().toList();
    }

    private static Optional<String> problem(Wrapper wrapper, Method method) {
        if (isConvenience(method)) {
            return Optional.empty();
        } else if (wrapper.acceptsProxy() && !STATEFUL.contains(wrapper.name() + "." + method.getName())) {
            return ForwardingProbe.problem(wrapper, method);
        }
        return wrapper.callsDelegate(method) ? Optional.empty() : Optional.of("does not reach the delegate");
    }

    private static boolean isConvenience(Method method) {
        String name = method.getDeclaringClass().getSimpleName() + "." + method.getName();
        return method.isDefault() && CONVENIENCES.contains(name);
    }

    private record Careless(Roles roles) implements Roles {
        @Override
        public List<String> names() {
            return List.of("leader");
        }

        @Override
        public int nodeIn(String role) {
            return roles.nodeIn(role) + 1;
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            roles.observe(timeNanos, 0, event);
        }
    }

    private record AroundAClass(Careless inner) implements Observer {
        @Override
        public List<Class<? extends ProtocolEvent>> interests() {
            return List.of();
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            inner.observe(timeNanos, node, event);
        }
    }
}
