package dev.lockstep.validation;

import dev.lockstep.validation.Sandbox.Line;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/** A real etcd cluster. Traffic between members passes through proxies; clients reach their member without delay. */
final class EtcdCluster {

    private static final Pattern ELECTED = Pattern.compile("became leader at term (\\d+)");
    private static final String WAL_FSYNC = "etcd_disk_wal_fsync_duration_seconds";

    /** An election that a member won, from its log. */
    record Election(long nanos, Process winner, long term) {

        static boolean isIn(Line line) {
            return ELECTED.matcher(line.text()).find();
        }

        static Election of(Line line) {
            String term = ELECTED.matcher(line.text())
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1);
            return new Election(line.nanos(), line.process(), Long.parseLong(term));
        }
    }

    /** One run of a member's process. Its name is also that of its data directory. */
    record Member(int index, String name, String clientUrl, List<String> command, Process process) {

        /** Whether the line says that this process has begun to serve clients, in the words of 3.4 or of later versions. */
        boolean announcesService(Line line) {
            return line.process().equals(process)
                    && (line.text().contains("serving insecure client requests")
                            || line.text().contains("serving client traffic insecurely"));
        }

        long meanFsyncMicros() throws IOException, InterruptedException {
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create(clientUrl + "/metrics")).build();
            String metrics = RealEtcd.HTTP
                    .send(request, HttpResponse.BodyHandlers.ofString())
                    .body();
            return Math.round(1e6 * metric(metrics, WAL_FSYNC + "_sum") / metric(metrics, WAL_FSYNC + "_count"));
        }

        Member restartedAs(Process successor) {
            return new Member(index, name, clientUrl, command, successor);
        }
    }

    private final Sandbox sandbox;
    private final Setup setup;
    private final List<Member> members = new ArrayList<>();

    /** Starts the members with these additional flags, and waits until all serve clients. */
    EtcdCluster(Sandbox sandbox, String program, Setup setup, Links links, List<String> flags)
            throws IOException, InterruptedException {
        this.sandbox = sandbox;
        this.setup = setup;
        List<InetSocketAddress> proxies = new ArrayList<>();
        StringJoiner cluster = new StringJoiner(",", "--initial-cluster=", "");
        for (int i = 0; i < setup.members(); i++) {
            proxies.add(sandbox.freeAddress());
            cluster.add("member" + i + "=" + url(proxies.get(i)));
        }
        List<String> advertised = proxies.stream().map(EtcdCluster::url).toList();
        List<String> common = new ArrayList<>(List.of(program, cluster.toString()));
        common.addAll(flags);
        for (int i = 0; i < setup.members(); i++) {
            int index = i;
            InetSocketAddress peer = sandbox.freeAddress();
            sandbox.proxy(proxies.get(i), peer, setup.oneWayDelay(), () -> links.connectionTo(index, advertised));
            members.add(start(i, common, url(peer), advertised.get(i)));
            // Members started together would tick in phase, which those on separate machines do not.
            sleepUpToOneHeartbeat();
        }
        for (Member member : members) {
            sandbox.await("etcd to start", member::announcesService);
        }
    }

    private Member start(int index, List<String> common, String peerUrl, String advertisedUrl) throws IOException {
        String name = "member" + index;
        String clientUrl = url(sandbox.freeAddress());
        List<String> command = new ArrayList<>(common);
        command.addAll(List.of(
                "--name=" + name,
                "--data-dir=" + name,
                "--listen-peer-urls=" + peerUrl,
                "--initial-advertise-peer-urls=" + advertisedUrl,
                "--listen-client-urls=" + clientUrl,
                "--advertise-client-urls=" + clientUrl,
                "--heartbeat-interval=" + setup.heartbeatMillis(),
                "--election-timeout=" + setup.electionTimeoutMillis()));
        return new Member(index, name, clientUrl, command, sandbox.start(command));
    }

    /** The members as they were first started. */
    List<Member> members() {
        return members;
    }

    List<Election> elections() {
        return sandbox.log().stream().filter(Election::isIn).map(Election::of).toList();
    }

    Election latestElection() {
        return elections().stream()
                .reduce((first, second) -> second)
                .orElseThrow(() -> new IllegalStateException("etcd logged no election"));
    }

    void sleepUpToOneHeartbeat() throws InterruptedException {
        Thread.sleep(ThreadLocalRandom.current().nextInt(setup.heartbeatMillis()));
    }

    private static double metric(String metrics, String name) {
        return metrics.lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("etcd does not report " + name));
    }

    private static String url(InetSocketAddress address) {
        return "http://" + Sandbox.hostAndPort(address);
    }
}
