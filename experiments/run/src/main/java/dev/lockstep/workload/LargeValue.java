package dev.lockstep.workload;

import dev.lockstep.node.Internal;
import dev.lockstep.random.Mix;
import java.util.stream.IntStream;

/** The size of a workload's large values: the largest of a fixed sample, so it depends on neither the seed nor the duration. */
@Internal
public final class LargeValue {

    private static final int SAMPLES = 128;

    private LargeValue() {}

    public static long bytesOf(Workload workload) {
        return switch (workload) {
            case OpenLoop open -> bytesOf(open.operations());
            case ClosedLoop closed -> bytesOf(closed.operations());
            case Phases phases ->
                phases.phases().stream().mapToLong(LargeValue::bytesOf).max().orElse(0);
            case Trace trace ->
                trace.rows().stream().mapToLong(TraceRow::valueBytes).reduce(bytesOf(trace.operations()), Math::max);
            case Script script ->
                script.operations().stream()
                        .mapToLong(scripted ->
                                scripted.size() == null ? 0 : scripted.size().bytes())
                        .max()
                        .orElse(0);
            case Renewals renewals -> renewals.load() == null ? 0 : bytesOf(renewals.load());
        };
    }

    private static long bytesOf(OperationMix mix) {
        if (mix.valueSize() instanceof ValueSize.Fixed fixed) {
            return fixed.size().bytes();
        }
        return IntStream.rangeClosed(1, SAMPLES)
                .map(index -> mix.valueSize().sampleBytes(Mix.mix64(index)))
                .max()
                .orElseThrow();
    }
}
