package dev.lockstep.server.real;

import dev.lockstep.data.DurationText;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.node.ProcessExit;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Waits until a new cluster serves, and explains why it does not. */
record StartUp(SortedMap<Integer, Child> children, Cluster cluster) {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** How long the other clients may take after the first. A bound client may have a server that serves no reads. */
    private static final Duration OTHER_CLIENTS = Duration.ofSeconds(15);

    private static final long POLL_NANOS = 50_000_000;
    private static final int SHOWN_LINES = 10;

    void await(BooleanSupplier isStopped) {
        Collection<Child> servers = children.headMap(cluster.replicas()).values();
        Collection<Child> clients = children.tailMap(cluster.replicas()).values();
        long startNanos = System.nanoTime();
        long unservedNanos = startNanos;
        while (!isStopped.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
            children.keySet().forEach(this::requireAlive);
            if (clients.stream().noneMatch(Child::isReady)) {
                unservedNanos = System.nanoTime();
            }
            if (children.values().stream().allMatch(Child::isReady)
                    || System.nanoTime() - unservedNanos > OTHER_CLIENTS.toNanos()) {
                return;
            } else if (unservedNanos - startNanos > LIMIT.toNanos()) {
                throw notStarted("the servers did not start within " + DurationText.format(LIMIT));
            } else if (servers.stream().allMatch(Child::isReady)) {
                clients.forEach(Child::probe);
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        if (!children.values().stream().allMatch(Child::isReady)) {
            throw notStarted("the run was stopped before it began");
        }
    }

    private void requireAlive(int node) {
        RuntimeException end = child(node).end();
        if (end instanceof ProcessExit) {
            throw new UnsupportedGuestException(name(node) + " did not start: " + end.getMessage() + log(node));
        } else if (end != null) {
            throw end;
        }
    }

    private UnsupportedGuestException notStarted(String summary) {
        int node = children.keySet().stream()
                .filter(id -> !child(id).isReady())
                .findFirst()
                .orElse(0);
        String problem = cluster.isReplica(node)
                ? " has bound no socket" + log(node)
                : " could not read a key" + log(node) + "\n" + name(0) + " is running" + log(0);
        return new UnsupportedGuestException(summary + ": " + name(node) + problem);
    }

    private String name(int node) {
        return cluster.nameOf(node, cluster.isReplica(node) ? "server" : "client");
    }

    private Child child(int node) {
        return Objects.requireNonNull(children.get(node));
    }

    /** Returns the last lines, after the first error if a long shutdown has followed it. */
    private String log(int node) {
        List<LogLine> lines = child(node).events().stream()
                .filter(LogLine.class::isInstance)
                .map(LogLine.class::cast)
                .toList();
        int omitted = Math.max(0, lines.size() - SHOWN_LINES);
        Stream<LogLine> error = lines.stream()
                .limit(omitted)
                .filter(line -> line.level() == LogLine.Level.ERROR)
                .limit(1);
        return Stream.concat(error, lines.stream().skip(omitted))
                .map(line -> "\n    " + line.level() + " " + line.text())
                .collect(Collectors.joining("", lines.isEmpty() ? "; it has logged nothing" : "; it has logged:", ""));
    }
}
