package dev.lockstep.scenario;

import dev.lockstep.node.Internal;
import dev.lockstep.realtime.StackSamples;
import dev.lockstep.realtime.TurnProbe;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * What looks at a run on real threads while it goes on.
 *
 * @param isSampled whether the flight recorder runs, and resources are read once a second
 * @param stacks where the recorder's samples of stacks go, or null
 * @param probes who is told of each callback, by node
 * @param probesHeap whether the live heap is measured now and then, for {@link HeapGrowth}; requires samples
 */
@Internal
public record Instruments(
        boolean isSampled, @Nullable StackSamples stacks, IntFunction<TurnProbe> probes, boolean probesHeap) {

    /** The heap is not probed. */
    public Instruments(boolean isSampled, @Nullable StackSamples stacks, IntFunction<TurnProbe> probes) {
        this(isSampled, stacks, probes, false);
    }

    /** Nobody is told of callbacks. */
    public Instruments(boolean isSampled, @Nullable StackSamples stacks) {
        this(isSampled, stacks, node -> TurnProbe.NONE);
    }

    /** These instruments with or without heap probes. */
    public Instruments probingHeap(boolean isProbed) {
        return new Instruments(isSampled, stacks, probes, isProbed);
    }
}
