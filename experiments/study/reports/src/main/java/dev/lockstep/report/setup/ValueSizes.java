package dev.lockstep.report.setup;

import dev.lockstep.workload.KeyOwnership;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.ValueSize;
import dev.lockstep.workload.Workload;
import java.util.List;
import java.util.stream.Collectors;

/** The sizes of the values that a workload writes. */
final class ValueSizes {

    private ValueSizes() {}

    /** Returns the distinct sizes of the open and closed loops. */
    static List<ValueSize> of(Workload workload) {
        return KeyOwnership.mixes(workload)
                .map(OperationMix::valueSize)
                .distinct()
                .toList();
    }

    static boolean areDefault(Workload workload) {
        return of(workload).stream().allMatch(OperationMix.defaults().valueSize()::equals);
    }

    /** Returns a phrase such as {@code 4KiB values}; empty without a loop. */
    static String text(Workload workload) {
        return of(workload).stream().map(ValueSizes::text).collect(Collectors.joining(" then "));
    }

    private static String text(ValueSize size) {
        return switch (size) {
            case ValueSize.Fixed fixed -> fixed.size() + " values";
            case ValueSize.Uniform uniform -> uniform.min() + " to " + uniform.max() + " values";
            case ValueSize.Exponential exponential -> "values with a mean of " + exponential.mean();
            case ValueSize.LogNormal logNormal -> "values with a median of " + logNormal.median();
            case ValueSize.Mixture _ -> "values of mixed sizes";
        };
    }
}
