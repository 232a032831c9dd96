package dev.lockstep.scenario.engine;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Node 0 proposes each write as a block, and responds when node 1 has returned it in a small vote. Both retain all blocks. */
public final class BlockProtocol implements Protocol<BlockProtocol.Options> {

    /** Whether a vote must have the very object that was proposed. */
    public record Options(boolean byIdentity) {}

    record Block(long id, Value value, @Nullable Block parent) implements Message {
        @Override
        public int sizeBytes() {
            return value.sizeBytes();
        }

        @Override
        public long contentHash() {
            return id;
        }
    }

    record Vote(Block block) implements Message {
        @Override
        public int sizeBytes() {
            return Long.BYTES;
        }

        @Override
        public long contentHash() {
            return block.id();
        }
    }

    @Override
    public String name() {
        return "blocks";
    }

    @Override
    public Options defaultOptions() {
        return new Options(false);
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return new Peer(options);
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        return new Peer(options);
    }

    private static final class Peer implements Node {
        private static final int CLIENT = 2;

        private final Options options;
        private final Map<Long, Block> blocks = new TreeMap<>();
        private final List<Vote> votes = new ArrayList<>();
        private @Nullable Block last;

        Peer(Options options) {
            this.options = options;
        }

        @Override
        public void start(NodeContext context) {}

        @Override
        public void timeout(NodeContext context, Timer timer) {}

        @Override
        @SuppressWarnings("ReferenceEquality")
        public void receive(NodeContext context, int from, Message message) {
            if (message instanceof Invoke invoke && invoke.operation() instanceof KeyValueOperation.Put put) {
                context.send(0, new Block(invoke.operationId(), put.value(), null));
            } else if (message instanceof Block block) {
                last = from == CLIENT ? new Block(block.id(), block.value(), last) : block;
                blocks.put(block.id(), last);
                context.send(1 - context.id(), from == CLIENT ? last : new Vote(last));
            } else if (message instanceof Vote vote && context.id() == CLIENT) {
                context.emit(new ClientEvent.Succeeded(vote.block().id(), Outcome.DONE));
            } else if (message instanceof Vote vote
                    && (!options.byIdentity()
                            || vote.block() == blocks.get(vote.block().id()))) {
                votes.add(vote);
                context.send(CLIENT, votes.getLast());
            }
        }
    }
}
