package dev.lockstep.fault;

import static dev.lockstep.fault.FaultText.lasting;
import static dev.lockstep.fault.FaultText.name;
import static dev.lockstep.fault.FaultText.names;
import static dev.lockstep.fault.FaultText.subject;
import static dev.lockstep.fault.FaultText.window;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.data.DurationText;
import dev.lockstep.host.Host;
import dev.lockstep.node.ThreadDelay;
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

/** The handlers of faults that starve a node of memory, CPU or disk time, or skew its clock. */
final class ResourceHandlers {

    private ResourceHandlers() {}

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

        @Override
        public Slowdown slowdown(NodeFault.Slow fault) {
            return new Slowdown(fault.cpuFactor(), fault.diskFactor());
        }
    }

    static final class SlowThreads extends FaultHandler<NodeFault.SlowThreads> {

        SlowThreads() {
            super(NodeFault.SlowThreads.class);
        }

        @Override
        Injection inject(NodeFault.SlowThreads fault, ActiveFault window, FaultInjector injector) {
            Host host = injector.host();
            int node = fault.node().id();
            List<ThreadDelay> active = host.threadDelays(node);
            ThreadDelay delay = new ThreadDelay(
                    host.seed(), node, fault.threads(), fault.delay().toNanos(), fault.share());
            active.add(delay);
            injector.entries().recordDelay(window, delay);
            Runnable undo = () -> {
                active.remove(delay);
                if (host.isUp(node) && !delay.held().isEmpty()) {
                    host.input(node, new ThreadDelay.ReleaseThreads());
                }
            };
            return new Injection(undo, () -> !delay.held().isEmpty(), "no thread was held");
        }

        @Override
        @Nullable
        String whyNoEffect(NodeFault.SlowThreads fault, int index, @Nullable String reason, FaultInjector injector) {
            List<String> seen = injector.entries().threadNames(index, ThreadDelay::seen);
            return reason == null || seen.isEmpty()
                    ? reason
                    : reason + " (threads that woke up: " + String.join(", ", seen) + ")";
        }

        @Override
        String text(NodeFault.SlowThreads fault) {
            return "slow threads on " + name(fault.node()) + window(fault) + details(fault);
        }

        @Override
        public String began(NodeFault.SlowThreads fault, Cluster cluster) {
            return "threads of " + subject(fault.node(), cluster) + " slow down" + lasting(fault) + details(fault);
        }

        @Override
        public String ended(NodeFault.SlowThreads fault, Cluster cluster) {
            return "the threads of " + subject(fault.node(), cluster) + " return to normal speed";
        }

        /** One named thread is simpler than all of them, or those that the seed selects. */
        @Override
        public long shapeComplexity(NodeFault.SlowThreads fault) {
            return fault.namesThreads() ? 0 : 2;
        }

        private static FaultText.Details details(NodeFault.SlowThreads fault) {
            return new FaultText.Details()
                    .add("named ", fault.threads())
                    .add("by up to ", DurationText.format(fault.delay()))
                    .add("share ", fault.share(), 0.5);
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
            return "other work slows " + nodes((Fault.Overload) FaultText.named(fault, cluster)) + lasting(fault)
                    + factors(fault.cpuFactor(), fault.diskFactor());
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

        @Override
        public Slowdown slowdown(Fault.Overload fault) {
            return new Slowdown(fault.cpuFactor(), fault.diskFactor());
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

    private static FaultText.Details factors(double cpu, double disk) {
        return new FaultText.Details().add("cpu x", cpu, 1).add("disk x", disk, 1);
    }
}
