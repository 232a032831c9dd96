package dev.lockstep.calibration;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.execution.CompilerDirectives;
import dev.lockstep.host.CostModel;
import dev.lockstep.hosting.DelegatedCpu;
import dev.lockstep.realtime.PayloadMode;
import dev.lockstep.realtime.TurnProbe;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Disk;
import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.Pauses;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.scenario.real.Instruments;
import dev.lockstep.scenario.real.PayloadPlan;
import dev.lockstep.scenario.real.WarmUp;
import dev.lockstep.store.Capsule;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Runs a protocol on real threads at a series of loads and fits a cost model to the measurements. An instance can be
 * used once.
 */
public final class Calibrator {

    /**
     * The load levels, as numbers of clients with one operation in flight each. They range from nearly idle to
     * saturated.
     */
    private static final List<Integer> CLIENTS = List.of(1, 8, 64, 512);

    private static final int BUSY_CLIENTS = 256;
    private static final List<String> VALUE_SIZES = List.of("16B", "1KiB");
    private static final int WARM_UP_STAGES = 6;
    private static final int SETTLING_PART = 3;
    private static final long SEED = 1;

    private final Scenario base;
    private final Checks checks;
    private final Supplier<Machinery> machinery;
    private final Duration stageTime;
    private final Consumer<String> progress;
    private ProgressListener position = ProgressListener.NONE;
    private volatile long doneNanos;
    private volatile long plannedNanos;
    private volatile boolean isStopped;
    private PayloadPlan payloads = PayloadPlan.NONE;
    private long succeeded;
    private boolean isDisturbed;
    private final Set<String> warnings = new LinkedHashSet<>();

    /**
     * Creates a calibrator.
     *
     * @param base supplies the protocol, options, replicas and network; if it has no clients, the replicas run without
     *     load
     * @param machinery creates the threads and transport for each run
     * @param stageTime the measurement time per load level
     * @param progress receives a short description of each phase as it starts
     */
    public Calibrator(Scenario base, Supplier<Machinery> machinery, Duration stageTime, Consumer<String> progress) {
        this.checks = base.checks();
        this.base = base.toBuilder().checks(base.checks().withoutAny()).build();
        // Cryptography has costs of its own, so it must not become part of those of messages.
        this.machinery = () -> machinery.get().withCryptography(false);
        this.stageTime = stageTime;
        this.progress = progress;
    }

    /** Reports the time on real threads so far, and its expected total, in nanoseconds. */
    public Calibrator reportingTo(ProgressListener listener) {
        position = listener;
        return this;
    }

    /** Cancels the calibration. May be called from any thread. */
    public void stop() {
        isStopped = true;
    }

    /**
     * Runs the calibration.
     *
     * @param directory a directory on the disk to measure
     * @throws CancellationException if the calibration was stopped
     * @throws CalibrationFailedException if a check fails in a simulation of one of the loads
     * @throws InvalidInputException if the directory is not writable, or the replicas fail or handle no events
     */
    public Calibration execute(Path directory) {
        CompilerDirectives.ofJvm().disable();
        progress.accept("disk and authenticators");
        DiskTrial disk = DiskTrial.in(directory, stageTime.dividedBy(4));
        CostModel rest = Authenticators.measured(base.costs(), stageTime.dividedBy(4));
        planPayloads();
        long stagesNanos = (VALUE_SIZES.size() + CLIENTS.size()) * stageLength().toNanos();
        plannedNanos = WARM_UP_STAGES * stageTime.toNanos() + stagesNanos;
        warmUp();
        plannedNanos = doneNanos + stagesNanos;
        List<NodeProbe> timed = new ArrayList<>();
        for (String size : VALUE_SIZES) {
            progress.accept("callback costs, with values of " + size);
            timed.addAll(
                    stage(BUSY_CLIENTS, size, DelegatedCpu::includingOwnNanos).replicas());
        }
        if (Stage.callbacks(timed) == 0) {
            check();
            throw new InvalidInputException("replicas of " + base.protocol() + " handled no events in "
                    + DurationText.format(stageTime) + ": add clients or increase --stage");
        }
        // The lightest load runs last, when JIT compilation interferes least with wake-up latency.
        List<Stage> stages = new ArrayList<>();
        for (int clients : CLIENTS.reversed()) {
            progress.accept("thread CPU time, with " + clients + (clients == 1 ? " client" : " clients"));
            stages.add(0, stage(clients, "100B", null));
        }
        check();
        if (base.clients() > 0 && succeeded == 0) {
            progress.accept("WARNING: no operation succeeded in stages of " + DurationText.format(stageTime)
                    + ", so the model lacks the cost of serving one: increase --stage");
        }
        warnings.forEach(warning -> progress.accept("WARNING: in at least one stage, " + warning));
        CallbackFit callbacks = new CallbackFit(timed);
        ProcessFit threads = new ProcessFit(stages, callbacks);
        return new Calibration(
                base.protocol(),
                machinery.get() + (payloads.mode() == PayloadMode.NONE ? "" : Calibration.WITH_PAYLOADS),
                Runtime.version().toString(),
                isDisturbed,
                callbacks.model(threads.scale(), rest),
                disk.disk(),
                disk.fsyncCpu(),
                threads.process(Runtime.getRuntime().availableProcessors()));
    }

