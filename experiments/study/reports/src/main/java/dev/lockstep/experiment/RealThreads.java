package dev.lockstep.experiment;

import dev.lockstep.data.DurationText;
import dev.lockstep.realtime.Disks;
import dev.lockstep.realtime.Threads;
import dev.lockstep.realtime.Transport;
import dev.lockstep.runner.RealSettings;
import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.RealProcedure;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How an {@link Experiment} runs on real threads: {@code RealThreads.defaults().withTcp().withFiles(directory)}. Instances are
 * immutable.
 */
public final class RealThreads {

    private final Threads threads;
    private final boolean executesCryptography;
    private final boolean hasPayloads;
    private final boolean hasTcp;
    private final @Nullable Path directory;
    private final @Nullable Duration warmUp;

    private RealThreads(
            Threads threads,
            boolean executesCryptography,
            boolean hasTcp,
            @Nullable Path directory,
            @Nullable Duration warmUp,
            boolean hasPayloads) {
        this.hasPayloads = hasPayloads;
        this.threads = threads;
        this.executesCryptography = executesCryptography;
        this.hasTcp = hasTcp;
        this.directory = directory;
        this.warmUp = warmUp;
    }

    /** Returns the defaults of {@code lockstep real}: a thread per replica, messages and storage in memory, and a warm-up run. */
    public static RealThreads defaults() {
        return new RealThreads(Threads.perReplica(), true, false, null, null, true);
    }

    /** Assigns replicas to threads in another way, such as {@code Threads.pool(4)}. */
    public RealThreads withThreads(Threads assignment) {
        return new RealThreads(assignment, executesCryptography, hasTcp, directory, warmUp, hasPayloads);
    }

    /** Gives values no bytes, for data that does not fit the heap. */
    public RealThreads withoutPayloads() {
        return new RealThreads(threads, executesCryptography, hasTcp, directory, warmUp, false);
    }

    /** Executes the digests, MACs and signatures that nodes charge, which is the default. */
    public RealThreads withCryptography() {
        return new RealThreads(threads, true, hasTcp, directory, warmUp, hasPayloads);
    }

    /** Omits the digests, MACs and signatures that nodes charge, on real threads and in the simulation. */
    public RealThreads withoutCryptography() {
        return new RealThreads(threads, false, hasTcp, directory, warmUp, hasPayloads);
    }

    /**
     * Serializes messages and sends them over loopback sockets.
     *
     * @throws IllegalArgumentException if {@code dev.lockstep:real} is not on the class path
     */
    public RealThreads withTcp() {
        RealArtifact.requireTcp();
        return new RealThreads(threads, executesCryptography, true, directory, warmUp, hasPayloads);
    }

    /**
     * Writes and syncs real files. Each run has a new directory within {@code parent}, which is deleted after it.
     *
     * @throws IllegalArgumentException if {@code dev.lockstep:real} is not on the class path
     */
    public RealThreads withFiles(Path parent) {
        RealArtifact.requireFiles();
        return new RealThreads(threads, executesCryptography, hasTcp, parent, warmUp, hasPayloads);
    }

    /** Excludes this initial period of each run from the metrics, instead of doing a warm-up run. */
    public RealThreads withWarmUp(Duration unmeasured) {
        if (unmeasured.isNegative()) {
            throw new IllegalArgumentException("warmUp=" + DurationText.format(unmeasured) + " must not be negative");
        }
        return new RealThreads(threads, executesCryptography, hasTcp, directory, unmeasured, hasPayloads);
    }

    RealSettings settings() {
        return new RealSettings(
                this::machinery, RealProcedure.sampling(true), warmUp, hasTcp, directory, (option, method) -> method);
    }

    private Machinery machinery(Scenario scenario, long seed, @Nullable Path files) {
        if (scenario.deployment().capabilities().hasProcesses()) {
            throw new IllegalArgumentException("a whole server needs real processes; use RealRun.onProcesses");
        }
        Disks disks = files == null ? null : RealArtifact.files(files, scenario.protocol(), seed);
        return new Machinery(threads, hasTcp ? RealArtifact.tcp() : Transport.memory(), disks, null)
                .withCryptography(executesCryptography)
                .withPayloads(hasPayloads);
    }
}
