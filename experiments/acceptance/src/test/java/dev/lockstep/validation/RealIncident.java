package dev.lockstep.validation;

import static dev.lockstep.validation.Incident.FAULT_MILLIS;

import dev.lockstep.validation.EtcdCluster.Election;
import dev.lockstep.validation.EtcdCluster.Member;
import dev.lockstep.validation.RealEtcd.Call;
import dev.lockstep.validation.Samples.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/** One trial of an incident on a new, real etcd cluster. */
final class RealIncident {

    private static final String BACKUP = "backup";
    private static final int LOCAL_READS = 40;
    private static final Executor OWN_THREAD = task -> {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
    };

    private final Sandbox sandbox;
    private final Incident incident;
    private final Links links;
    private final EtcdCluster cluster;
    private final Election firstElection;

    /** The current processes, with the first leader at index 0. */
    private final List<Member> members;

    private final Map<Process, Integer> positions = new HashMap<>();
    private final EtcdClients clients;
    private List<Request> writes = List.of();
    private long startNanos;

    RealIncident(Sandbox sandbox, String program, Incident incident) throws IOException, InterruptedException {
        this.sandbox = sandbox;
        this.incident = incident;
        links = new Links(Incident.CLUSTER.members(), incident.linkBytesPerSecond());
        cluster = new EtcdCluster(sandbox, program, Incident.CLUSTER, links, List.of());
        firstElection = cluster.latestElection();
        members = new ArrayList<>(cluster.members());
        members.sort(Comparator.comparing(member -> !member.process().equals(firstElection.winner())));
        members.forEach(member -> positions.put(member.process(), members.indexOf(member)));
        clients = new EtcdClients(incident, members, links);
    }

    Samples measure() throws IOException, InterruptedException {
        Samples samples = new Samples();
        samples.machines().add(warmUp());
        if (incident == Incident.STALE_DISK) {
            backUp(members.get(2));
        }
        cluster.sleepUpToOneHeartbeat();
        startNanos = System.nanoTime();
        CompletableFuture<List<Request>> load =
                CompletableFuture.supplyAsync(() -> clients.run(startNanos), OWN_THREAD);
        sleepUntil(FAULT_MILLIS);
        if (!cluster.latestElection().equals(firstElection)) {
            throw new IllegalStateException("etcd changed its leader without a fault: the machine may be overloaded");
        }
        inject();
        writes = load.join();
        sandbox.requireNoFailure();
        List<Long> elections = cluster.elections().stream().map(Election::nanos).toList();
        samples.addIncident(writes, elections, startNanos, startNanos + incident.loadMillis * 1_000_000);
        return samples;
    }

    /** Writes through every member, and measures the machine's costs while the cluster is healthy. */
    private Machine warmUp() throws IOException, InterruptedException {
        clients.warmUp();
        Member leader = members.get(0);
        long[] nanos = LongStream.range(0, LOCAL_READS)
                .map(i -> RealEtcd.send(Call.LOCAL_GET.to(leader.clientUrl())).latencyNanos())
                .sorted()
                .toArray();
        return new Machine(nanos[nanos.length / 2] / 1_000, leader.meanFsyncMicros());
    }

    private void inject() throws IOException, InterruptedException {
        switch (incident) {
            case DISK_STALL -> stallDisk();
            case OVERLOAD -> {}
            case STALE_DISK -> restoreThenCrash();
            case ISOLATED_MEMBER -> cutMemberTwoFrom(0, 1);
            case PARTIAL_PARTITION -> cutMemberTwoFrom(0);
            case ROLLING_RESTART -> restartInTurn();
        }
    }

    /** Go makes system calls without the C library, so the delay is injected by tracing the member's process. */
    private void stallDisk() throws IOException, InterruptedException {
        Process tracer = sandbox.start(List.of(
                Sandbox.program("strace", "strace"),
                "--follow-forks",
                "--attach=" + members.get(0).process().pid(),
                "--signal=none",
                "--trace=fsync,fdatasync",
                "--inject=fsync,fdatasync:delay_enter=" + Incident.STALLED_FSYNC_MILLIS + "ms"));
        sandbox.await(
                "strace to attach",
                line -> line.process().equals(tracer) && line.text().contains("attached"));
        sleepUntil(FAULT_MILLIS + incident.durationMillis);
        sandbox.kill(tracer);
    }

    /** The cluster is idle, so the copy is consistent once the backend has made its periodic commit. */
    private void backUp(Member member) throws IOException, InterruptedException {
        Thread.sleep(300);
        Process copy = sandbox.start(
                List.of(Sandbox.program("cp", "coreutils"), "-a", "--sparse=always", member.name(), BACKUP));
        if (copy.waitFor() != 0) {
            throw new IllegalStateException("could not copy the data directory of " + member.name());
        }
    }

    private void restoreThenCrash() throws IOException, InterruptedException {
        Member stale = members.get(2);
        sandbox.kill(stale.process());
        Path data = sandbox.directory().resolve(stale.name());
        Files.move(data, data.resolveSibling("replaced"));
        Files.move(data.resolveSibling(BACKUP), data);
        sleepUntil(FAULT_MILLIS + Incident.RESTORE_MILLIS);
        restart(2, true);
        sleepUntil(Incident.SECOND_CRASH_MILLIS);
        sandbox.kill(members.get(1).process());
        sleepUntil(Incident.SECOND_CRASH_MILLIS + incident.durationMillis);
        restart(1, false);
    }

    private void cutMemberTwoFrom(int... others) throws InterruptedException {
        for (int other : others) {
            links.cut(members.get(2).index(), members.get(other).index());
        }
        try {
            sleepUntil(FAULT_MILLIS + incident.durationMillis);
        } finally {
            links.heal();
        }
    }

    /** As in the model, a member that has not exited by the time of its restart is killed. */
    private void restartInTurn() throws IOException, InterruptedException {
        for (int i = 0; i < members.size(); i++) {
            long stopMillis = FAULT_MILLIS + i * (incident.durationMillis + Incident.RESTART_GAP_MILLIS);
            sleepUntil(stopMillis);
            sandbox.terminate(members.get(i).process());
            sleepUntil(stopMillis + incident.durationMillis);
            sandbox.kill(members.get(i).process());
            restart(i, false);
        }
    }

    private void restart(int position, boolean mayExit) throws IOException {
        clients.setStarting(position, true);
        List<String> command = members.get(position).command();
        Member member =
                members.get(position).restartedAs(mayExit ? sandbox.startFallible(command) : sandbox.start(command));
        members.set(position, member);
        positions.put(member.process(), position);
        OWN_THREAD.execute(() -> {
            try {
                sandbox.await("etcd to restart", member::announcesService);
                clients.setStarting(position, false);
            } catch (InterruptedException | IllegalStateException ended) {
                // The trial ended before the member served clients. If a process failed, measure() reports it.
            }
        });
    }

    private void sleepUntil(long millis) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(startNanos + millis * 1_000_000 - System.nanoTime());
    }

    /** The members' logs and the writes, with times in seconds from the start of the load. */
    List<String> timeline() {
        List<String> lines = new ArrayList<>();
        for (Sandbox.Line line : sandbox.log()) {
            Integer position = positions.get(line.process());
            lines.add(
                    seconds(line.nanos()) + (position == null ? " tool " : " member " + position + " ") + line.text());
        }
        for (Request write : writes) {
            lines.add(seconds(write.startNanos()) + " write " + (write.succeeded() ? "succeeded" : "failed") + " at "
                    + seconds(write.endNanos()));
        }
        return lines;
    }

    private String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f", (nanos - startNanos) / 1e9);
    }
}
