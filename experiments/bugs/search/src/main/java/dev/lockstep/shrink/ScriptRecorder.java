package dev.lockstep.shrink;

import dev.lockstep.data.ByteSize;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.Value;
import dev.lockstep.random.Distribution;
import dev.lockstep.random.Mix;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import dev.lockstep.store.Capsule;
import dev.lockstep.workload.Preload;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.ScriptedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records the operations that a workload invokes in one run, as a {@link Script}. */
final class ScriptRecorder implements Observer {

    /** Bounds memory use, because the shrinker retains every candidate that it has tried. */
    static final int MAX_OPERATIONS = 20_000;

    private static final int FSYNC_SAMPLES = 1_000;

    private final int replicas;
    private final List<ScriptedOperation> operations = new ArrayList<>();

    private ScriptRecorder(int replicas) {
        this.replicas = replicas;
    }

    /**
     * Returns the scenario with its workload replaced by a script, or empty if the run has too many operations or the
     * time limit is reached.
     */
    static Optional<Scenario> scripted(Scenario scenario, Capsule failure, BooleanSupplier isOver) {
        ScriptRecorder recorder = new ScriptRecorder(scenario.nodes());
        // An end-of-run check cannot stop the run early and may be slow, so it is disabled.
        Scenario recorded = failure.violation().facts().occurredNanos() == null
                ? scenario
                : scenario.edit().checks(Checks.none()).build();
        try {
            Runner.prepare(recorded, failure.seed(), List.of(recorder))
                    .findViolation(ProgressListener.cancellingWhen(() -> recorder.isFull() || isOver.getAsBoolean()));
        } catch (CancellationException cancelled) {
            return Optional.empty();
        }
        ScenarioEditor builder = scenario.edit().workload(new Script(recorder.operations));
        InitialRecords records = scenario.initialRecords();
        if (scenario.preload() == null && !records.isEmpty()) {
            // Preserve the initial records that the workload implied.
            builder.preload(Preload.ofRecords(records.count(), records.value(0).sizeBytes()));
        }
        return recorder.isFull() ? Optional.empty() : Steps.built(builder);
    }

    /**
     * Returns the variants of a scripted scenario to try, most promising first. A disk's nth sync has the nth random
     * duration, so removing one write changes all later syncs unless their duration is constant. A script may also
     * order its invocations differently among simultaneous events than the workload did.
     */
    static Stream<Scenario> variants(Scenario scripted) {
        Distribution fsync = scripted.disk().fsync().nanos();
        double[] samples = LongStream.range(0, FSYNC_SAMPLES)
                .mapToDouble(i -> fsync.sample(Mix.mix(FSYNC_SAMPLES, i)))
                .sorted()
                .toArray();
        double slowest = samples[FSYNC_SAMPLES - 1];
        Stream<ScenarioEditor> constant = Stream.of(
                        slowest, samples[FSYNC_SAMPLES * 9 / 10], samples[FSYNC_SAMPLES / 2])
                .filter(nanos -> slowest > samples[0] && nanos >= 0)
                .flatMap(Rounding::oneDigit)
                .map(nanos -> DurationDistribution.constant(Duration.ofNanos(Math.round(nanos))))
                .map(time -> scripted.edit().disk(scripted.disk().withFsync(time)));
        return Stream.concat(
                        constant, Stream.of(scripted.edit(), scripted.edit().shuffleTies(!scripted.shuffleTies())))
                .flatMap(builder -> Steps.built(builder).stream());
    }

    private boolean isFull() {
        return operations.size() > MAX_OPERATIONS;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ClientEvent.Invoked invoked
                && invoked.operation() instanceof KeyValueOperation operation
                && node >= replicas) {
            operations.add(scripted(Duration.ofNanos(timeNanos), node - replicas, operation));
        }
    }

    private static ScriptedOperation scripted(Duration at, int client, KeyValueOperation operation) {
        String key = operation.key();
        switch (operation) {
            case KeyValueOperation.Put put -> {
                return write(at, client, OperationKind.PUT, key, put.value(), null);
            }
            case KeyValueOperation.Append append -> {
                return write(at, client, OperationKind.APPEND, key, append.value(), null);
            }
            case KeyValueOperation.CompareAndSet swap -> {
                return write(at, client, OperationKind.COMPARE_AND_SET, key, swap.update(), swap.expected());
            }
            case KeyValueOperation.Get _, KeyValueOperation.Delete _ -> {}
        }
        OperationKind kind = operation.isReadOnly() ? OperationKind.GET : OperationKind.DELETE;
        return new ScriptedOperation(at, client, kind, key, null, null, null);
    }

    private static ScriptedOperation write(
            Duration at, int client, OperationKind kind, String key, Value value, @Nullable Value expected) {
        return new ScriptedOperation(
                at,
                client,
                kind,
                key,
                value.text(),
                expected == null ? null : expected.text(),
                value.sizeBytes() == value.length() ? null : new ByteSize(value.sizeBytes()));
    }
}
