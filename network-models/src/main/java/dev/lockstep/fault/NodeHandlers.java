package dev.lockstep.fault;

import static dev.lockstep.fault.FaultText.at;
import static dev.lockstep.fault.FaultText.lasting;
import static dev.lockstep.fault.FaultText.name;
import static dev.lockstep.fault.FaultText.names;
import static dev.lockstep.fault.FaultText.subject;
import static dev.lockstep.fault.FaultText.subjectList;
import static dev.lockstep.fault.FaultText.window;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.data.DurationText;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.SocketStack;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.random.Mix;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The handlers of faults that act on nodes. {@link NodeEffects} combines those that overlap. */
final class NodeHandlers {

    private NodeHandlers() {}

    static final class Crash extends FaultHandler<NodeFault.Crash> {

        Crash() {
            super(NodeFault.Crash.class);
        }

        @Override
        Injection inject(NodeFault.Crash fault, ActiveFault window, FaultInjector injector) {
            int node = fault.node().id();
            if (fault.disk() == DiskFate.WIPE && injector.host().isUp(node)) {
                injector.recordLoss(window, "its whole disk");
            }
            boolean isOwnExit = injector.exitReason(window.index()) != null;
            return isOwnExit
                    ? injector.nodes().kill(window, node)
                    : injector.nodes().crash(window, node, fault.disk());
        }

        @Override
        String text(NodeFault.Crash fault) {
            return "crash " + name(fault.node()) + at(fault)
                    + (fault.restartAfter() == null
                            ? ""
                            : ", restart after " + DurationText.format(fault.restartAfter()))
                    + (fault.disk() == DiskFate.KEEP ? "" : ", disk " + fault.disk());
        }

        @Override
        public String began(NodeFault.Crash fault, Cluster cluster) {
            return subject(fault.node(), cluster)
                    + switch (fault.disk()) {
                        case KEEP -> " crashes";
                        case LOSE_UNSYNCED -> " crashes and loses its unsynced writes";
                        case TORN_TAIL -> " crashes with torn writes";
                        case WIPE -> " crashes and loses its disk";
                    };
        }

        @Override
        public String ended(NodeFault.Crash fault, Cluster cluster) {
            return "the downtime of " + subject(fault.node(), cluster) + " ends";
        }
    }

    static final class Kill extends FaultHandler<NodeFault.Kill> {

        Kill() {
            super(NodeFault.Kill.class);
        }

        @Override
        Injection inject(NodeFault.Kill fault, ActiveFault window, FaultInjector injector) {
            return injector.nodes().kill(window, fault.node().id());
        }

        @Override
        String text(NodeFault.Kill fault) {
            return "kill " + name(fault.node()) + at(fault)
                    + (fault.restartAfter() == null
                            ? ""
                            : ", restart after " + DurationText.format(fault.restartAfter()));
        }

        @Override
        public String began(NodeFault.Kill fault, Cluster cluster) {
            return subject(fault.node(), cluster) + " is killed";
        }

        @Override
        public String ended(NodeFault.Kill fault, Cluster cluster) {
            return "the downtime of " + subject(fault.node(), cluster) + " ends";
        }
    }

    static final class ResetConnection extends FaultHandler<NodeFault.ResetConnection> {

        ResetConnection() {
            super(NodeFault.ResetConnection.class);
        }

        @Override
        Injection inject(NodeFault.ResetConnection fault, ActiveFault window, FaultInjector injector) {
            int node = fault.node().id();
            boolean hasEffect =
                    fault.peers().isEmpty() && injector.host().resetConnections(node, SocketStack.ALL_PEERS);
            for (NodeTarget peer : fault.peers()) {
                hasEffect |= injector.host().resetConnections(node, peer.id());
            }
            return Injection.instant(
                    hasEffect, "no such socket was connected, and no message awaited a retransmission");
        }

        @Override
        String text(NodeFault.ResetConnection fault) {
            return "reset connections of " + name(fault.node())
                    + (fault.peers().isEmpty() ? "" : " with " + names(fault.peers())) + at(fault);
        }

