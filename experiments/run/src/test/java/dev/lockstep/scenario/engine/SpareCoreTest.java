package dev.lockstep.scenario.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SpareCoreTest {
    private static final double ROUND_SECONDS = 0.05;

    /** A machine whose clocks advance only when a test runs on it. */
    private static final class Machine implements SpareCore.Clocks {
        private final int cores;
        private final SpareCore spareCore = new SpareCore(this);
        private double wallSeconds;
        private double runSeconds;
        private double processSeconds;

        Machine(int cores) {
            this.cores = cores;
        }

        /**
         * Runs for a while, and returns the fraction of that time with a second thread.
         *
         * @param coresOfTwoThreads what the operating system gives the run if it has a second thread
         * @param otherCores what the rest of the process uses
         */
        double run(double seconds, double coresOfTwoThreads, double otherCores) {
            long rounds = Math.round(seconds / ROUND_SECONDS);
            int used = 0;
            for (int round = 0; round < rounds; round++) {
                boolean isUsed = spareCore.shouldUse();
                double runCores = isUsed ? coresOfTwoThreads : 1;
                used += isUsed ? 1 : 0;
                wallSeconds += ROUND_SECONDS;
                runSeconds += runCores * ROUND_SECONDS;
                processSeconds += (runCores + otherCores) * ROUND_SECONDS;
            }
            return (double) used / rounds;
        }

        @Override
        public double wallSeconds() {
            return wallSeconds;
        }

        @Override
        public double runSeconds() {
            return runSeconds;
        }

        @Override
        public double processSeconds() {
            return processSeconds;
        }

        @Override
        public int cores() {
            return cores;
        }
    }

    @Test
    void anIdleCoreIsUsedAfterTheFirstInterval() {
        assertThat(new Machine(2).run(30, 1.4, 0.1)).isBetween(0.99, 0.999);
    }

    @Test
    void aSingleCoreIsNeverShared() {
        assertThat(new Machine(1).run(30, 1.4, 0)).isZero();
    }

    @Test
    void theCompilerKeepsTheSecondCoreButNotTheThird() {
        assertThat(new Machine(2).run(30, 1.4, 0.9)).isZero();
        assertThat(new Machine(3).run(30, 1.4, 0.9)).isGreaterThan(0.99);
    }

    @Test
    void aBusyMachineIsRarelyTriedAndUsedSoonAfterItBecomesIdle() {
        Machine machine = new Machine(2);

        assertThat(machine.run(60, 1, 0)).isBetween(0.01, 0.06);
        machine.run(4, 1.4, 0);
        assertThat(machine.run(10, 1.4, 0)).isOne();
    }

    @Test
    void oneBadIntervalCostsOnlyAShortPause() {
        Machine machine = new Machine(2);
        machine.run(60, 1, 0);
        machine.run(4, 1.4, 0);

        machine.run(0.15, 0.2, 0);

        assertThat(machine.run(10, 1.4, 0)).isGreaterThan(0.95);
    }
}
