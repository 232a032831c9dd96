package dev.lockstep.memory;

import com.google.common.collect.Sets;
import dev.lockstep.node.Payloads;
import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The payloads among some objects. An {@link ObjectGraph} omits them, so that they never count as a leak. */
final class HeldPayloads {

    private final HeapLayout layout;
    private final List<Payloads.Holder> holders = new ArrayList<>();

    HeldPayloads(HeapLayout layout, Collection<Object> objects) {
        this.layout = layout;
        Set<Object> prefixes = Sets.newIdentityHashSet();
        for (Object object : objects) {
            if (object instanceof Payloads.Holder holder && holder.payloadBytes() > 0) {
                holders.add(holder);
            }
            if (object instanceof Value value && value.prefix() != null) {
                prefixes.add(value.prefix());
            }
        }
        // the payload of an appended value includes that of its prefix
        holders.removeIf(prefixes::contains);
    }

    /** Returns the size of the payloads that are allocated. */
    long allocatedBytes() {
        return holders.stream()
                .filter(holder -> holder.payload() != null)
                .mapToLong(this::bytes)
                .sum();
    }

    /** Returns the size of the payloads that a replica has allocated. */
    long ownBytes(int node) {
        return holders.stream()
                .filter(holder -> Payloads.isOwner(node, holder))
                .mapToLong(this::bytes)
                .sum();
    }

    /** Returns the size of the payloads for which a replica has allocated nothing, not even in an equal value. */
    long absentBytes(int node) {
        List<Payloads.Holder> others = holders.stream()
                .filter(holder -> !Payloads.isOwner(node, holder))
                .toList();
        Set<Payloads.Holder> own = new HashSet<>();
        if (!others.isEmpty()) {
            holders.stream().filter(holder -> Payloads.isOwner(node, holder)).forEach(own::add);
        }
        return others.stream()
                .filter(holder -> !own.contains(holder))
                .mapToLong(this::bytes)
                .sum();
    }

    private long bytes(Payloads.Holder holder) {
        return layout.arrayBytes(holder.payloadBytes());
    }
}
