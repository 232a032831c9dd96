package dev.lockstep.scenario.progress;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.ProgressListener;
import java.util.concurrent.atomic.DoubleAccumulator;
import java.util.concurrent.atomic.DoubleAdder;

/**
 * Tracks the finished fraction of runs that differ in cost and execute in parallel. A run counts as far as it has come, so
 * there is a fraction before the first one ends. Amounts are in any one unit, such as that of {@link RunCost}. Thread-safe.
 */
@Internal
public final class WorkMeter {
    /** The pace of a run says nothing about one that is this many times larger, because fixed costs dominate small runs. */
    private static final double MAX_EXTRAPOLATION = 100;

    private final DoubleAccumulator largestPlanned = new DoubleAccumulator(Math::max, 0);
    private final DoubleAccumulator largestBegun = new DoubleAccumulator(Math::max, 0);
    private final DoubleAdder planned = new DoubleAdder();
    private final DoubleAdder done = new DoubleAdder();

    /** Adds to the total, or with a negative amount corrects it. */
    public void plan(double work) {
        planned.add(work);
    }

    /** Adds equal runs, which may be much larger than those that come first. */
    public void plan(double workPerRun, double runs) {
        largestPlanned.accumulate(workPerRun);
        plan(workPerRun * runs);
    }

    /** Removes planned work that takes no time, such as a stored run. */
    public void skip(double work) {
        largestBegun.accumulate(work);
        planned.add(-work);
    }

    /** Begins a part of the planned work. */
    public Part begin(double work) {
        largestBegun.accumulate(work);
        return new Part(work);
    }

    boolean isPlanned() {
        return planned.sum() > 0;
    }

    /** Returns the planned work. */
    public double total() {
        return planned.sum();
    }

    /** Returns the finished work, or 0 while only runs that are too small to extrapolate from have begun. */
    public double done() {
        return largestPlanned.get() > MAX_EXTRAPOLATION * largestBegun.get() ? 0 : done.sum();
    }

    /** A run, or several that one thread executes in turn. */
    public final class Part {
        private final double work;
        private double counted;

        private Part(double work) {
            this.work = work;
        }

        /** Returns the listener of a run that is the whole part. */
        public ProgressListener listener() {
            return ProgressListener.atEveryPosition(
                    (nowNanos, endNanos, events) -> reach(work * nowNanos / Math.max(1, endNanos)));
        }

        /** Reports further work. More than was planned does not count. */
        public void advance(double more) {
            reach(counted + more);
        }

        private void reach(double soFar) {
            double more = Math.min(work, soFar) - counted;
            if (more > 0) {
                counted += more;
                done.add(more);
            }
        }

        public void finish() {
            reach(work);
        }
    }
}
