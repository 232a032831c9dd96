package dev.lockstep.validation;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.validation.EtcdCluster.Member;
import dev.lockstep.validation.Incident.Phase;
import dev.lockstep.validation.Samples.Request;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * One client for each member, with the rules of etcd's own: a write is sent at most once, and goes to the next member
 * only if no connection can be made.
 */
final class EtcdClients {

    private static final int RESPONSE_BYTES = 50;
    private static final long LATE_NANOS = 20_000_000;

    private final Incident incident;
    private final List<Member> members;
    private final Links links;
    private final String body;
    private final Set<Integer> starting = ConcurrentHashMap.newKeySet();

    EtcdClients(Incident incident, List<Member> members, Links links) {
        this.incident = incident;
        this.members = List.copyOf(members);
        this.links = links;
        body = "{\"key\": \"a2V5\", \"value\": \"" + Base64.getEncoder().encodeToString(new byte[incident.valueBytes()])
                + "\"}";
    }

    /**
     * A starting member listens before it serves. A gRPC client sends nothing on such a connection, because the handshake
     * is incomplete, so these clients skip the member.
     */
    void setStarting(int member, boolean isStarting) {
        if (isStarting) {
            starting.add(member);
        } else {
            starting.remove(member);
        }
    }

    /** Writes through every member, so that the load meets neither cold code nor unopened connections. */
    void warmUp() {
        for (int i = 0; i < 4 * members.size(); i++) {
            if (!write(System.nanoTime(), i % members.size(), 1).join().succeeded()) {
                throw new IllegalStateException("a write failed without a fault: the machine may be overloaded");
            }
        }
    }

    /** Sends the incident's load from this {@link System#nanoTime}, and waits for the responses. */
    List<Request> run(long startNanos) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        long deadlineNanos = startNanos + (incident.loadMillis + Incident.DRAIN_MILLIS) * 1_000_000;
        List<CompletableFuture<Request>> writes = new ArrayList<>();
        int late = 0;
        for (Phase phase : incident.load()) {
            double millis = phase.startMillis();
            while ((millis += random.nextExponential() * 1e3 / phase.rate()) < phase.stopMillis()) {
                long dueNanos = startNanos + (long) (millis * 1e6);
                Uninterruptibles.sleepUninterruptibly(dueNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
                late += System.nanoTime() - dueNanos > LATE_NANOS ? 1 : 0;
                writes.add(write(dueNanos, random.nextInt(members.size()), members.size())
                        .completeOnTimeout(
                                new Request(dueNanos, deadlineNanos, false),
                                deadlineNanos - dueNanos,
                                TimeUnit.NANOSECONDS));
            }
        }
        if (late > writes.size() / 20) {
            System.err.println("warning: " + late + " of " + writes.size()
                    + " writes were sent more than 20 ms late: the machine is overloaded, which inflates real times");
        }
        return writes.stream().map(CompletableFuture::join).toList();
    }

    private CompletableFuture<Request> write(long dueNanos, int member, int untried) {
        if (untried == 0) {
            return CompletableFuture.completedFuture(new Request(dueNanos, System.nanoTime(), false));
        }
        int next = (member + 1) % members.size();
        if (starting.contains(member)) {
            return write(dueNanos, next, untried - 1);
        }
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(members.get(member).clientUrl() + RealEtcd.Call.PUT.path))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return RealEtcd.HTTP
                .sendAsync(request, HttpResponse.BodyHandlers.discarding())
                .thenApply(response -> {
                    // The response shares the member's limited link with replication.
                    long endNanos = links.transmit(members.get(member).index(), RESPONSE_BYTES, System.nanoTime());
                    return new Request(dueNanos, endNanos, response.statusCode() == 200);
                })
                .exceptionallyCompose(error -> write(dueNanos, next, wasRefused(error) ? untried - 1 : 0));
    }

    private static boolean wasRefused(Throwable error) {
        return Throwables.getCausalChain(error).stream().anyMatch(ConnectException.class::isInstance);
    }
}
