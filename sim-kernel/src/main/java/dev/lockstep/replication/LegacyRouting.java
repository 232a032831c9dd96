package dev.lockstep.replication;

import dev.lockstep.hosting.Services;
import dev.lockstep.protocol.Failover;
import java.time.Duration;

/** The routing before revision 7. It remembers no failure, and administrative actions look for the leader separately. */
final class LegacyRouting extends Routing {

    private int leaderForOrders;

    LegacyRouting(int servers, int client) {
        super(new Failover(servers, client % servers, any -> true, any -> false), Duration.ZERO);
    }

    @Override
    void start(Services services) {}

    @Override
    int leaderForOrders() {
        return leaderForOrders;
    }

    @Override
    void onOrderRefused(Services services, int from, int hint) {
        leaderForOrders = hint >= 0 && hint != leaderForOrders ? hint : failover.after(leaderForOrders);
    }

    @Override
    boolean onTimeout(Services services, int server) {
        failover.leave(server);
        return false;
    }

    @Override
    void onOrderTimeout(Services services, int server) {
        leaderForOrders = failover.after(server);
    }
}
