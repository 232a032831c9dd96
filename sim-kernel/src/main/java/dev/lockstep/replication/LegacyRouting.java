package dev.lockstep.replication;

import dev.lockstep.protocol.Failover;

/** The routing before revision 7. It remembers no failure, and administrative actions look for the leader separately. */
final class LegacyRouting implements Routing {

    private final int servers;
    private final int home;

    /** Whether a failure moves on even if it concerns a server that has already been left. */
    private final boolean isForOrders;

    private int leader;

    LegacyRouting(int servers, int client, boolean isForOrders) {
        this.servers = servers;
        this.isForOrders = isForOrders;
        home = client % servers;
        leader = home;
    }

    @Override
    public int leader() {
        return leader;
    }

    @Override
    public Routing forOrders() {
        return new LegacyRouting(servers, 0, true);
    }

    @Override
    public int replicaAfter(int previous) {
        return previous == Failover.NONE ? home : (previous + 1) % servers;
    }

    @Override
    public boolean onRefusal(int from, int hint) {
        int refusing = isForOrders ? leader : from;
        boolean isHint = hint >= 0 && hint != refusing;
        if (isHint) {
            leader = hint;
        } else {
            leave(refusing);
        }
        return isHint;
    }

    @Override
    public boolean onTimeout(int server) {
        leave(server);
        return false;
    }

    @Override
    public boolean coversElection(long nanos) {
        return true;
    }

    private void leave(int server) {
        if (isForOrders || leader == server) {
            leader = (server + 1) % servers;
        }
    }
}
