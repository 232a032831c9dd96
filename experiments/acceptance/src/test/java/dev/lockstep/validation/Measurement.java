package dev.lockstep.validation;

import java.io.IOException;
import java.util.Locale;

/** What the harness can measure, with the default cluster size, load, number of real samples and number of simulations. */
enum Measurement {
    ETCD_WRITE(3, 40, 1_000, 5),
    ETCD_READ(3, 100, 2_000, 5),
    ETCD_FAILOVER(3, 40, 20, 200),
    ETCD_ELECTION(3, 1, 48, 1_000),
    SERF_EVENT(8, 1, 100, 40),
    SERF_FAILURE(8, 1, 20, 400);

    final int members;
    final int rate;
    final int samples;
    final int runs;

    Measurement(int members, int rate, int samples, int runs) {
        this.members = members;
        this.rate = rate;
        this.samples = samples;
        this.runs = runs;
    }

    /** A kill uses up its cluster, and the spread of events depends on the phases of one cluster's timers. */
    int samplesPerCluster() {
        return switch (this) {
            case ETCD_WRITE, ETCD_READ -> Integer.MAX_VALUE;
            case SERF_EVENT -> 20;
            case ETCD_FAILOVER, ETCD_ELECTION, SERF_FAILURE -> 1;
        };
    }

    /** Starts a real cluster and takes {@code count} samples, at most {@link #samplesPerCluster}. */
    Samples measure(Setup setup, int count) throws IOException, InterruptedException {
        try (Sandbox sandbox = new Sandbox()) {
            return switch (this) {
                case ETCD_WRITE -> new RealEtcd(sandbox, setup).writeThroughLeader(count);
                case ETCD_READ -> new RealEtcd(sandbox, setup).readThroughFollower(count);
                case ETCD_FAILOVER -> new RealEtcd(sandbox, setup).killLeaderUnderLoad();
                case ETCD_ELECTION -> new RealEtcd(sandbox, setup).killLeader();
                case SERF_EVENT -> new RealSerf(sandbox, setup).sendEvents(count);
                case SERF_FAILURE -> new RealSerf(sandbox, setup).killAgent();
            };
        }
    }

    /** The parts of a setup that this measurement depends on. */
    String describe(Setup setup) {
        String cluster = this + ": " + setup.members() + " members, RTT " + setup.rttMillis() + " ms, ";
        if (this == SERF_EVENT || this == SERF_FAILURE) {
            return cluster + "profile " + setup.profile();
        }
        return cluster + "heartbeat " + setup.heartbeatMillis() + " ms, election timeout "
                + setup.electionTimeoutMillis() + " ms" + (setup.preVote() ? ", pre-vote" : "")
                + (this == ETCD_ELECTION ? "" : ", " + setup.rate() + " op/s");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