        @Override
        public String began(NodeFault.ResetConnection fault, Cluster cluster) {
            return "the connections of " + subject(fault.node(), cluster)
                    + (fault.peers().isEmpty() ? "" : " with " + subjectList(fault.peers(), cluster)) + " are reset";
        }

        @Override
        public String ended(NodeFault.ResetConnection fault, Cluster cluster) {
            return subject(fault.node(), cluster) + " can connect again";
        }

        @Override
        List<NodeTarget> subjects(NodeFault.ResetConnection fault) {
            return List.of(fault.node());
        }
    }

    static final class Stop extends FaultHandler<NodeFault.Stop> {

        Stop() {
            super(NodeFault.Stop.class);
        }

        @Override
        Injection inject(NodeFault.Stop fault, ActiveFault window, FaultInjector injector) {
            return injector.nodes().stop(window, fault.node().id(), fault.timeout());
        }

        @Override
        String text(NodeFault.Stop fault) {
            return "stop " + name(fault.node()) + at(fault)
                    + (fault.restartAfter() == null
                            ? ""
                            : ", restart after " + DurationText.format(fault.restartAfter()))
                    + (fault.timeout().equals(NodeFault.Stop.DEFAULT_TIMEOUT)
                            ? ""
                            : ", timeout " + DurationText.format(fault.timeout()));
        }

        @Override
        public String began(NodeFault.Stop fault, Cluster cluster) {
            return subject(fault.node(), cluster) + " is asked to stop";
        }

        @Override
        public String ended(NodeFault.Stop fault, Cluster cluster) {
            return "the downtime of " + subject(fault.node(), cluster) + " ends";
        }
    }

    static final class Restart extends FaultHandler<NodeFault.Restart> {

        Restart() {
            super(NodeFault.Restart.class);
        }

        @Override
        Injection inject(NodeFault.Restart fault, ActiveFault window, FaultInjector injector) {
            int node = fault.node().id();
            if (window.whole() == null && injector.nodes().isMachineDown(node)) {
                return Injection.instant(false, "the machine of the node was down");
            }
            boolean wasDown = !injector.host().isUp(node);
            injector.closeEndedBy(FaultType.End.RESTART, node);
            if (injector.nodes().refusesToStart(node)) {
                return Injection.instant(false, "the node refused to start with a corrupted disk");
            }
            injector.nodes().restart(node);
            return Injection.instant(wasDown, "the node was already up");
        }

        @Override
        String text(NodeFault.Restart fault) {
            return "restart " + name(fault.node()) + at(fault);
        }

        @Override
        public String began(NodeFault.Restart fault, Cluster cluster) {
            return "restart " + subject(fault.node(), cluster);
        }

        @Override
        public String ended(NodeFault.Restart fault, Cluster cluster) {
            return subject(fault.node(), cluster) + " is up";
        }
    }

    static final class Reboot extends FaultHandler<NodeFault.Reboot> {

        Reboot() {
            super(NodeFault.Reboot.class);
        }

        @Override
        Injection inject(NodeFault.Reboot fault, ActiveFault window, FaultInjector injector) {
            int node = fault.node().id();
            boolean wasByzantine = injector.closeEndedBy(FaultType.End.REBOOT, node);
            injector.host().publish(node, new NodeLifecycle.Rebooted());
            Injection crash = injector.nodes().crash(window, node, DiskFate.KEEP);
            return wasByzantine ? new Injection(crash.undo(), () -> true, "") : crash;
        }

        @Override
        String text(NodeFault.Reboot fault) {
            return "reboot " + name(fault.node()) + at(fault) + ", which takes " + DurationText.format(fault.takes());
        }

        @Override
        public String began(NodeFault.Reboot fault, Cluster cluster) {
            return subject(fault.node(), cluster) + " is rebooted";
        }

        @Override
        public String ended(NodeFault.Reboot fault, Cluster cluster) {
            return "the reboot of " + subject(fault.node(), cluster) + " ends";
        }
    }

    static final class Pause extends FaultHandler<NodeFault.Pause> {

