package dev.lockstep.measure.cluster;

import dev.lockstep.groups.GroupIds;
import dev.lockstep.measure.ClusterOverTime;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** The leaders on each shared machine, and the operations that they serve. */
@Internal
public final class MachineLeaders {

    private static final int NONE = -1;

    private final Cluster cluster;
    private final long measuredFromNanos;
    private final int[] leaders;
    private final long[] served;
    private final long[] servedAfterWarmUp;

    /** The machine of each group's latest leader, which may have stepped down before its reply reaches the client. */
    private final int[] latestMachine;

    private final MachineSeries leadersOverTime;
    private final MachineSeries servedOverTime;

    MachineLeaders(GroupIds ids, Duration duration, Duration measureFrom) {
        this.cluster = ids.all();
        this.measuredFromNanos = measureFrom.toNanos();
        this.leaders = new int[cluster.machines()];
        this.served = new long[cluster.machines()];
        this.servedAfterWarmUp = new long[cluster.machines()];
        this.latestMachine = new int[ids.groups()];
        Arrays.fill(latestMachine, NONE);
        this.leadersOverTime = MachineSeries.ofGauge(leaders.length, duration, machine -> leaders[machine]);
        this.servedOverTime = MachineSeries.ofCounter(served.length, duration, machine -> (double) served[machine]);
    }

    void advanceTo(long timeNanos) {
        leadersOverTime.catchUp(timeNanos);
        servedOverTime.catchUp(timeNanos);
    }

    /** Records a change of a group's leader. A negative id means no leader. */
    void leaderChanged(int group, int from, int to) {
        if (from >= 0) {
            leaders[cluster.machineOf(from)]--;
        }
        if (to >= 0) {
            latestMachine[group] = cluster.machineOf(to);
            leaders[latestMachine[group]]++;
        }
    }

    void succeeded(int group, long timeNanos) {
        int machine = latestMachine[group];
        if (machine != NONE) {
            served[machine]++;
            servedAfterWarmUp[machine] += timeNanos >= measuredFromNanos ? 1 : 0;
        }
    }

    /** Returns the current number of leaders on a machine. */
    public int leadersOn(int machine) {
        return leaders[machine];
    }

    /** Returns each machine's fraction of the operations that succeeded after the warm-up; all 0 if none did. */
    public double[] loadFractions() {
        double total = (double) Math.max(1, Arrays.stream(servedAfterWarmUp).sum());
        return Arrays.stream(servedAfterWarmUp).mapToDouble(own -> own / total).toArray();
    }

    /** Returns {@link ClusterOverTime#leaders}. */
    public List<List<Double>> leadersOverTime(long endNanos) {
        return leadersOverTime.rows(endNanos, Double.MAX_VALUE);
    }

    /** Returns {@link ClusterOverTime#operationsPerSecond}. */
    public List<List<Double>> loadOverTime(long endNanos) {
        return servedOverTime.rows(endNanos, Double.MAX_VALUE);
    }
}
