package dev.lockstep.explore.rounds;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.KeyValueOperation;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/** Observes the state of the clients' operations. Clients are identified by their node ids. */
final class Operations implements Observer {
    private final Map<Long, Invocation> pending = new HashMap<>();
    private final Multiset<Integer> outstanding = HashMultiset.create();
    private final Set<Write> written = new LinkedHashSet<>();
    private final Queue<Write> unread = new ArrayDeque<>();
    private final Multiset<Integer> acknowledged = HashMultiset.create();
    private final Set<FinalRead> finalReads = new HashSet<>();
    private int period;

    /** A key that a client has written. */
    record Write(int client, String key) {}

    private record Invocation(KeyValueOperation operation, int period) {}

    private record FinalRead(int client, int server, String key) {}

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.class, ExternalSystem.KeyRead.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ExternalSystem.KeyRead read) {
            finalReads.add(new FinalRead(node, read.server(), read.key()));
        } else if (event instanceof ClientEvent.Invoked invoked
                && invoked.operation() instanceof KeyValueOperation operation) {
            pending.put(invoked.operationId(), new Invocation(operation, period));
            outstanding.add(node);
            if (!operation.isReadOnly()) {
                written.add(new Write(node, operation.key()));
            }
        } else if (event instanceof ClientEvent completion) {
            complete(node, completion);
        }
    }

    private void complete(int client, ClientEvent completion) {
        Invocation invocation = pending.remove(completion.operationId());
        if (invocation == null) {
            return;
        }
        outstanding.remove(client);
        if (completion instanceof ClientEvent.Succeeded && !invocation.operation.isReadOnly()) {
            unread.add(new Write(client, invocation.operation.key()));
            if (invocation.period == period) {
                acknowledged.add(client);
            }
        }
    }

    /** Restarts the count of acknowledged writes. Those that are outstanding will not count. */
    void countFromNow() {
        period++;
        acknowledged.clear();
    }

    int acknowledged() {
        return acknowledged.size();
    }

    /** Returns the number of clients that have a write among the {@link #acknowledged} ones. */
    int servedClients() {
        return acknowledged.elementSet().size();
    }

    int outstanding(int client) {
        return outstanding.count(client);
    }

    boolean isIdle() {
        return pending.isEmpty();
    }

    /** Returns whether an acknowledged write has yet to be taken for reading. */
    boolean hasUnread() {
        return !unread.isEmpty();
    }

    Write takeUnread() {
        return unread.remove();
    }

    void forgetUnread() {
        unread.clear();
    }

    List<String> writtenKeys() {
        return written.stream().map(Write::key).distinct().toList();
    }

    /** Returns the number of final reads that are missing, if each client reads its keys from this many servers. */
    int missingFinalReads(int servers) {
        return written.size() * servers - finalReads.size();
    }
}
