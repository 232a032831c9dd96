package dev.lockstep.control;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the machines on which one kind of work takes much longer than on the median machine. The samples of a machine are
 * pooled into rounds of one or more windows, and a machine without samples keeps its state.
 */
final class SlowMachines {

    private static final double SLOW_FACTOR = 3;

    /** The consecutive rounds that make a machine slow, so that one outlier moves no leader. */
    private static final int SLOW_ROUNDS = 2;

    /** The rounds for which a machine must be fast again, so that intermittent slowness moves its leaders only once. */
    private static final int RECOVERY_ROUNDS = 3;

    private final int samplesPerRound;
    private final List<Machine> machines;

    SlowMachines(int machines, int samplesPerRound) {
        this.samplesPerRound = samplesPerRound;
        this.machines = Stream.generate(Machine::new).limit(machines).toList();
    }

    /** Adds the mean of a machine's samples in one window. */
    void add(int machine, Optional<Duration> mean, long samples) {
        mean.ifPresent(time -> machines.get(machine).add(time.toNanos(), Math.max(1, samples)));
    }

    /** Judges the complete rounds. Work that is stalled for half a window completes its round, because no more may follow. */
    void endWindow(Duration length) {
        double[] estimates = machines.stream()
                .filter(Machine::isMeasured)
                .mapToDouble(Machine::estimateNanos)
                .sorted()
                .toArray();
        for (Machine machine : machines) {
            if (machine.samples >= samplesPerRound
                    || (machine.samples > 0 && 2 * machine.meanNanos() >= length.toNanos())) {
                machine.endRound(SLOW_FACTOR * estimates[(estimates.length - 1) / 2]);
            }
        }
    }

    boolean contains(int machine) {
        return machines.get(machine).fastRoundsNeeded > 0;
    }

    private static final class Machine {
        private double nanos;
        private long samples;
        private double lastMeanNanos = -1;
        private int slowRounds;
        private int fastRoundsNeeded;

        void add(long meanNanos, long count) {
            nanos += (double) meanNanos * count;
            samples += count;
        }

        boolean isMeasured() {
            return samples > 0 || lastMeanNanos >= 0;
        }

        double meanNanos() {
            return samples == 0 ? 0 : nanos / samples;
        }

        /** The larger of two rounds, so that neither a lucky nor an outdated one makes the other machines look slow. */
        double estimateNanos() {
            return Math.max(meanNanos(), lastMeanNanos);
        }

        void endRound(double limitNanos) {
            lastMeanNanos = meanNanos();
            nanos = 0;
            samples = 0;
            slowRounds = lastMeanNanos > 0 && lastMeanNanos >= limitNanos ? slowRounds + 1 : 0;
            if (slowRounds == 0) {
                fastRoundsNeeded = Math.max(0, fastRoundsNeeded - 1);
            } else if (slowRounds >= SLOW_ROUNDS || fastRoundsNeeded > 0) {
                fastRoundsNeeded = RECOVERY_ROUNDS;
            }
        }
    }
}
