package dev.lockstep.replication;

import dev.lockstep.hosting.Services;
import dev.lockstep.protocol.Failover;

/** The routing before revision 7. It remembers no failure, and administrative actions look for the leader separately. */
final class LegacyRouting implements Routing {

    private final int servers;
    private final int home;
    private int leader;
    private int leaderForOrders;

    LegacyRouting(int servers, int client) {
        this.servers = servers;
        home = client % servers;
        leader = home;
    }

    @Override
    public int leader() {
        return leader;
    }

    @Override
    public int leaderForOrders() {
        return leaderForOrders;
    }

    @Override
    public int replicaAfter(int previous) {
        return previous == Failover.NONE ? home : (previous + 1) % servers;
    }

    @Override
    public boolean onRefusal(Services services, int from, int hint) {
        boolean isHint = hint >= 0 && hint != from;
        if (isHint) {
            leader = hint;
        } else {
            leave(from);
        }
        return isHint;
    }

    @Override
    public void onOrderRefused(Services services, int from, int hint) {
        leaderForOrders = hint >= 0 && hint != leaderForOrders ? hint : (leaderForOrders + 1) % servers;
    }

    @Override
    public boolean onTimeout(Services services, int server) {
        leave(server);
        return false;
    }

    @Override
    public void onOrderTimeout(Services services, int server) {
        leaderForOrders = (server + 1) % servers;
    }

    @Override
    public boolean coversElection(long nanos) {
        return true;
    }

    private void leave(int server) {
        if (leader == server) {
            leader = (server + 1) % servers;
        }
    }
}
