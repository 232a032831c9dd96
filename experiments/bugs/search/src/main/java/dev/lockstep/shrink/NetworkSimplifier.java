package dev.lockstep.shrink;

import dev.lockstep.network.NetworkConfig;
import dev.lockstep.node.Internal;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Shrinks a network configuration, first to the reference network and then to intermediate configurations.
 *
 * @param plain the reference network, which counts as simplest
 */
@Internal
public record NetworkSimplifier(NetworkConfig plain) implements Simplifier<NetworkConfig> {

    @Override
    public List<Function<NetworkConfig, Stream<NetworkConfig>>> passes() {
        return List.of(network -> Stream.of(plain), network -> RecordSimplifier.candidates(network, plain));
    }

    @Override
    public long[] distance(NetworkConfig network) {
        return RecordSimplifier.complexity(network, plain).numbers();
    }
}
