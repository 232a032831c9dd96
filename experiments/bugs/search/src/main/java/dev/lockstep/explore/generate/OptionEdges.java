package dev.lockstep.explore.generate;

import com.google.common.math.LongMath;
import dev.lockstep.data.Comparators;
import dev.lockstep.explore.Pins;
import dev.lockstep.protocol.AtEdges;
import dev.lockstep.protocol.AtEdges.Guarantees;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Moves options to the edges of what validation accepts. An edge is found by bisection while the other options keep
 * their values, so a rule that relates two options yields the edge of their ratio. Code may also compare options that
 * validation does not relate, so some moves make one equal to another, or just greater or less.
 */
final class OptionEdges {

    /** The factor within which edges are searched. A greater one would make timers and tables too expensive. */
    private static final int REACH = 16;

    /** The factor by which an option moves if it has no edge within reach. */
    private static final int FAR = 4;

    /** At most one option in this many moves in a run. */
    private static final int OPTIONS_PER_MOVE = 2;

    /** The fraction of the moves that go to the value of another option. */
    private static final double TO_PEER = 0.25;

    private static final double HALF = 0.5;

    private final Deployment<?> start;
    private final Guarantees declared;
    private final Guarantees kept;
    private Record options;

    private OptionEdges(Deployment<?> start, Guarantees kept) {
        this.kept = kept;
        this.start = start;
        this.declared = declared(start);
        this.options = start.options();
    }

    /** Returns the options of a deployment with a few at or near an edge, at which these guarantees still hold. */
    static Record move(Deployment<?> deployment, Guarantees kept, Pins pins, KeyedDraw run) {
        OptionEdges edges = new OptionEdges(deployment, kept);
        List<NumericOption> movable = new ArrayList<>(NumericOption.of(deployment.options()));
        movable.removeIf(option -> edges.guarantees(option).compareTo(kept) < 0 || pins.fixes(option.name()));
        long moves = 1 + run.below("moves", 1 + movable.size() / OPTIONS_PER_MOVE);
        for (int i = 0; i < moves && !movable.isEmpty(); i++) {
            KeyedDraw draw = new KeyedDraw(run.bits("edges"), "explore", "edge", i);
            // a run without liveness checks spends half of its moves on options that no other run can move
            List<NumericOption> preferred = movable.stream()
                    .filter(other -> edges.guarantees(other) == kept)
                    .toList();
            NumericOption option = draw.oneOf("option", i % 2 == 0 && !preferred.isEmpty() ? preferred : movable);
            movable.remove(option);
            edges.move(option, draw);
        }
        return edges.options;
    }

    /** Returns the guarantees that a protocol declares for its options as a whole. */
    static Guarantees declared(Deployment<?> deployment) {
        AtEdges annotation = deployment.options().getClass().getAnnotation(AtEdges.class);
        return annotation == null ? Guarantees.SAFETY : annotation.value();
    }

    private Guarantees guarantees(NumericOption option) {
        // a client's timeout has to outlast the others, which validation does not require
        boolean mayTimeOut = option.isDuration() && start.clientsGiveUp();
        return Comparators.min(option.guarantees(declared), mayTimeOut ? Guarantees.SAFETY : Guarantees.ALL);
    }

    private void move(NumericOption option, KeyedDraw draw) {
        long from = option.stepsIn(options);
        List<Long> peers =
                declared == Guarantees.ALL && draw.happens("to peer", TO_PEER) ? peers(option, from) : List.of();
        long to = peers.isEmpty() ? nearEdge(option, from, draw) : near(option, draw.oneOf("peer", peers), draw);
        if (to != from && accepts(option, to)) {
            options = option.with(options, to);
        }
    }

    /** Returns the values within reach of an option's own with which the protocol may compare it. */
    private List<Long> peers(NumericOption option, long from) {
        LongStream sizes = option.isInteger()
                ? LongStream.of(start.cluster().replicas(), start.cluster().clients())
                : LongStream.empty();
        LongStream others = NumericOption.of(options).stream()
                .filter(option::isComparableTo)
                .mapToLong(other -> other.stepsIn(options));
        // a positive duration may enable a timeout that the liveness bounds do not allow for
        boolean mayEnable = option.isDuration() && from == 0 && kept == Guarantees.SAFETY;
        long least = Math.max(1, option.isDuration() ? from / REACH : 1);
        long most = mayEnable
                ? Long.MAX_VALUE
                : Math.max(option.isInteger() ? REACH : 0, LongMath.saturatedMultiply(from, REACH));
        return LongStream.concat(sizes, others)
                .filter(value -> value >= least && value <= most)
                .boxed()
                .toList();
    }

    private static long near(NumericOption option, long peer, KeyedDraw draw) {
        long distance = option.isDuration() ? peer / 2 : 1;
        return Math.max(1, peer + distance * draw.oneOf("side", List.of(-1, 0, 0, 1, 1)));
    }

    private long nearEdge(NumericOption option, long from, KeyedDraw draw) {
        long edge = draw.happens("down", HALF) ? lowest(option, from, draw) : highest(option, from);
        long inward = Long.signum(from - edge);
        // values between the usual one and the edge are rarely multiples or powers of two
        long between = edge + inward * draw.below("between", Math.abs(from - edge));
        return draw.oneOf("place", List.of(edge, edge, edge, option.isInteger() ? edge + inward : edge, between));
    }

    private long lowest(NumericOption option, long from, KeyedDraw draw) {
        if (from <= 0) {
            return from;
        }
        // zero often disables a feature, whose least positive value is another edge
        boolean isChecked = !accepts(option, -1);
        if (isChecked && draw.happens("zero", HALF) && accepts(option, 0)) {
            return 0;
        }
        long limit = Math.max(1, option.isDuration() ? from / REACH : 1);
        if (!accepts(option, limit)) {
            return lastAccepted(option, from, limit);
        }
        return isChecked && !option.isDuration() ? limit : unbounded(from, Math.max(1, from / FAR));
    }

    private long highest(NumericOption option, long from) {
        // a count may be compared with the number of replicas
        long least = option.isInteger() ? Math.min(start.cluster().replicas() + 1, REACH) : 0;
        long limit = Math.max(least, LongMath.saturatedMultiply(from, REACH));
        return accepts(option, limit)
                ? unbounded(from, Math.max(least, LongMath.saturatedMultiply(from, FAR)))
                : lastAccepted(option, from, limit);
    }

    /** Where validation sets no limit, a value may be unsafe unless the protocol declares otherwise. */
    private long unbounded(long from, long far) {
        return declared == Guarantees.ALL ? far : from;
    }

    private long lastAccepted(NumericOption option, long from, long limit) {
        long accepted = from;
        long rejected = limit;
        while (Math.abs(rejected - accepted) > 1) {
            long middle = LongMath.mean(accepted, rejected);
            if (accepts(option, middle)) {
                accepted = middle;
            } else {
                rejected = middle;
            }
        }
        return accepted;
    }

    /** Returns whether a value is valid, and leaves the protocol's quorum and its claim of linearizability unchanged. */
    private boolean accepts(NumericOption option, long steps) {
        try {
            Deployment<?> moved = start.with(option.with(options, steps), start.cluster());
            return moved.quorum() == start.quorum() && moved.isLinearizable() == start.isLinearizable();
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }
}
