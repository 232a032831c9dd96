package dev.lockstep.byzantine;

import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;

/** Twins with a fixed partition: the victims communicate with the second instance, and all other nodes with the first. */
final class Twins extends TwinBehaviour {

    static final Twins INSTANCE = new Twins();

    private Twins() {}

    @Override
    public String name() {
        return "twins";
    }

    @Override
    public String description() {
        return "runs a second copy, started from its disk, that talks to the victims";
    }

    @Override
    TwinRouter router(NodeContext context, Misbehaviour fault, Compromises compromises) {
        compromises.markDeviated(context.id(), fault);
        return new TwinRouter() {
            @Override
            public boolean receives(NodeContext host, int twin, int from, Message message) {
                boolean isForSecond =
                        message instanceof ToSecond || (fault.isVictim(from) && !compromises.colludes(from, fault));
                return isForSecond == (twin == SECOND);
            }

            @Override
            public void send(NodeContext host, int twin, int to, Message message) {
                if (to == host.id() || compromises.colludes(to, fault)) {
                    compromises.sendAsTwin(host, twin, to, ToSecond.addressed(twin, message));
                } else if (fault.isVictim(to) == (twin == SECOND)) {
                    compromises.sendAsTwin(host, twin, to, message);
                }
            }
        };
    }
}
