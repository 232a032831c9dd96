package dev.lockstep.peers;

/** How long the benchmark measures. */
enum Effort {
    FULL(8, 5, 700, 20, Integer.MAX_VALUE),

    /** Shows that the benchmark works. Its times consist mostly of JIT compilation. */
    QUICK(0, 1, 100, 3, 1_000);

    final int warmUpRounds;
    final int measuredRounds;

    /** The least CPU time of a round. The process's CPU clock may advance in steps of 10 ms. */
    final int roundMillis;

    /** The virtual time for which the busy cluster is under load. */
    final int busySeconds;

    /** A {@link WriteLoad} that lasts longer is left out. */
    final int maxTicks;

    Effort(int warmUpRounds, int measuredRounds, int roundMillis, int busySeconds, int maxTicks) {
        this.warmUpRounds = warmUpRounds;
        this.measuredRounds = measuredRounds;
        this.roundMillis = roundMillis;
        this.busySeconds = busySeconds;
        this.maxTicks = maxTicks;
    }
}
