package dev.lockstep.validation;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.validation.EtcdCluster.Election;
import dev.lockstep.validation.EtcdCluster.Member;
import dev.lockstep.validation.Samples.Request;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/** Measures the latency and the failover of a real etcd cluster. */
final class RealEtcd {

    static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .executor(Runnable::run)
            .build();
    private static final Executor CLIENT_THREADS = Executors.newCachedThreadPool();

    /** A request to the v3 JSON gateway, which takes keys and values in Base64. */
    enum Call {
        PUT("/v3/kv/put", "{\"key\": \"a2V5\", \"value\": \"dmFsdWU=\"}"),
        GET("/v3/kv/range", "{\"key\": \"a2V5\"}"),
        LOCAL_GET("/v3/kv/range", "{\"key\": \"a2V5\", \"serializable\": true}");

        final String path;
        final String body;

        Call(String path, String body) {
            this.path = path;
            this.body = body;
        }

        HttpRequest to(String clientUrl) {
            return HttpRequest.newBuilder(URI.create(clientUrl + path))
                    .timeout(Duration.ofMinutes(3))
                    .POST(HttpRequest.BodyPublishers.ofString(body))
                    .build();
        }
    }

    private final Sandbox sandbox;
    private final Setup setup;
    private final EtcdCluster cluster;

    /** Starts the members, and waits until all serve clients. */
    RealEtcd(Sandbox sandbox, Setup setup) throws IOException, InterruptedException {
        this.sandbox = sandbox;
        this.setup = setup;
        cluster = new EtcdCluster(
                sandbox,
                Sandbox.program("etcd", "etcd-server"),
                setup,
                new Links(setup.members(), 0),
                List.of("--pre-vote=" + setup.preVote()));
    }

    Samples writeThroughLeader(int count) throws IOException, InterruptedException {
        return latencies(Call.PUT, true, count);
    }

    Samples readThroughFollower(int count) throws IOException, InterruptedException {
        return latencies(Call.GET, false, count);
    }

    private Samples latencies(Call call, boolean throughLeader, int count) throws IOException, InterruptedException {
        Election election = cluster.latestElection();
        Member member = member(election, throughLeader);
        int warmUp = 10 * setup.rate();
        List<Request> requests = load(member, call, sent -> sent < warmUp + count);
        requireStillLeader(election);
        Samples samples = new Samples();
        samples.addLatencies(requests.subList(warmUp, requests.size()));
        samples.machines().add(new Machine(localRequestMicros(member), member.meanFsyncMicros()));
        return samples;
    }

    private long localRequestMicros(Member member) {
        long[] nanos = load(member, Call.LOCAL_GET, sent -> sent < 5 * setup.rate()).stream()
                .mapToLong(Request::latencyNanos)
                .sorted()
                .toArray();
        return nanos[nanos.length / 2] / 1_000;
    }

    /** Kills the leader of an idle cluster. */
    Samples killLeader() throws InterruptedException {
        Thread.sleep(2_000);
        cluster.sleepUpToOneHeartbeat();
        Election before = cluster.latestElection();
        long killNanos = sandbox.kill(before.winner());
        return awaitSuccessor(before, killNanos);
    }

    /** Kills the leader while a client writes through a follower, without retries, until 2 s after the election. */
    Samples killLeaderUnderLoad() throws InterruptedException {
        Election before = cluster.latestElection();
        Member follower = member(before, false);
        CompletableFuture<Void> stop = new CompletableFuture<>();
        CompletableFuture<List<Request>> writes =
                CompletableFuture.supplyAsync(() -> load(follower, Call.PUT, sent -> !stop.isDone()), CLIENT_THREADS);
        try {
            Thread.sleep(2_000);
            cluster.sleepUpToOneHeartbeat();
            requireStillLeader(before);
            long killNanos = sandbox.kill(before.winner());
            Samples samples = awaitSuccessor(before, killNanos);
            Thread.sleep(2_000);
            stop.complete(null);
            samples.addWritesAroundKill(writes.join(), killNanos);
            return samples;
        } finally {
            stop.complete(null);
        }
    }

    private Samples awaitSuccessor(Election before, long killNanos) throws InterruptedException {
        Election after = Election.of(sandbox.await(
                "a new leader", line -> Election.isIn(line) && Election.of(line).term() > before.term()));
        Samples samples = new Samples();
        samples.addElection(after.nanos() - killNanos, after.term() - before.term());
        return samples;
    }

    /** Sends an open-loop Poisson load while the condition holds for the number sent, then waits for all responses. */
    private List<Request> load(Member member, Call call, IntPredicate more) {
        HttpRequest request = call.to(member.clientUrl());
        List<CompletableFuture<Request>> responses = new ArrayList<>();
        long dueNanos = System.nanoTime();
        int late = 0;
        while (more.test(responses.size())) {
            dueNanos += (long) (ThreadLocalRandom.current().nextExponential() * 1e9 / setup.rate());
            Uninterruptibles.sleepUninterruptibly(dueNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            late += System.nanoTime() - dueNanos > 5_000_000 ? 1 : 0;
            responses.add(CompletableFuture.supplyAsync(() -> send(request), CLIENT_THREADS));
        }
        if (late > responses.size() / 20) {
            System.err.println("warning: " + late + " of " + responses.size()
                    + " requests were sent more than 5 ms late: the machine is overloaded, which inflates real times");
        }
        return responses.stream().map(CompletableFuture::join).toList();
    }

    /** Only an error response counts as a failed operation. A transport error ends the measurement. */
    static Request send(HttpRequest request) {
        long startNanos = System.nanoTime();
        try {
            int status =
                    HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
            return new Request(startNanos, System.nanoTime(), status == 200);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("no response from " + request.uri() + ": " + e);
        }
    }

    private void requireStillLeader(Election election) {
        if (!cluster.latestElection().equals(election)) {
            throw new IllegalStateException("etcd changed its leader without a fault: the machine may be overloaded");
        }
    }

    private Member member(Election election, boolean leader) {
        return cluster.members().stream()
                .filter(member -> member.process().equals(election.winner()) == leader)
                .findFirst()
                .orElseThrow();
    }
}
