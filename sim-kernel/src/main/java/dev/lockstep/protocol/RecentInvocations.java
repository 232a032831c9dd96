package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.ClientEvent.Invoked;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * A ring buffer of the latest invocations, which connects operation ids with commands. Adding takes constant time.
 * Lookups scan the buffer, and are meant for describing a violation.
 */
@Internal
public final class RecentInvocations {

    /** Small, because each of thousands of groups has its own. */
    static final int CAPACITY = 512;

    private Invoked[] invocations = {};
    private int[] clients = {};
    private long count;

    /** Creates an empty buffer. */
    public RecentInvocations() {}

    /** Records an invocation at the client with this node id. */
    public void add(int client, Invoked invoked) {
        int slot = (int) count++ & (CAPACITY - 1);
        if (slot == clients.length) {
            invocations = Arrays.copyOf(invocations, Math.max(4, 2 * slot));
            clients = Arrays.copyOf(clients, invocations.length);
        }
        invocations[slot] = invoked;
        clients[slot] = client;
    }

    /** Describes an operation, by its id alone if its invocation has been evicted. */
    public EntryDescription describe(long operationId) {
        int[] slots = slots(slot -> invocations[slot].operationId() == operationId);
        return slots.length == 1
                ? describeSlot(slots[0])
                : new EntryDescription("operation " + operationId, List.of(operationId));
    }

    /** Describes a command that does not carry its operation id. The id is omitted unless exactly one invocation matches. */
    @SuppressWarnings("ReferenceEquality") // only identity distinguishes equal operations, such as two reads of a key
    public EntryDescription describe(int client, Operation operation) {
        int[] slots = slots(slot -> clients[slot] == client && invocations[slot].operation() == operation);
        if (slots.length == 0 && count <= CAPACITY) {
            // the command may be a deserialized copy
            slots = slots(slot ->
                    clients[slot] == client && invocations[slot].operation().equals(operation));
        }
        return slots.length == 1
                ? describeSlot(slots[0])
                : EntryDescription.of(OperationText.withOrigin(OperationText.of(operation), -1, client));
    }

    private int[] slots(IntPredicate matches) {
        return IntStream.range(0, (int) Math.min(count, CAPACITY))
                .filter(matches)
                .toArray();
    }

    private EntryDescription describeSlot(int slot) {
        long id = invocations[slot].operationId();
        String command = OperationText.of(invocations[slot].operation());
        return new EntryDescription(OperationText.withOrigin(command, id, clients[slot]), List.of(id));
    }
}
