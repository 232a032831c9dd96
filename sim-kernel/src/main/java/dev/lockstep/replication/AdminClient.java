package dev.lockstep.replication;

import dev.lockstep.hosting.Alarm;
import dev.lockstep.hosting.Services;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.Administer;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.replication.ClientMessage.Order;
import dev.lockstep.replication.ClientMessage.OrderDone;
import dev.lockstep.replication.ClientMessage.OrderRefused;
import java.time.Duration;
import java.util.TreeMap;

/**
 * Sends each administrative action to the presumed leader, and retries with another server after a rejection or a
 * timeout. An action that runs out of attempts is reported as rejected, but may still take effect.
 */
final class AdminClient {

    private static final int MAX_ATTEMPTS = 20;

    /** Membership changes and transfers can take several heartbeats, so an attempt gets this many client timeouts. */
    private static final int TIMEOUT_FACTOR = 4;

    private final Services services;
    private final Duration timeout;
    private final Routing routing;
    private final TreeMap<Integer, Pending> pending = new TreeMap<>();

    AdminClient(Services services, Duration clientTimeout, Routing routing) {
        this.services = services;
        this.timeout = clientTimeout.multipliedBy(TIMEOUT_FACTOR);
        this.routing = routing;
    }

    void begin(Administer request) {
        if (request.action() instanceof GroupAction action) {
            Pending added =
                    new Pending(new Order(request.requestId(), action), new Alarm(services), services.nanoTime());
            pending.put(request.requestId(), added);
            send(added);
        } else {
            services.emit(new AdministrationEvent.Refused(
                    request.requestId(), "action=" + request.action() + " must be a GroupAction"));
        }
    }

    void receive(int from, Message message) {
        if (message instanceof OrderDone done) {
            Pending action = pending.get(done.requestId());
            if (action != null) {
                end(action, new AdministrationEvent.Done(done.requestId()));
            }
        } else if (message instanceof OrderRefused refusal) {
            Pending action = pending.get(refusal.requestId());
            if (action != null && from == action.target) {
                onRefusal(action, refusal);
            }
        }
    }

    /** Sends the actions that were sent to a failed leader to the next one. */
    void onLost(int server) {
        for (Pending action : pending.values()) {
            if (action.isForLeader() && action.target == server) {
                action.alarm.set(Duration.ZERO, () -> send(action));
            }
        }
    }

    private void onRefusal(Pending action, OrderRefused refusal) {
        if (refusal.isFinal()) {
            reject(action, refusal.reason());
            return;
        }
        if (action.isForLeader()) {
            routing.onRefusal(action.target, refusal.leader());
        }
        retry(action, Client.BACKOFF, refusal.reason());
    }

    private void onTimeout(Pending action) {
        if (action.isForLeader()) {
            routing.onTimeout(action.target);
        }
        retry(action, Duration.ZERO, "no answer in time");
    }

    private void retry(Pending action, Duration delay, String reason) {
        if (action.attempts >= MAX_ATTEMPTS && routing.coversElection(services.nanoTime() - action.beganNanos)) {
            reject(action, reason);
        } else {
            action.alarm.set(delay, () -> send(action));
        }
    }

    private void send(Pending action) {
        action.attempts++;
        action.target =
                action.isForLeader() ? routing.leader() : action.order.action().server();
        services.send(action.target, action.order);
        action.alarm.set(timeout, () -> onTimeout(action));
    }

    private void reject(Pending action, String reason) {
        end(action, new AdministrationEvent.Refused(action.order.requestId(), reason));
    }

    private void end(Pending action, AdministrationEvent event) {
        pending.remove(action.order.requestId());
        action.alarm.cancel();
        services.emit(event);
    }

    private static final class Pending {
        private final Order order;
        private final Alarm alarm;
        private final long beganNanos;
        private int target;
        private int attempts;

        Pending(Order order, Alarm alarm, long beganNanos) {
            this.order = order;
            this.alarm = alarm;
            this.beganNanos = beganNanos;
        }

        boolean isForLeader() {
            return !(order.action() instanceof GroupAction.TakeSnapshot);
        }
    }
}
