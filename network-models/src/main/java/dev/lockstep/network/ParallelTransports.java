package dev.lockstep.network;

import dev.lockstep.host.Transmission;
import dev.lockstep.protocol.Connections;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives each of a protocol's {@link Connections} its own transport over the same links.
 *
 * <p>A crash or reset closes all connections between two nodes. So does an outage that breaks one, because each has a
 * keepalive in etcd. Otherwise a node could respond to a new connection on an old one that is about to drop its messages.
 */
final class ParallelTransports implements Transport {

    private final Connections connections;
    private final Transport[] transports;

    private ParallelTransports(Connections connections, Supplier<Transport> factory) {
        this.connections = connections;
        this.transports = Stream.generate(factory).limit(connections.count()).toArray(Transport[]::new);
        for (Transport transport : transports) {
            transport.onBreak(this::reset);
        }
    }

    static Transport of(Connections connections, Supplier<Transport> factory) {
        return connections.count() == 1 ? factory.get() : new ParallelTransports(connections, factory);
    }

    @Override
    public void carry(Transmission transmission, Flight flight) {
        transports[connections.indexOf(transmission.message())].carry(transmission, flight);
    }

    @Override
    public void disconnect(int node) {
        for (Transport transport : transports) {
            transport.disconnect(node);
        }
    }

    @Override
    public boolean reset(int node, int peer) {
        boolean lost = false;
        for (Transport transport : transports) {
            lost |= transport.reset(node, peer);
        }
        return lost;
    }

    @Override
    public long settlingNanos(long outageNanos) {
        return transports[0].settlingNanos(outageNanos);
    }
}
