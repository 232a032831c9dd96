package dev.lockstep.explore.rounds;

import dev.lockstep.explore.generate.DiskStalls;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.scenario.faults.ClockDrift;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Takes replicas out of their group and brings them back, within the scenario's fault model. */
final class Outages {
    /** The ways to take a replica out. */
    static final List<FaultType> KINDS = List.of(FaultType.KILL, FaultType.CRASH, FaultType.PARTITION, FaultType.PAUSE);

    private static final double HALF = 0.5;

    private final LiveRun run;
    private final Subject subject;
    private final ReactiveLoad load;
    private final AllowedFaults allowed;

    /** The faults that keep each absent replica out, the longest absent first. */
    private final Map<Integer, List<Fault>> absent = new LinkedHashMap<>();

    /** The replica with which a client is cut off. */
    private int confiner = -1;

    Outages(LiveRun run, Subject subject, ReactiveLoad load) {
        this.run = run;
        this.subject = subject;
        this.load = load;
        this.allowed = new AllowedFaults(subject.scenario());
    }

    /** Returns the absent replicas, the longest absent first. */
    List<Integer> absent() {
        return List.copyOf(absent.keySet());
    }

    List<Integer> present() {
        return subject.replicas().stream()
                .filter(replica -> !absent.containsKey(replica))
                .toList();
    }

    /** Returns whether the fault model of a scenario allows any outage. */
    static boolean arePossible(Scenario scenario) {
        AllowedFaults allowed = new AllowedFaults(scenario);
        return IntStream.range(0, scenario.nodes() / scenario.groups())
                .anyMatch(replica -> KINDS.stream().anyMatch(kind -> allows(allowed, kind, replica)));
    }

    /** Returns whether the fault model allows a kind of outage for a replica, if there is no other fault. */
    boolean allows(FaultType kind, int replica) {
        return allows(allowed, kind, subject.ids().within(replica));
    }

    private static boolean allows(AllowedFaults allowed, FaultType kind, int idInGroup) {
        List<NodeTarget> node = List.of(NodeTarget.node(idInGroup));
        return allowed.allows(kind, node) || (kind == FaultType.PARTITION && allowed.allows(FaultType.ISOLATE, node));
    }

    /** Takes a replica out, and returns whether the fault model allows that now. */
    boolean takeOut(int replica, FaultType kind, KeyedDraw draw) {
        NodeTarget node = NodeTarget.node(replica);
        List<Fault> faults = kind == FaultType.PARTITION
                ? cutOff(replica, draw)
                : run
                        .begin(at -> switch (kind) {
                            case KILL -> new NodeFault.Kill(node, at, null);
                            case CRASH ->
                                new NodeFault.Crash(
                                        node, at, null, draw.oneOf("disk " + replica, DiskStalls.LOSSY_FATES));
                            default -> new NodeFault.Pause(node, at, null);
                        })
                        .stream()
                        .toList();
        if (!faults.isEmpty()) {
            absent.put(replica, new ArrayList<>(faults));
        }
        return !faults.isEmpty();
    }

    private List<Fault> cutOff(int replica, KeyedDraw draw) {
        NodeTarget node = NodeTarget.node(replica);
        if (!allowed.allows(FaultType.PARTITION)) {
            return run.begin(at -> new LinkFault.Isolate(node, at, null)).stream()
                    .toList();
        }
        boolean keepsClient = confiner < 0
                && subject.clients().size() > 1
                && draw.happens("keeps client", replica == load.leader() ? 0.75 : HALF);
        int client = keepsClient ? draw.oneOf("client", subject.clients()) : ReactiveLoad.NO_CLIENT;
        List<NodeTarget> side = keepsClient ? List.of(node, NodeTarget.node(client)) : List.of(node);
        List<NodeTarget> others = Stream.concat(subject.replicas().stream(), subject.clients().stream())
                .map(NodeTarget::node)
                .filter(other -> !side.contains(other))
                .toList();
        Optional<Fault> partition = run.begin(at -> new LinkFault.Partition(at, null, List.of(side, others)));
        if (partition.isEmpty()) {
            return List.of();
        }
        if (keepsClient) {
            confiner = replica;
            load.confine(client);
        }
        if (subject.scenario().deployment().capabilities().hasOpaqueMessages() && draw.happens("reset", HALF)) {
            run.begin(at -> new NodeFault.ResetConnection(node, at, others));
        }
        List<Fault> faults = new ArrayList<>(List.of(partition.get()));
        if (absent.isEmpty() && draw.happens("slow clock", HALF)) {
            faults.addAll(slowClock(replica));
        }
        return faults;
    }

    /** Delays the timeouts of an isolated replica, as far as the scenario tolerates, so that it notices its isolation late. */
    private List<Fault> slowClock(int replica) {
        return ClockDrift.slowestPartsPerMillion(ClockDrift.tolerated(subject.scenario())).stream()
                .boxed()
                .flatMap(
                        drift -> run
                                .begin(at ->
                                        new NodeFault.Clock(NodeTarget.node(replica), at, null, Duration.ZERO, drift))
                                .stream())
                .toList();
    }

    /** Returns whether a replica is cut off with a client. */
    boolean hasClient(int replica) {
        return confiner == replica;
    }

    /** Pauses a replica that is absent already, and returns the fault unless the fault model forbids it. */
    Optional<Fault> pause(int replica) {
        return run.begin(at -> new NodeFault.Pause(NodeTarget.node(replica), at, null));
    }

    /** Ends the outage of a replica, if it has one. */
    void bringBack(int replica) {
        Optional.ofNullable(absent.remove(replica)).ifPresent(faults -> faults.forEach(run::end));
        if (confiner == replica) {
            confiner = -1;
            load.confine(ReactiveLoad.NO_CLIENT);
        }
    }

    void bringAllBack() {
        absent().forEach(this::bringBack);
    }
}