        Pause() {
            super(NodeFault.Pause.class);
        }

        @Override
        Injection inject(NodeFault.Pause fault, ActiveFault window, FaultInjector injector) {
            return injector.nodes().pause(window, fault.node().id());
        }

        @Override
        String text(NodeFault.Pause fault) {
            return "pause " + name(fault.node()) + window(fault);
        }

        @Override
        public String began(NodeFault.Pause fault, Cluster cluster) {
            return subject(fault.node(), cluster) + " freezes" + lasting(fault);
        }

        @Override
        public String ended(NodeFault.Pause fault, Cluster cluster) {
            return "the pause of " + subject(fault.node(), cluster) + " ends";
        }
    }

    static final class MemoryPressure extends FaultHandler<NodeFault.MemoryPressure> {

        MemoryPressure() {
            super(NodeFault.MemoryPressure.class);
        }

        @Override
        Injection inject(NodeFault.MemoryPressure fault, ActiveFault window, FaultInjector injector) {
            return injector.nodes().collectGarbage(window, fault);
        }

        @Override
        String text(NodeFault.MemoryPressure fault) {
            return "memory pressure on " + name(fault.node()) + window(fault) + details(fault);
        }

        @Override
        public String began(NodeFault.MemoryPressure fault, Cluster cluster) {
            return subject(fault.node(), cluster) + " is under memory pressure" + lasting(fault) + details(fault);
        }

        @Override
        public String ended(NodeFault.MemoryPressure fault, Cluster cluster) {
            return subject(fault.node(), cluster) + " is no longer under memory pressure";
        }

        private static String details(NodeFault.MemoryPressure fault) {
            return ": collections of " + DurationText.format(fault.collection()) + ", "
                    + DurationText.format(fault.between()) + " apart";
        }
    }

    static final class Slow extends FaultHandler<NodeFault.Slow> {

        Slow() {
            super(NodeFault.Slow.class);
        }

        @Override
        Injection inject(NodeFault.Slow fault, ActiveFault window, FaultInjector injector) {
            return injector.nodes().slow(window, fault.cpuFactor(), fault.diskFactor());
        }

        @Override
        String text(NodeFault.Slow fault) {
            return "slow " + name(fault.node()) + window(fault) + factors(fault.cpuFactor(), fault.diskFactor());
        }

        @Override
        public String began(NodeFault.Slow fault, Cluster cluster) {
            return subject(fault.node(), cluster) + " slows down" + lasting(fault)
                    + factors(fault.cpuFactor(), fault.diskFactor());
        }

        @Override
        public String ended(NodeFault.Slow fault, Cluster cluster) {
            return "the slowdown of " + subject(fault.node(), cluster) + " ends";
        }
    }

    static final class Overload extends FaultHandler<Fault.Overload> {

        /** Longer node lists do not fit on a line and are shown as a count. */
        private static final int MAX_NAMED = 8;

        Overload() {
            super(Fault.Overload.class);
        }

        @Override
        Injection inject(Fault.Overload fault, ActiveFault window, FaultInjector injector) {
            return injector.nodes().slow(window, fault.cpuFactor(), fault.diskFactor());
        }

        @Override
        String text(Fault.Overload fault) {
            return "overload " + nodes(fault) + window(fault) + factors(fault.cpuFactor(), fault.diskFactor());
        }

        @Override
        public String began(Fault.Overload fault, Cluster cluster) {
            return "other work slows " + nodes(fault) + lasting(fault) + factors(fault.cpuFactor(), fault.diskFactor());
        }

        @Override
        public String ended(Fault.Overload fault, Cluster cluster) {
            return "the competing load ends";
        }

        @Override
        @Nullable
        String problem(Fault.Overload fault, Cluster cluster, Behaviours behaviours) {
            return fault.count() > cluster.replicas()
                    ? "count=" + fault.count() + " must be at most the number of replicas, " + cluster.replicas()
                    : null;
        }

