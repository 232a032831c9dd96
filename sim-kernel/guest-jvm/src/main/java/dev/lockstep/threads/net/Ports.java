package dev.lockstep.threads.net;

import java.net.BindException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The ports of a node that open sockets are bound to. An accepted connection does not hold its listener's port. */
final class Ports {
    /** Linux's default for {@code ip_local_port_range}. */
    private static final int FIRST_EPHEMERAL = 32_768;

    private static final int EPHEMERAL_COUNT = 61_000 - FIRST_EPHEMERAL;

    private final Map<Integer, List<Binding>> bindings = new TreeMap<>();
    private int cursor;

    private record Binding(int address, Endpoint owner) {}

    Ports(int seed) {
        cursor = seed % EPHEMERAL_COUNT;
    }

    /** Binds a port, or a free one if {@code port} is 0, and returns it. */
    int bind(Endpoint owner, int address, int port) throws BindException {
        int chosen = port == 0 ? freePort() : port;
        List<Binding> existing = bindings.computeIfAbsent(chosen, key -> new ArrayList<>(1));
        for (Binding other : existing) {
            boolean overlaps = other.address == address || other.address == Hosts.ANY || address == Hosts.ANY;
            if (overlaps && !(owner.sharesPort() && other.owner.sharesPort())) {
                throw new BindException("Address already in use");
            }
        }
        existing.add(new Binding(address, owner));
        return chosen;
    }

    void release(Endpoint owner, int port) {
        List<Binding> existing = bindings.get(port);
        if (existing != null && existing.removeIf(binding -> binding.owner.equals(owner)) && existing.isEmpty()) {
            bindings.remove(port);
        }
    }

    @Nullable
    Listener listenerAt(int address, int port) {
        for (Binding binding : bindings.getOrDefault(port, List.of())) {
            if (binding.owner instanceof Listener listener
                    && (binding.address == address || binding.address == Hosts.ANY)) {
                return listener;
            }
        }
        return null;
    }

    /** Returns the sockets on a port, in the order in which they were bound. */
    List<Endpoint> ownersOf(int port) {
        return bindings.getOrDefault(port, List.of()).stream()
                .map(Binding::owner)
                .toList();
    }

    List<Endpoint> owners() {
        return bindings.values().stream()
                .flatMap(List::stream)
                .map(Binding::owner)
                .toList();
    }

    private int freePort() throws BindException {
        for (int i = 0; i < EPHEMERAL_COUNT; i++) {
            cursor = (cursor + 1) % EPHEMERAL_COUNT;
            if (!bindings.containsKey(FIRST_EPHEMERAL + cursor)) {
                return FIRST_EPHEMERAL + cursor;
            }
        }
        throw new BindException("Cannot assign requested address");
    }
}
