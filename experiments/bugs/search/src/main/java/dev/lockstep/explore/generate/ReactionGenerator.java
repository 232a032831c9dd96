package dev.lockstep.explore.generate;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DiskFate;
import dev.lockstep.protocol.KeyedDraw;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Generates a short sequence of faults in reaction to one step of a replica. The first begins at once; each of the others begins
 * just after its predecessor begins or ends, or about one failover later. Their targets are the replica, the peer of its message, or
 * any other.
 */
public final class ReactionGenerator {

    private static final double HALF = 0.5;
    private static final int MAX_FAULTS = 4;

    /** The kinds of fault, each repeated in proportion to its weight. */
    private static final List<Kind> KINDS = List.of(
            Kind.CRASH,
            Kind.CRASH,
            Kind.CRASH,
            Kind.CRASH,
            Kind.OUTAGE,
            Kind.PAUSE,
            Kind.CUT,
            Kind.CUT,
            Kind.CUT,
            Kind.SPLIT,
            Kind.SPLIT,
            Kind.LINK,
            Kind.DELAY,
            Kind.DELAY,
            Kind.MESSAGES,
            Kind.MESSAGES,
            Kind.MESSAGES,
            Kind.DISK,
            Kind.DISK);

    private enum Kind {
        CRASH,
        OUTAGE,
        PAUSE,
        CUT,
        SPLIT,
        LINK,
        DELAY,
        MESSAGES,
        DISK
    }

    private final FaultPhase phase;
    private final FaultTiming times;
    private final List<String> messageTypes;
    private final NodeTarget self;
    private final @Nullable NodeTarget peer;
    private final StallSource stalls;

    /** Returns a disk stall, or empty if none is allowed at that time. */
    @FunctionalInterface
    public interface StallSource {
        Optional<NodeFault.Slow> stall(NodeTarget node, Duration at, Duration lasts, Duration write);
    }

    /**
     * Creates a generator of reactions to one step.
     *
     * @param peer the other end of the step's message, which may be a client; null if there is none
     */
    public ReactionGenerator(
            FaultPhase phase,
            List<String> messageTypes,
            NodeTarget self,
            @Nullable NodeTarget peer,
            StallSource stalls) {
        this.phase = phase;
        this.times = phase.times();
        this.messageTypes = messageTypes;
        this.self = self;
        this.peer = peer;
        this.stalls = stalls;
    }

    public List<Fault> from(KeyedDraw sequence, Duration begin) {
        List<Fault> faults = new ArrayList<>();
        Duration at = begin;
        for (int i = 0; i < MAX_FAULTS && (i == 0 || sequence.happens("more " + i, HALF)); i++) {
            KeyedDraw draw = new KeyedDraw(sequence.bits("each"), "explore", "reaction", i);
            NodeTarget target = draw.happens("self", i == 0 ? 0.75 : HALF) ? self : phase.anyReplica(draw, "target");
            Duration lasts = draw.happens("brief", 0.3) ? times.brief(draw, "lasts") : timeouts(draw, "lasts");
            List<Fault> next = faults(draw, target, at, lasts);
            faults.addAll(next);
            Duration window = next.stream()
                    .map(Fault::window)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(Duration.ZERO);
            at = switch ((int) draw.below("when", 3)) {
                case 0 -> at.plus(times.brief(draw, "next"));
                case 1 -> at.plus(timeouts(draw, "next"));
                default -> at.plus(window).plus(times.brief(draw, "next"));
            };
        }
        return faults;
    }

    private List<Fault> faults(KeyedDraw draw, NodeTarget target, Duration at, Duration lasts) {
        boolean isOutgoing = draw.happens("outgoing", HALF);
        List<NodeTarget> other =
                List.of(peer != null && draw.happens("peer", 0.7) ? peer : draw.oneOf("other", phase.replicas()));
        List<NodeTarget> others = draw.happens("one link", 0.3) ? other : List.of();
        List<NodeTarget> from = isOutgoing ? List.of(target) : others;
        List<NodeTarget> to = isOutgoing ? others : List.of(target);
        Duration down = draw.happens("restarts soon", 0.6) ? times.brief(draw, "down") : lasts;
        return switch (draw.oneOf("kind", KINDS)) {
            case CRASH -> List.of(crash(draw, target, at, down));
            case OUTAGE ->
                phase.replicas().stream()
                        .map(replica -> crash(draw, replica, at, down))
                        .toList();
            case PAUSE -> List.of(new NodeFault.Pause(target, at, lasts));
            case CUT ->
                new IsolationGenerator(phase.cluster(), times.scale())
                        .cut(draw, 0, at, lasts, target).stream()
                                .filter(fault -> fault.at().equals(at))
                                .toList();
            case SPLIT -> split(draw, target, other.get(0), at, lasts);
            case LINK ->
                List.of(new LinkFault.OneWay(
                        at, lasts, isOutgoing ? List.of(target) : other, isOutgoing ? other : List.of(target)));
            case DELAY -> List.of(delay(draw, from, to, at));
            case MESSAGES ->
                messageTypes.isEmpty()
                        ? List.of()
                        : List.of(ofOneType(draw, phase, draw.oneOf("type", messageTypes), from, to, at, lasts));
            case DISK -> stall(draw, target, at, lasts);
        };
    }