        /**
         * Selects the replicas. For a given key, the sample for a smaller count is a subset of the sample for a larger
         * count.
         */
        @Override
        Fault resolve(Fault.Overload fault, UnaryOperator<NodeTarget> roles, Cluster cluster, long key) {
            if (fault.count() == 0) {
                return fault.aimed(roles);
            }
            return fault.on(IntStream.range(0, cluster.replicas())
                    .boxed()
                    .sorted(Comparator.comparingLong(node -> Mix.mix(key, node)))
                    .limit(fault.count())
                    .sorted()
                    .map(NodeTarget::node)
                    .toList());
        }

        /** Returns the overloads of each half of the nodes, and of all nodes except one. */
        @Override
        public Stream<Fault> simpler(Fault.Overload fault) {
            List<NodeTarget> nodes = fault.nodes();
            if (nodes.size() < 2) {
                return Stream.empty();
            }
            int half = nodes.size() / 2;
            Stream<List<NodeTarget>> exceptOne = nodes.stream()
                    .map(spared ->
                            nodes.stream().filter(node -> !node.equals(spared)).toList());
            return Stream.concat(Stream.of(nodes.subList(0, half), nodes.subList(half, nodes.size())), exceptOne)
                    .distinct()
                    .map(fault::on);
        }

        @Override
        public Optional<Fault> restrict(Fault.Overload fault, Predicate<NodeTarget> remains) {
            List<NodeTarget> left = fault.nodes().stream().filter(remains).toList();
            return left.isEmpty() ? super.restrict(fault, remains) : Optional.of(fault.on(left));
        }

        private static String nodes(Fault.Overload fault) {
            int named = fault.nodes().size();
            if (named == 0) {
                return fault.count() + (fault.count() == 1 ? " replica" : " replicas");
            }
            return named > MAX_NAMED
                    ? named + (MachineTargets.occurIn(fault) ? " machines" : " nodes")
                    : (named > 1 && !MachineTargets.occurIn(fault) ? "nodes " : "") + names(fault.nodes());
        }
    }

    static final class Clock extends FaultHandler<NodeFault.Clock> {

        Clock() {
            super(NodeFault.Clock.class);
        }

        @Override
        Injection inject(NodeFault.Clock fault, ActiveFault window, FaultInjector injector) {
            return injector.nodes().skewClock(window, fault);
        }

        @Override
        String text(NodeFault.Clock fault) {
            return "clock of " + name(fault.node()) + window(fault) + details(fault);
        }

        @Override
        public String began(NodeFault.Clock fault, Cluster cluster) {
            String clock = "the clock of " + subject(fault.node(), cluster);
            if (!fault.step().isZero()) {
                return clock + " is skewed" + lasting(fault) + details(fault);
            }
            BigDecimal percent = new BigDecimal(Math.abs(fault.driftPartsPerMillion()) / 10_000, new MathContext(3));
            return clock + " runs " + percent.stripTrailingZeros().toPlainString() + " % "
                    + (fault.driftPartsPerMillion() < 0 ? "slow" : "fast") + lasting(fault);
        }

        @Override
        public String ended(NodeFault.Clock fault, Cluster cluster) {
            return "the clock fault of " + subject(fault.node(), cluster) + " ends";
        }

        private static FaultText.Details details(NodeFault.Clock fault) {
            double drift = fault.driftPartsPerMillion();
            return new FaultText.Details()
                    .add("step ", fault.step().isZero() ? null : DurationText.format(fault.step()))
                    .add("drift ", drift == 0 ? null : FaultText.number(drift) + " ppm");
        }
    }

    static final class DiskErrors extends FaultHandler<NodeFault.DiskErrors> {

        DiskErrors() {
            super(NodeFault.DiskErrors.class);
        }

        @Override
        Injection inject(NodeFault.DiskErrors fault, ActiveFault window, FaultInjector injector) {
            return injector.nodes().rejectWrites(fault.node().id());
        }

        @Override
        String text(NodeFault.DiskErrors fault) {
            return "disk errors of " + name(fault.node()) + window(fault);
        }

        @Override
        public String began(NodeFault.DiskErrors fault, Cluster cluster) {
            return "the disk of " + subject(fault.node(), cluster) + " has errors" + lasting(fault);
        }

