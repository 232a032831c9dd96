package dev.lockstep.explore.guided;

import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;

/**
 * Divides the budget among the families of runs by stride scheduling. Half of it is divided by fixed priorities, because coverage is only a proxy
 * for bugs, and half by each family's recent yield: the new features that it has reached per simulated event. Cost is measured in
 * events instead of time, so that the schedule is deterministic.
 */
final class FamilyScheduler {

    /** The fixed cost of a run, in events. */
    static final double SETUP_EVENTS = 2_000;

    /** The families first take turns for this many runs each, which measures their cost and yield. */
    private static final int TRIAL_RUNS = 4;

    /** After this many events, the trials end in favour of rounds. An expensive system reaches them within a few runs. */
    private static final long TRIAL_EVENTS = 50_000;

    /** The factor by which a family's history fades with each of its runs. */
    private static final double DECAY = 0.99;

    private final Map<RunFamily, Account> accounts = new EnumMap<>(RunFamily.class);

    /** The pass of the family that ran last. */
    private double now;

    private long totalEvents;

    private static final class Account {
        private int planned;

        /** The cost of the runs planned so far, divided by the family's weight at the time. */
        private double pass;

        private double runs = 1;
        private double cost = SETUP_EVENTS;
        private double discoveries;

        double discoveryRate() {
            return discoveries / cost;
        }
    }

    /**
     * Chooses the family of the next run.
     *
     * @param priorities the families that have a run to offer, each with a factor for its part of the budget
     */
    RunFamily next(Map<RunFamily, Double> priorities) {
        int trials = isWarm() && priorities.containsKey(RunFamily.ROUNDS) ? 0 : TRIAL_RUNS;
        RunFamily family = Collections.min(
                priorities.keySet(),
                Comparator.comparingInt((RunFamily one) -> Math.min(trials, account(one).planned))
                        .thenComparingDouble(one -> account(one).pass));
        Account account = account(family);
        if (++account.planned > trials) {
            double meanRate = priorities.keySet().stream()
                    .mapToDouble(one -> account(one).discoveryRate())
                    .average()
                    .orElseThrow();
            double weight = priorities.getOrDefault(family, 1.0)
                    * (1 + (meanRate == 0 ? 1 : account.discoveryRate() / meanRate));
            // a family gets no credit for the time in which it had nothing to offer
            now = Math.max(now, account.pass);
            account.pass = now + account.cost / account.runs / weight;
        }
        return family;
    }

    /** Records the cost of a finished run, and the number of features that it was the first to reach. */
    void record(RunFamily family, long events, int discoveries) {
        Account account = account(family);
        totalEvents += events;
        account.runs = DECAY * account.runs + 1;
        account.cost = DECAY * account.cost + SETUP_EVENTS + events;
        // the logarithm keeps the first runs, in which everything is new, from dominating
        account.discoveries = DECAY * account.discoveries + StrictMath.log1p(discoveries);
    }

    /** Returns whether the runs so far have cost enough for the budget to matter. */
    boolean isWarm() {
        return totalEvents > TRIAL_EVENTS;
    }

    private Account account(RunFamily family) {
        return accounts.computeIfAbsent(family, unseen -> new Account());
    }
}
