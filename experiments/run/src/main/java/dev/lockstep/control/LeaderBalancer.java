package dev.lockstep.control;

import dev.lockstep.control.ControllerConfig.LeaderBalancing;
import dev.lockstep.data.NumberFormats;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Equalizes the weight of the leaders on each machine. A group weighs 1, or its smoothed number of operations.
 * Moving the leaders off {@link DrainedMachines} comes first.
 *
 * <p>It does not oscillate, because a leader moves only if the gap between the two machines exceeds its weight by more
 * than the sampling noise. Each such move lowers the sum of the squared machine weights, so no sequence of moves can
 * return to an earlier state while the weights stay the same.
 */
final class LeaderBalancer implements Controller {

    /** The weight of the latest window in the moving average of a group's operations. */
    private static final double SMOOTHING = 0.5;

    /** The standard deviations by which a gap must exceed a group's weight. Many gaps are tested in every window. */
    private static final double SIGNIFICANCE = 4;

    private final LeaderBalancing config;
    private double[] weights = {};
    private @Nullable TransferLimits limits;
    private @Nullable DrainedMachines drained;

    /** The variance of a moving average for Poisson arrivals, relative to its mean; 0 until there is load. */
    private double relativeVariance;

    LeaderBalancer(LeaderBalancing config) {
        this.config = config;
    }

    @Override
    public void control(Window window, Controls controls) {
        if (limits == null || drained == null) {
            drained = new DrainedMachines(config, window);
            limits = new TransferLimits(window);
            weights = new double[window.groups()];
        }
        limits.update(window);
        drained.update(window);
        if (!isByLoad()) {
            Arrays.fill(weights, 1);
        } else if (window.invoked() > 0) {
            averageLoad(window);
        }
        Plan plan = new Plan(window, limits, drained);
        plan.drain();
        if (!plan.targets.isEmpty()) {
            plan.targets.forEach(controls::transferLeadership);
            controls.note(drained.describe());
            return;
        }
        DoubleSummaryStatistics before = plan.spread();
        if (before.getMax() <= plan.upper && before.getMin() >= plan.lower) {
            return;
        }
        plan.moveTowardsMean();
        plan.relieveOutliers();
        if (!plan.targets.isEmpty()) {
            plan.targets.forEach(controls::transferLeadership);
            controls.note(describe(before));
        }
    }

    private void averageLoad(Window window) {
        double latest = relativeVariance == 0 ? 1 : SMOOTHING;
        for (int group = 0; group < weights.length; group++) {
            weights[group] = latest * window.invokedIn(group) + (1 - latest) * weights[group];
        }
        relativeVariance = latest * latest + (1 - latest) * (1 - latest) * relativeVariance;
    }

    private boolean isByLoad() {
        return config.by() == LeaderBalancing.By.LOAD;
    }

    private String describe(DoubleSummaryStatistics spread) {
        double unit = isByLoad() ? config.every().toNanos() / 1e9 : 1;
        return NumberFormats.integer(Math.round(spread.getMin() / unit)) + " to "
                + NumberFormats.integer(Math.round(spread.getMax() / unit)) + (isByLoad() ? " op/s" : " leaders")
                + " per machine";
    }

    /** The transfers of one window, and the machine weights that they would produce. */
    private final class Plan {

        private final Window window;
        private final TransferLimits limits;
        private final DrainedMachines drained;
        private final BitSet leading = new BitSet();
        private final double[] load;
        private final List<Integer> targets = new ArrayList<>();

        /** The groups that can still move, heaviest first. */
        private final List<Integer> movable = new ArrayList<>();

        private final double mean;
        private final double upper;
        private final double lower;

        Plan(Window window, TransferLimits limits, DrainedMachines drained) {
            this.window = window;
            this.limits = limits;
            this.drained = drained;
            load = new double[window.machines()];
            for (int group = 0; group < weights.length; group++) {
                window.leaderOf(group).ifPresent(leader -> leading.set(window.machineOf(leader)));
                if (window.leaderOf(group).isPresent() && weights[group] > 0) {
                    load[leaderMachine(group)] += weights[group];
                    movable.add(group);
                }
            }
            movable.sort(Comparator.comparingDouble(group -> -weights[group]));
            mean = spread().getAverage();
            upper = mean * (1 + config.tolerance());
            lower = mean * (1 - config.tolerance());
        }

        /** Summarizes the machines that have or accept leaders. The others would only distort the mean. */
        DoubleSummaryStatistics spread() {
            return IntStream.range(0, load.length)
                    .filter(machine -> !drained.contains(machine))
                    .filter(machine -> load[machine] > 0 || limits.acceptsLeaders(machine))
                    .mapToDouble(machine -> load[machine])
                    .summaryStatistics();
        }

        /** Moves each leader of a drained machine, including those of idle groups. */
        void drain() {
            for (int group = 0; group < weights.length && targets.size() < config.maxTransfers(); group++) {
                if (window.leaderOf(group).isPresent() && drained.contains(leaderMachine(group))) {
                    int target = lightestReplica(group, leaderMachine(group));
                    if (target >= 0) {
                        transfer(group, target);
                    }
                }
            }
        }

        private void transfer(int group, int target) {
            load[leaderMachine(group)] -= weights[group];
            load[window.machineOf(target)] += weights[group];
            targets.add(target);
            limits.requested(group, target, window.machineOf(target));
        }

        /** Makes the moves that bring both machines closer to the mean, which no later move has to undo. */
        void moveTowardsMean() {
            move((from, to, weight) -> load[from] - weight / 2 >= mean && load[to] + weight / 2 <= mean);
        }

        /** Makes any other improving move that involves a machine outside the tolerance. */
        void relieveOutliers() {
            // an exhausted limit is no reason to prefer a worse move to waiting for the next window
            if (targets.isEmpty()) {
                move((from, to, weight) -> load[from] > upper || load[to] < lower);
            }
        }

        private void move(MoveFilter filter) {
            for (int group : movable) {
                int from = leaderMachine(group);
                int target = lightestReplica(group, from);
                if (target < 0 || targets.size() == config.maxTransfers()) {
                    continue;
                }
                int to = window.machineOf(target);
                double weight = weights[group];
                if (load[from] - load[to] > weight + margin(from, to) && filter.accepts(from, to, weight)) {
                    transfer(group, target);
                }
            }
        }

        private double margin(int from, int to) {
            return SIGNIFICANCE * Math.sqrt(relativeVariance * Math.max(0, load[from] + load[to]));
        }

        private int leaderMachine(int group) {
            return window.machineOf(window.leaderOf(group).orElseThrow());
        }

        /** Returns the eligible follower on the least loaded machine, or -1. */
        private int lightestReplica(int group, int leaderMachine) {
            int lightest = -1;
            for (int replica : window.replicasOf(group)) {
                int machine = window.machineOf(replica);
                if (machine != leaderMachine
                        && window.isUp(replica)
                        && window.mayLead(replica)
                        && !drained.contains(machine)
                        && (drained.contains(leaderMachine)
                                ? limits.allowsUrgently(replica, machine, leading.get(machine))
                                : limits.allows(group, replica, machine))
                        && (lightest < 0 || load[machine] < load[window.machineOf(lightest)])) {
                    lightest = replica;
                }
            }
            return lightest;
        }
    }

    private interface MoveFilter {

        boolean accepts(int fromMachine, int toMachine, double weight);
    }
}
