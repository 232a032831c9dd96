package dev.lockstep.byzantine;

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
 * Says what was true before in the place of what is true now: nothing is made up, and each message has the right author and
 * the right form. {@link ReplayAttack} says the truth beside it.
 */
final class Outdated implements ByzantineBehaviour {

    /** Of each kind, for each receiver. */
    private static final int REMEMBERED = 16;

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
        Map<String, List<Message>> said = new TreeMap<>();
        return new Deviation() {

            @Override
            public void onSend(Outbox outbox, int to, Message message) {
                List<Message> before =
                        said.computeIfAbsent(message.getClass().getName() + " to " + to, unseen -> new ArrayList<>());
                before.add(message);
                if (before.size() > REMEMBERED) {
                    before.remove(0);
                }
                outbox.send(to, before.get((int) Draws.below(outbox.draw(), before.size())));
            }
        };
    }
}
