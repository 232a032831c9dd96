package dev.lockstep.explore.generate;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.fault.FaultIntensity;
import dev.lockstep.host.DiskFate;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.faults.ClockDrift;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Chooses which kinds of random faults a run has, and how many of each. Omitting a kind gives the others room: a server
 * that crashes constantly never reaches the states of one that is only isolated.
 */
final class FaultIntensityGenerator {

    private static final double HALF = 0.5;
    /** The fraction of runs that consist mainly of bursts. The others disable each kind of fault half the time. */
    private static final double QUIET = 0.25;
    /**
     * The limit on the duration of one slowed step. Overlapping slowdowns multiply, and healing does not speed up a
     * step in progress.
     */
    private static final double LONGEST_STEP_NANOS = 1.2e9;

    private static final double MAX_SLOWDOWN = 10_000;

    private final KeyedDraw draw;
    private final Deployment<?> deployment;
    private final TimeoutScale scale;
    private final double maxSlowdown;
    private final boolean honestClients;

    FaultIntensityGenerator(KeyedDraw draw, Deployment<?> deployment, FaultTiming times, boolean honestClients) {
        this.draw = draw;
        this.deployment = deployment;
        this.scale = times.scale();
        this.honestClients = honestClients;
        this.maxSlowdown = maxSlowdown(deployment, times);
    }

    /** Returns the largest slowdown factor that a node may have under all overlapping faults together. */
    static double maxSlowdown(Deployment<?> deployment, FaultTiming times) {
        double stepNanos = Math.max(
                times.syncNanos(), times.messageNanos() * deployment.cluster().replicas());
        return Math.max(2, Math.min(MAX_SLOWDOWN, Math.floor(LONGEST_STEP_NANOS / stepNanos)));
    }

    /**
     * Returns the intensity of random faults from {@code from} until {@code healAt}.
     *
     * @param drift the tolerated clock drift that other faults do not use up
     */
    FaultIntensity between(Duration from, Duration healAt, double drift) {
        int replicas = deployment.cluster().replicas();
        int clocks = count("clocks", 3);
        double slowFactor = Math.min(maxSlowdown, draw.oneOf("slow", List.of(5.0, 50.0, 500.0)));
        return new FaultIntensity(
                from,
                healAt,
                DurationDistribution.exponential(scale.sample(draw, "lasts", 0.05, 3)),
                count("crashes", 40),
                1 + (int) draw.below("down", replicas),
                draw.happens("outages", 0.25) ? 1 + (int) draw.below("how many outages", 3) : 0,
                disks(),
                count("pauses", 20),
                Math.min(count("slows", 10), (int) (StrictMath.log10(maxSlowdown) / StrictMath.log10(slowFactor))),
                slowFactor,
                clocks,
                scale.sample(draw, "step", 0.5, 5),
                ClockDrift.maxPartsPerMillion(drift, clocks),
                count("partitions", 40),
                count("degradations", 20),
                draw.oneOf("loss", List.of(0.1, 0.3, 1.0)),
                scale.sample(draw, "delay", 0.1, 3),
                draw.oneOf("aim", List.of(0.0, 0.5, 1.0)),
                new ByzantineFaultGenerator(draw, deployment).intermittent(honestClients));
    }

    /** Returns an intensity that generates no faults, and only heals those of other generators. */
    static FaultIntensity onlyHealing(Duration from, Duration healAt) {
        FaultIntensity defaults = FaultIntensity.defaults();
        return new FaultIntensity(
                from,
                healAt,
                defaults.lasts(),
                0,
                1,
                0,
                defaults.disks(),
                0,
                0,
                defaults.maxSlowFactor(),
                0,
                defaults.maxClockStep(),
                0,
                0,
                0,
                defaults.maxLoss(),
                defaults.maxDelay(),
                0,
                defaults.byzantine());
    }

    /**
     * Returns the number of faults of one kind. It is zero in quiet runs, which have only bursts, and in half of the
     * others. Otherwise it is skewed towards small values.
     */
    private int count(String kind, int max) {
        if (draw.happens("quiet", QUIET) || draw.happens(kind, HALF)) {
            return 0;
        }
        double unit = draw.unit("how many " + kind);
        return 1 + (int) (unit * unit * max);
    }

    private List<DiskFate> disks() {
        List<DiskFate> survivable = DiskStalls.SURVIVABLE_FATES;
        List<DiskFate> chosen = new ArrayList<>(survivable);
        chosen.removeIf(fate -> draw.happens("no " + fate, HALF));
        return chosen.isEmpty() ? survivable : chosen;
    }
}
