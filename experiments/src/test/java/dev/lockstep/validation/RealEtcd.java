package dev.lockstep.validation;

import static dev.lockstep.validation.Sandbox.hostAndPort;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.validation.Samples.Request;
import dev.lockstep.validation.Sandbox.Line;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A real etcd cluster. Traffic between members passes through proxies; clients reach their member without delay. */
final class RealEtcd {

    private static final Pattern ELECTED = Pattern.compile("became leader at term (\\d+)");
    private static final String WAL_FSYNC = "etcd_disk_wal_fsync_duration_seconds";
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .executor(Runnable::run)
            .build();
    private static final Executor CLIENT_THREADS = Executors.newCachedThreadPool();

    /** A request to the v3 JSON gateway, which takes keys and values in Base64. */
    private enum Call {
        PUT("/v3/kv/put", "{\"key\": \"a2V5\", \"value\": \"dmFsdWU=\"}"),
        GET("/v3/kv/range", "{\"key\": \"a2V5\"}"),
        LOCAL_GET("/v3/kv/range", "{\"key\": \"a2V5\", \"serializable\": true}");

        final String path;
        final String body;

        Call(String path, String body) {
            this.path = path;
            this.body = body;
        }
    }

    private record Member(Process process, String clientUrl) {}

    private record Election(long nanos, Process winner, long term) {}

    private final Sandbox sandbox;
    private final Setup setup;
    private final List<Member> members = new ArrayList<>();

    /** Starts the members, and waits until all serve clients. */
    RealEtcd(Sandbox sandbox, Setup setup) throws IOException, InterruptedException {
        this.sandbox = sandbox;
        this.setup = setup;
        String program = Sandbox.program("etcd", "etcd-server");
        List<InetSocketAddress> peers = new ArrayList<>();
        List<String> advertised = new ArrayList<>();
        StringJoiner cluster = new StringJoiner(",");
        for (int i = 0; i < setup.members(); i++) {
            peers.add(sandbox.freeAddress());
            advertised.add(url(sandbox.proxy(peers.get(i), setup.oneWayDelay())));
            cluster.add("member" + i + "=" + advertised.get(i));
        }
        for (int i = 0; i < setup.members(); i++) {
            members.add(start(program, "member" + i, url(peers.get(i)), advertised.get(i), cluster.toString()));
            // Members started together would tick in phase, which those on separate machines do not.
            sleepUpToOneHeartbeat();
        }
        for (Member member : members) {
            sandbox.await(
                    "etcd to start",
                    line -> line.process().equals(member.process())
                            && line.text().contains("serving insecure client requests"));
        }
    }

    private Member start(String program, String name, String peerUrl, String advertisedUrl, String cluster)
            throws IOException {
        String clientUrl = url(sandbox.freeAddress());
        Process process = sandbox.start(List.of(
                program,
                "--name=" + name,
                "--data-dir=" + name,
                "--listen-peer-urls=" + peerUrl,
                "--initial-advertise-peer-urls=" + advertisedUrl,
                "--listen-client-urls=" + clientUrl,
                "--advertise-client-urls=" + clientUrl,
                "--initial-cluster=" + cluster,
                "--heartbeat-interval=" + setup.heartbeatMillis(),
                "--election-timeout=" + setup.electionTimeoutMillis(),
                "--pre-vote=" + setup.preVote()));
        return new Member(process, clientUrl);
    }

    Samples writeThroughLeader(int count) throws IOException, InterruptedException {
        return latencies(Call.PUT, true, count);
    }

    Samples readThroughFollower(int count) throws IOException, InterruptedException {
        return latencies(Call.GET, false, count);
    }

