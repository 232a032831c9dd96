package dev.lockstep.byzantine;

import dev.lockstep.node.Envelope;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.ByzantineBehaviour;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Deviation;
import dev.lockstep.protocol.Outbox;
import dev.lockstep.random.Draws;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Replaces a message with a stale one of the same type. Nothing is forged, so every message is authentic and
 * well-formed. Unlike {@link ReplayAttack}, it does not also send the current message.
 */
final class Outdated implements ByzantineBehaviour {

    /** The number of messages retained per type and receiver. */
    private static final int HISTORY_SIZE = 16;

    @Override
    public String name() {
        return "outdated";
    }

    @Override
    public String description() {
        return "replaces a message with an earlier one of the same type to the same node";
    }

    @Override
    public Deviation begin(NodeContext context, Cluster cluster) {
        Map<String, List<Message>> sent = new TreeMap<>();
        return new Deviation() {

            @Override
            public void onSend(Outbox outbox, int to, Message message) {
                List<Message> history = sent.computeIfAbsent(
                        Envelope.open(message).getClass().getName() + " to " + to, unseen -> new ArrayList<>());
                history.add(message);
                if (history.size() > HISTORY_SIZE) {
                    history.remove(0);
                }
                outbox.send(to, history.get((int) Draws.below(outbox.draw(), history.size())));
            }
        };
    }
}