    /**
     * Runs the checks in virtual time, because they would distort the costs on real threads. They run last so as not to
     * affect JIT compilation.
     */
    private void check() {
        progress.accept("checking each load in virtual time");
        Duration length = stageLength();
        for (int clients : base.clients() == 0 ? List.of(0) : CLIENTS) {
            simulate(checked(clients, length)).undecided().forEach(open -> progress.accept(open.text()));
        }
    }

    private RunResult simulate(Scenario scenario) {
        Run run = Runner.prepare(scenario, SEED);
        RunResult result = run.execute(run.stoppingWhen(() -> isStopped));
        if (isStopped) {
            throw new CancellationException("interrupted");
        } else if (!result.held()) {
            throw new CalibrationFailedException(Capsule.of(run, result));
        }
        return result;
    }

    private Scenario checked(int clients, Duration duration) {
        return loaded(clients, "100B", duration).toBuilder().checks(checks).build();
    }

    /** The cost of a byte is the difference between stages, so all follow the plan of the one with the largest values. */
    private void planPayloads() {
        payloads =
                RealRun.payloadsOf(loaded(BUSY_CLIENTS, Collections.max(VALUE_SIZES), stageLength()), machinery.get());
        if (payloads.neededMebibytes() > 0) {
            progress.accept(
                    "WARNING: the model omits the cost of the values' bytes, because they need a heap of at least "
                            + payloads.neededMebibytes() + " MiB: raise it with -Xmx in LOCKSTEP_JAVA_OPTS");
        }
    }

    private void warmUp() {
        progress.accept("warming up");
        Duration longest = stageTime.multipliedBy(WARM_UP_STAGES);
        // Use both kinds of probe; otherwise code compiled for one kind is deoptimized when the other appears.
        Instruments instruments = new Instruments(
                true, null, node -> new NodeProbe(node % 2 == 0 ? DelegatedCpu::includingOwnNanos : null));
        WarmUp warmUp = new WarmUp(
                loaded(BUSY_CLIENTS, "100B", longest),
                SEED,
                machinery.get().withPayloadPlan(payloads),
                longest,
                instruments);
        warmUp.execute(stopping(warmUp::stop));
    }