    private Samples latencies(Call call, boolean throughLeader, int count) throws IOException, InterruptedException {
        Election election = latestElection();
        Member member = member(election, throughLeader);
        int warmUp = 10 * setup.rate();
        List<Request> requests = load(member, call, sent -> sent < warmUp + count);
        requireStillLeader(election);
        Samples samples = new Samples();
        samples.addLatencies(requests.subList(warmUp, requests.size()));
        samples.machines().add(new Machine(localRequestMicros(member), meanFsyncMicros(member)));
        return samples;
    }

    private long localRequestMicros(Member member) {
        long[] nanos = load(member, Call.LOCAL_GET, sent -> sent < 5 * setup.rate()).stream()
                .mapToLong(Request::latencyNanos)
                .sorted()
                .toArray();
        return nanos[nanos.length / 2] / 1_000;
    }

    private static long meanFsyncMicros(Member member) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(member.clientUrl() + "/metrics"))
                .build();
        String metrics =
                HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body();
        return Math.round(1e6 * metric(metrics, WAL_FSYNC + "_sum") / metric(metrics, WAL_FSYNC + "_count"));
    }

    private static double metric(String metrics, String name) {
        return metrics.lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("etcd does not report " + name));
    }

    /** Kills the leader of an idle cluster. */
    Samples killLeader() throws InterruptedException {
        Thread.sleep(2_000);
        sleepUpToOneHeartbeat();
        Election before = latestElection();
        long killNanos = sandbox.kill(before.winner());
        return awaitSuccessor(before, killNanos);
    }

    /** Kills the leader while a client writes through a follower, without retries, until 2 s after the election. */
    Samples killLeaderUnderLoad() throws InterruptedException {
        Election before = latestElection();
        Member follower = member(before, false);
        CompletableFuture<Void> stop = new CompletableFuture<>();
        CompletableFuture<List<Request>> writes =
                CompletableFuture.supplyAsync(() -> load(follower, Call.PUT, sent -> !stop.isDone()), CLIENT_THREADS);
        try {
            Thread.sleep(2_000);
            sleepUpToOneHeartbeat();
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
        Election after = election(sandbox.await(
                "a new leader",
                line -> ELECTED.matcher(line.text()).find() && election(line).term() > before.term()));
        Samples samples = new Samples();
        samples.addElection(after.nanos() - killNanos, after.term() - before.term());
        return samples;
    }

    /** Sends an open-loop Poisson load while the condition holds for the number sent, then waits for all responses. */
    private List<Request> load(Member member, Call call, IntPredicate more) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(member.clientUrl() + call.path))
                .timeout(Duration.ofMinutes(3))
                .POST(HttpRequest.BodyPublishers.ofString(call.body))
                .build();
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
    private static Request send(HttpRequest request) {
        long startNanos = System.nanoTime();
        try {
            int status =
                    HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
            return new Request(startNanos, System.nanoTime(), status == 200);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("no response from " + request.uri() + ": " + e);
        }
    }

    private Election latestElection() {
        return sandbox.log().stream()
                .filter(line -> ELECTED.matcher(line.text()).find())
                .map(RealEtcd::election)
                .reduce((first, second) -> second)
                .orElseThrow(() -> new IllegalStateException("etcd logged no election"));
    }

    private static Election election(Line line) {
        Matcher matcher = ELECTED.matcher(line.text());
        long term = Long.parseLong(matcher.results().findFirst().orElseThrow().group(1));
        return new Election(line.nanos(), line.process(), term);
    }

    private void requireStillLeader(Election election) {
        if (!latestElection().equals(election)) {
            throw new IllegalStateException("etcd changed its leader without a fault: the machine may be overloaded");
        }
    }

    private Member member(Election election, boolean leader) {
        return members.stream()
                .filter(member -> member.process().equals(election.winner()) == leader)
                .findFirst()
                .orElseThrow();
    }

    private void sleepUpToOneHeartbeat() throws InterruptedException {
        Thread.sleep(ThreadLocalRandom.current().nextInt(setup.heartbeatMillis()));
    }

    private static String url(InetSocketAddress address) {
        return "http://" + hostAndPort(address);
    }
}