    /** All nodes of one reaction either crash or are killed, so that a whole cluster can lose power. */
    private Fault crash(KeyedDraw draw, NodeTarget node, Duration at, Duration down) {
        return phase.catalog().crashOrKill(draw, "all", node, at, down, disk(draw, node));
    }

    private static DiskFate disk(KeyedDraw draw, NodeTarget node) {
        return draw.oneOf("disk " + node, DiskStalls.SURVIVABLE_FATES);
    }

    /**
     * Partitions two nodes and some clients from the rest, so that an operation that one node has just started reaches
     * only the other.
     */
    private List<Fault> split(KeyedDraw draw, NodeTarget one, NodeTarget other, Duration at, Duration lasts) {
        List<NodeTarget> side = new ArrayList<>(new LinkedHashSet<>(List.of(one, other)));
        List<NodeTarget> rest = new ArrayList<>(phase.replicas());
        phase.clients().forEach(client -> (draw.happens("client " + client, HALF) ? side : rest).add(client));
        rest.removeAll(side);
        return rest.isEmpty()
                ? List.of()
                : List.of(new LinkFault.Partition(
                        at, lasts, List.of(side.stream().distinct().toList(), rest)));
    }

    /**
     * Delays or duplicates the messages of a short period, so that they arrive after the cluster's state has changed.
     */
    private Fault delay(KeyedDraw draw, List<NodeTarget> from, List<NodeTarget> to, Duration at) {
        Duration delay = times.scale().sample(draw, "delay", 0.3, 4);
        boolean duplicates = phase.hasDatagrams() && draw.happens("duplicates", 0.3);
        return new LinkFault.Degrade(
                at,
                times.brief(draw, "delay for"),
                from,
                to,
                duplicates ? DurationDistribution.uniform(Duration.ZERO, delay) : DurationDistribution.constant(delay),
                0,
                duplicates ? 1 : 0,
                0,
                0);
    }

    /** Stalls a disk so that writes pile up, and may then lose them in a crash. */
    private List<Fault> stall(KeyedDraw draw, NodeTarget node, Duration at, Duration lasts) {
        List<Fault> faults = new ArrayList<>();
        stalls.stall(node, at, lasts, times.stalledWrite(draw, "write")).ifPresent(faults::add);
        if (draw.happens("then crash", HALF)) {
            Duration crashAt = at.plus(times.brief(draw, "crash"));
            faults.add(FaultCatalog.crash(node, crashAt, times.brief(draw, "down"), disk(draw, node)));
        }
        return faults;
    }

    /** Returns a fault that drops or delays the messages of one type. */
    static Fault ofOneType(
            KeyedDraw draw,
            FaultPhase phase,
            String type,
            List<NodeTarget> from,
            List<NodeTarget> to,
            Duration at,
            Duration lasts) {
        double fraction = draw.oneOf("share", List.of(HALF, 1.0, 1.0));
        if (phase.hasDatagrams() && draw.happens("drop", HALF)) {
            return new LinkFault.DropMessages(type, at, lasts, from, to, fraction);
        }
        Duration delay = phase.times().scale().sample(draw, "delay", 0.1, 4);
        return new LinkFault.DelayMessages(
                type,
                at,
                lasts,
                from,
                to,
                draw.happens("reorders", HALF)
                        ? DurationDistribution.uniform(Duration.ZERO, delay)
                        : DurationDistribution.constant(delay),
                fraction);
    }

    private Duration timeouts(KeyedDraw draw, String purpose) {
        return times.scale().sample(draw, purpose, 1, 4);
    }
}