    private Stage stage(int clients, String valueSize, @Nullable LongSupplier cpuClock) {
        // The previous stage's garbage in the old generation would keep young objects alive, and lengthen this stage's
        // pauses.
        System.gc();
        Duration settling = stageTime.dividedBy(SETTLING_PART);
        SortedMap<Integer, NodeProbe> probes = new TreeMap<>();
        Instruments instruments = new Instruments(
                true,
                null,
                node -> probes.computeIfAbsent(node, first -> new NodeProbe(node < base.nodes() ? cpuClock : null)));
        RealRun run = new RealRun(
                loaded(clients, valueSize, stageLength()),
                SEED,
                machinery.get().withPayloadPlan(payloads),
                settling,
                instruments);
        RealResult result = run.executeQuietly(stopping(run::stop));
        if (isStopped) {
            throw new CancellationException("interrupted");
        }
        if (!result.held()) {
            throw new InvalidInputException(base.protocol() + " cannot be calibrated: "
                    + result.violations().get(0).textOnRealThreads());
        }
        succeeded += result.operations().succeeded();
        // other processes do not affect the stages that measure only the CPU time of callbacks
        isDisturbed |= cpuClock == null && result.whyInvalid().isPresent();
        result.caveats().stream()
                .filter(note -> note.kind().isOfTimings() && note.kind() != RunNote.Kind.INVALID_TIMINGS)
                .forEach(note -> warnings.add(note.subject()));
        List<Duration> pauses =
                run.pauses().map(Pauses::lasts).orElse(null) instanceof DurationDistribution.Empirical each
                        ? each.samples()
                        : List.of();
        return new Stage(
                List.copyOf(probes.subMap(0, base.nodes()).values()),
                List.copyOf(probes.tailMap(base.nodes()).values()),
                Objects.requireNonNull(probes.get(TurnProbe.COORDINATOR)),
                Objects.requireNonNull(result.resources()),
                pauses);
    }

    private Duration stageLength() {
        return stageTime.plus(stageTime.dividedBy(SETTLING_PART));
    }

    private ProgressListener stopping(Runnable stop) {
        long earlierNanos = doneNanos;
        return (nowNanos, endNanos, events) -> {
            doneNanos = Math.min(plannedNanos, earlierNanos + nowNanos);
            position.reached(doneNanos, plannedNanos, events);
            if (isStopped) {
                stop.run();
            }
        };
    }

    private Scenario loaded(int clients, String valueSize, Duration duration) {
        return ScenarioTree.of(base.withoutWindow())
                .with(List.of(
                        "clients=" + (base.clients() == 0 ? 0 : clients),
                        "workload={closedLoop: {start: 0s, operations: {valueSize: " + valueSize + "}}}",
                        "duration=" + DurationText.format(duration)))
                .bind();
    }

    /**
     * The measured latency of appending to a file with an fsync after each write.
     *
     * @param fsyncCpu the CPU time that an fsync costs the calling thread
     */
    private record DiskTrial(Disk disk, Duration fsyncCpu) {

        private static final int SMALL_BYTES = 256;
        private static final int LARGE_BYTES = 1 << 20;
        private static final int MAX_SMALL = 10_000;
        private static final int MAX_LARGE = 16;

        /** Measures the disk of a directory for about the given time, using a temporary file. */
        static DiskTrial in(Path directory, Duration time) {
            Path file = directory.resolve(
                    ".lockstep-fsync-" + ProcessHandle.current().pid());
            try (FileChannel channel = FileChannel.open(
                    file,
                    StandardOpenOption.CREATE_NEW,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE)) {
                Histogram large = append(channel, LARGE_BYTES, MAX_LARGE, time);
                long beforeNanos = DelegatedCpu.includingOwnNanos();
                Histogram small = append(channel, SMALL_BYTES, MAX_SMALL, time);
                double cpuNanos = (double) (DelegatedCpu.includingOwnNanos() - beforeNanos) / small.getTotalCount();
                double byteNanos = (double) Math.max(0, large.getValueAtPercentile(50) - small.getValueAtPercentile(50))
                        / LARGE_BYTES;
                return new DiskTrial(
                        new Disk(Rounded.quantiles(small), Rounded.number(byteNanos)), Rounded.duration(cpuNanos));
            } catch (IOException e) {
                throw new InvalidInputException("cannot measure the disk of " + directory + ": " + e.getMessage(), e);
            }
        }

        private static Histogram append(FileChannel channel, int size, int max, Duration time) throws IOException {
            // Random data, because a file system may compress zeros.
            byte[] content = new byte[size];
            new Random(size).nextBytes(content);
            Histogram nanos = new Histogram(2);
            long untilNanos = System.nanoTime() + time.toNanos();
            do {
                long startNanos = System.nanoTime();
                ByteBuffer left = ByteBuffer.wrap(content);
                while (left.hasRemaining()) {
                    channel.write(left);
                }
                channel.force(false);
                nanos.recordValue(System.nanoTime() - startNanos);
            } while (nanos.getTotalCount() < max && System.nanoTime() < untilNanos);
            return nanos;
        }
    }
}