        @Override
        public String ended(NodeFault.DiskErrors fault, Cluster cluster) {
            return "the disk of " + subject(fault.node(), cluster) + " works again";
        }
    }

    static final class DiskFull extends FaultHandler<NodeFault.DiskFull> {

        DiskFull() {
            super(NodeFault.DiskFull.class);
        }

        @Override
        Injection inject(NodeFault.DiskFull fault, ActiveFault window, FaultInjector injector) {
            return injector.nodes().rejectWrites(fault.node().id());
        }

        @Override
        String text(NodeFault.DiskFull fault) {
            return "full disk of " + name(fault.node()) + window(fault);
        }

        @Override
        public String began(NodeFault.DiskFull fault, Cluster cluster) {
            return "the disk of " + subject(fault.node(), cluster) + " is full" + lasting(fault);
        }

        @Override
        public String ended(NodeFault.DiskFull fault, Cluster cluster) {
            return "the disk of " + subject(fault.node(), cluster) + " has free space again";
        }
    }

    static final class Stall extends FaultHandler<NodeFault.Stall> {

        Stall() {
            super(NodeFault.Stall.class);
        }

        @Override
        Injection inject(NodeFault.Stall fault, ActiveFault window, FaultInjector injector) {
            return injector.nodes().stall(fault.node().id());
        }

        @Override
        String text(NodeFault.Stall fault) {
            return "stall " + name(fault.node()) + window(fault) + (fault.sendsBlock() ? ": sends block" : "");
        }

        @Override
        public String began(NodeFault.Stall fault, Cluster cluster) {
            return "messages from and to " + subject(fault.node(), cluster) + " are stalled" + lasting(fault);
        }

        @Override
        public String ended(NodeFault.Stall fault, Cluster cluster) {
            return FaultText.MESSAGES_FLOW;
        }
    }

    static final class Byzantine extends FaultHandler<NodeFault.Byzantine> {

        Byzantine() {
            super(NodeFault.Byzantine.class);
        }

        @Override
        Injection inject(NodeFault.Byzantine fault, ActiveFault window, FaultInjector injector) {
            return injector.byzantine().begin(fault, window.identity());
        }

        @Override
        String text(NodeFault.Byzantine fault) {
            return "byzantine " + name(fault.node()) + ", " + fault.behaviour() + window(fault)
                    + new FaultText.Details()
                            .add("share ", fault.share(), 1)
                            .add("to ", fault.victims().isEmpty() ? null : names(fault.victims()));
        }

        @Override
        public String began(NodeFault.Byzantine fault, Cluster cluster) {
            return subject(fault.node(), cluster) + " turns Byzantine" + lasting(fault) + ": " + fault.behaviour()
                    + (fault.victims().isEmpty() ? "" : ", towards " + subjectList(fault.victims(), cluster));
        }

        @Override
        public String ended(NodeFault.Byzantine fault, Cluster cluster) {
            return subject(fault.node(), cluster) + " stops its Byzantine behaviour";
        }

        @Override
        List<NodeTarget> subjects(NodeFault.Byzantine fault) {
            return List.of(fault.node());
        }

        @Override
        @Nullable
        String problem(NodeFault.Byzantine fault, Cluster cluster, Behaviours behaviours) {
            if (!behaviours.names().contains(fault.behaviour())) {
                return "behaviour=" + fault.behaviour() + " must be one of: " + String.join(", ", behaviours.names());
            }
            boolean forClients = behaviours.named(fault.behaviour()).isForClients();
            int id = fault.node().id();
            if (fault.node().isRole() ? forClients : cluster.size() > id && cluster.isClient(id) != forClients) {
                return "behaviour=" + fault.behaviour() + " must be a behaviour of a "
                        + (forClients ? "replica, but is for clients only" : "client, but is for replicas only");
            }
            return null;
        }
    }

    private static FaultText.Details factors(double cpu, double disk) {
        return new FaultText.Details().add("cpu x", cpu, 1).add("disk x", disk, 1);
    }
}
