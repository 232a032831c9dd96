package dev.lockstep.server;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.ExternalSystem.Faults;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Value;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.NotEnabled;
import dev.lockstep.server.FinalReadEvent.FinalRead;
import dev.lockstep.server.FinalReadEvent.FinalReadFailed;
import dev.lockstep.server.FinalReadEvent.FinalReadsBegan;
import dev.lockstep.server.UnorderedWrites.MayLack;
import dev.lockstep.server.UnorderedWrites.Write;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code final-reads} check: once the load has ended, every key that was written has a value that follows from the
 * writes: as the last operation of the {@linkplain FinalHistory history} if the system claims linearizability, and
 * otherwise from the {@linkplain UnorderedWrites unordered writes}. Once all faults have healed, the last reads from
 * all servers also agree.
 *
 * <p>After a violation, another call of {@link #finish} continues with the remaining keys and servers.
 */
final class FinalReadsCheck implements Invariant {
    private static final int SHOWN_CHARACTERS = 60;
    private static final String FAULT_ACTIVE =
            "a fault is still in effect at the end of the load, or TCP may still be backing off after it; end it earlier, or increase duration";

    private final Cluster cluster;
    private final Duration phase;
    private final Duration recovery;
    private final int spareServers;
    private final FinalHistory history;
    private final List<Undecided> undecided = new ArrayList<>();
    private final Map<Long, Write> pendingWrites = new TreeMap<>();
    private final SortedMap<String, Key> keys = new TreeMap<>();
    private final Map<Integer, String> lastErrors = new TreeMap<>();
    private final BitSet responded = new BitSet();

    /** The failed reads since the last new key. */
    private final Map<Connection, Integer> failures = new HashMap<>();

    /** When each server that has ended by itself must serve again. */
    private final Map<Integer, Long> recoveredNanos = new TreeMap<>();

    private final BitSet reportedServers = new BitSet();
    private final Set<String> reportedKeys = new TreeSet<>();
    private @Nullable Queue<Runnable> remainingRules;
    private final ObservedFaults observedFaults = new ObservedFaults();
    private final Map<Integer, LastLines> logs = new TreeMap<>();
    private @Nullable LogLine lastWarning;
    private int warnedServer;
    private @Nullable Faults faults;
    private List<Integer> idsInRun = List.of();
    private long phaseStartNanos;
    private long phaseEndNanos;
    private boolean isInterrupted;
    private long lastExitNanos = Long.MIN_VALUE;
    private boolean hasServerStopped;
    private boolean isLinearizable;
    private boolean isReading;
    private long readsBeganNanos;
    private long reads;

    private record Connection(int client, int server) {}

    private static final class Key {
        final UnorderedWrites writes = new UnorderedWrites();
        final SortedMap<Integer, FinalRead> lastReads = new TreeMap<>();
        final Map<Connection, String> lastErrors = new LinkedHashMap<>();
    }

    /** Takes the time that a restarted server may need, and the number of servers that may be down without the others losing their quorum. */
    FinalReadsCheck(Cluster cluster, Duration phase, Duration recovery, int spareServers) {
        this.recovery = recovery;
        this.spareServers = spareServers;
        this.cluster = cluster;
        this.phase = phase;
        this.history = new FinalHistory(cluster);
    }

    @Override
    public String name() {
        return ExternalSystem.FINAL_READS;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(
                ClientEvent.class,
                ExternalSystem.FinalPhaseDue.class,
                FinalReadEvent.class,
                NodeLifecycle.class,
                FaultEvent.class,
                LogLine.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ClientEvent operation && !phase.isZero()) {
            history.add(timeNanos, node, operation);
            record(timeNanos, operation);
        } else if (event instanceof ExternalSystem.FinalPhaseDue due) {
            faults = due.faults();
            isLinearizable = due.isLinearizable();
            idsInRun = due.idsInRun();
            phaseStartNanos = timeNanos;
            phaseEndNanos = due.endNanos();
        } else if (event instanceof FaultEvent fault) {
            observedFaults.observe(timeNanos, fault);
        } else if (event instanceof FinalReadsBegan && !isReading) {
            readsBeganNanos = timeNanos;
            isReading = true;
        } else if (event instanceof FinalRead read) {
            reads++;
            history.add(timeNanos, node, read);
            responded.set(read.server());
            if (key(read.key()).lastReads.put(read.server(), read) == null) {
                failures.remove(new Connection(node, read.server()));
            }
        } else if (event instanceof FinalReadFailed failed) {
            lastErrors.put(failed.server(), failed.reason());
            Connection connection = new Connection(node, failed.server());
            failures.merge(connection, 1, Integer::sum);
            key(failed.key()).lastErrors.put(connection, failed.reason());
        } else if (event instanceof NodeLifecycle change) {
            follow(timeNanos, node, change);
        } else if (event instanceof LogLine line && node < cluster.servers()) {
            logs.computeIfAbsent(node, unused -> new LastLines()).add(line);
            if (line.level().compareTo(LogLine.Level.WARN) >= 0) {
                lastWarning = line;
                warnedServer = node;
            }
        }
    }

    private void follow(long timeNanos, int node, NodeLifecycle event) {
        boolean isServer = node < cluster.servers();
        if (NodeLifecycle.endsByItself(event) && (isServer || cluster.isClient(node))) {
            lastExitNanos = timeNanos;
            if (isServer) {
                recoveredNanos.put(node, Long.MAX_VALUE);
            }
        } else if (event instanceof NodeLifecycle.Started) {
            recoveredNanos.replace(node, Long.MAX_VALUE, timeNanos + recovery.toNanos());
        } else if (event instanceof NodeLifecycle.Crashed) {
            hasServerStopped |= isServer;
        }
    }

    private void record(long timeNanos, ClientEvent event) {
        long id = event.operationId();
        if (event instanceof ClientEvent.Invoked invoked) {
            if (invoked.operation() instanceof KeyValueOperation write && !write.isReadOnly()) {
                pendingWrites.put(id, Write.invoked(write, timeNanos));
                keys.computeIfAbsent(write.key(), unused -> new Key());
            }
        } else if (!(event instanceof ClientEvent.Abandoned)) {
            Write write = pendingWrites.remove(id);
            if (write != null
                    && event instanceof ClientEvent.Succeeded succeeded
                    && succeeded.outcome().applied()) {
                key(write.operation().key()).writes.add(isReading ? write : write.acknowledged(timeNanos));
            }
        }
    }

    private Key key(String name) {
        return keys.computeIfAbsent(name, unused -> new Key());
    }

    private boolean isFaultActive() {
        return faults == Faults.ACTIVE
                || (faults == Faults.ARMED && !activeFaults().isEmpty());
    }

    private List<Fault> activeFaults() {
        return observedFaults.activeAfter(phaseStartNanos, idsInRun);
    }

    /** Returns why a correct replica may not have caught up, or null. */
    private @Nullable String causeOfLag() {
        return isInterrupted ? "the run was interrupted" : isFaultActive() ? FAULT_ACTIVE : null;
    }

    /** Returns the servers that a fault silences. They are not missed if others return every key. */
    private List<Integer> excusedServers() {
        if (!isFaultActive() || keys.isEmpty() || keys.values().stream().anyMatch(key -> key.lastReads.isEmpty())) {
            return List.of();
        }
        List<Fault> active = activeFaults();
        return IntStream.range(0, cluster.servers())
                .filter(server ->
                        !responded.get(server) && ObservedFaults.maySilence(active, server, responded, cluster))
                .boxed()
                .toList();
    }

    @Override
    public void finish(long endNanos) {
        if (remainingRules == null) {
            isInterrupted = endNanos < phaseEndNanos;
            remainingRules = rules(endNanos);
        }
        Queue<Runnable> rules = remainingRules;
        try {
            while (!rules.isEmpty()) {
                rules.remove().run();
            }
        } catch (InvariantViolation violation) {
            reportedKeys.addAll(violation.facts().keys());
            throw violation;
        }
    }

    private Queue<Runnable> rules(long endNanos) {
        Queue<Runnable> rules = new ArrayDeque<>();
        keys.forEach((name, key) -> rules.add(() -> requireAgreement(name, key)));
        if (isLinearizable) {
            rules.add(() -> undecided.addAll(history.check(readsBeganNanos, endNanos, reportedKeys)));
        } else {
            pendingWrites
                    .values()
                    .forEach(write -> key(write.operation().key()).writes.add(write));
            keys.forEach((name, key) -> rules.add(() -> requireSomeOrder(name, key)));
        }
        if ((faults == Faults.NONE || faults == Faults.SETTLED) && !mayExitsSilenceOthers() && !isInterrupted) {
            IntStream.range(0, cluster.servers())
                    .filter(server -> !isRecovering(server))
                    .forEach(server -> rules.add(() -> requireReadable(server)));
        }
        return rules;
    }

    private void requireReadable(int server) {
        if (!responded.get(server) && lastErrors.containsKey(server)) {
            throw unreadable(server, "", lastErrors.get(server));
        }
        List<String> unread = unreadKeys(server);
        for (String name : unread) {
            key(name).lastErrors.forEach((connection, error) -> {
                if (connection.server == server
                        && failures.getOrDefault(connection, 0) >= ExternalSystem.FAILURES_TO_CONFIRM) {
                    String which = " of " + unread.size() + " of " + NumberFormats.counted(keys.size(), "key")
                            + ", such as " + name;
                    throw unreadable(server, which, error).key(name);
                }
            });
        }
    }

    private List<String> unreadKeys(int server) {
        return keys.keySet().stream()
                .filter(name -> !key(name).lastReads.containsKey(server))
                .toList();
    }

    private InvariantViolation unreadable(int server, String whichKeys, String error) {
        reportedServers.set(server);
        boolean hadFaults = faults == Faults.SETTLED;
        return violation(nameOf(server) + " served no final read" + whichKeys + ", although "
                        + (hadFaults ? "all faults healed long ago: " : "there was no fault: ") + error + logOf(server))
                .rule(hadFaults ? ExternalSystem.NOT_RECOVERED : ExternalSystem.UNAVAILABLE)
                .nodes(server);
    }

    /** Returns whether a server has ended by itself, and is still down or has restarted only recently. */
    private boolean isRecovering(int server) {
        return recoveredNanos.getOrDefault(server, Long.MIN_VALUE) > phaseStartNanos;
    }

    /** Returns whether so many servers have exited, or a process so recently, that the rest may be unable to serve. */
    private boolean mayExitsSilenceOthers() {
        return recoveredNanos.keySet().stream().filter(this::isRecovering).count() > spareServers
                || lastExitNanos > phaseStartNanos - phase.toNanos();
    }

    private String nameOf(int server) {
        return cluster.nameOf(server, "server");
    }

    private String logOf(int server) {
        LastLines log = logs.get(server);
        return log == null ? "; it has logged nothing" : "; its log ends with:" + log.indented();
    }

    /** Without faults, a warning often names a mistake in the configuration, such as a peer's unknown host. */
    private String unprovokedWarning() {
        return faults != Faults.NONE || lastWarning == null
                ? ""
                : "; the last warning was from " + nameOf(warnedServer) + ":\n    " + lastWarning.text();
    }

    private void requireAgreement(String name, Key key) {
        for (FinalRead read : key.lastReads.values()) {
            FinalRead first = key.lastReads.values().iterator().next();
            if (!Objects.equals(first.value(), read.value())) {
                int common = commonPrefix(first.value(), read.value());
                String problem = "after the load has ended, key " + name + " is " + shown(first.value(), common)
                        + size(first.value(), read.value()) + " on " + nameOf(first.server()) + " but "
                        + shown(read.value(), common) + size(read.value(), first.value()) + " on "
                        + nameOf(read.server());
                if (causeOfLag() != null) {
                    mayLag(problem);
                    return;
                }
                throw violation(problem + unprovokedWarning())
                        .rule("replicas-diverged")
                        .nodes(first.server(), read.server())
                        .key(name);
            }
        }
    }

    private void requireSomeOrder(String name, Key key) {
        if (reportedKeys.contains(name)) {
            return;
        }
        for (FinalRead read : key.lastReads.values()) {
            CheckStatus status = key.writes.explains(read.value(), MayLack.OVERWRITTEN_WRITES);
            if (status == CheckStatus.PASSED) {
                requireLaterWrites(key, read);
                continue;
            }
            String problem = "key " + name + " is " + shown(read.value(), 0) + " on " + nameOf(read.server())
                    + ", which no order of its writes explains";
            if (status == CheckStatus.UNDECIDED) {
                undecided.add(new Undecided(
                        name(), "key " + name, 0, "the search for an order of its writes reached its limit"));
            } else if (mayStillArrive(key)
                    && key.writes.explains(read.value(), MayLack.ANY_WRITES) != CheckStatus.FAILED) {
                mayLag(problem);
            } else {
                throw violation("a write is lost or altered: " + problem)
                        .rule(ExternalSystem.WRITE_LOST)
                        .nodes(read.server())
                        .key(name);
            }
        }
    }

    /** An old value can win a conflict between replicas. On a single server that has restarted, it shows a lost write. */
    private void requireLaterWrites(Key key, FinalRead read) {
        CheckStatus status = key.writes.explains(read.value(), MayLack.EARLIER_WRITES);
        if (status == CheckStatus.PASSED) {
            return;
        }
        String problem = "key " + read.key() + " is " + shown(read.value(), 0) + " on " + nameOf(read.server())
                + ", although a later write was acknowledged";
        if (status == CheckStatus.FAILED && cluster.servers() == 1 && hasServerStopped && !mayStillArrive(key)) {
            throw violation("a write is lost: " + problem)
                    .rule(ExternalSystem.WRITE_LOST)
                    .nodes(read.server())
                    .key(read.key());
        } else if (undecided.isEmpty()) {
            undecided.add(
                    new Undecided(
                            name(),
                            "the servers",
                            0,
                            problem
                                    + "; it is lost unless the store ordered it first, which a workload of appends would show"));
        }
    }

    /** Returns whether a missing write may be on another server, or delayed by a fault. */
    private boolean mayStillArrive(Key key) {
        boolean allAgree = key.lastReads.size() == cluster.servers()
                && key.lastReads.values().stream()
                                .map(FinalRead::value)
                                .distinct()
                                .count()
                        == 1;
        return isInterrupted
                || (isFaultActive()
                        && (!allAgree
                                || observedFaults.mayHideWritesAfter(phaseStartNanos, idsInRun, cluster.servers())));
    }

    /** Records the first of the problems that a lagging replica would explain. */
    private void mayLag(String problem) {
        if (undecided.isEmpty()) {
            undecided.add(new Undecided(name(), "the servers", 0, problem + ", but " + causeOfLag()));
        }
    }

    @Override
    public List<Undecided> undecided() {
        List<Undecided> all = new ArrayList<>(undecided);
        List<Integer> excused = excusedServers();
        for (int server = 0; faults != null && server < cluster.servers(); server++) {
            int unread = unreadKeys(server).size();
            if (unread > 0 && !excused.contains(server) && !reportedServers.get(server)) {
                all.add(new Undecided(
                        name(),
                        nameOf(server),
                        0,
                        unread + " of " + NumberFormats.counted(keys.size(), "key")
                                + " could not be read within options.finalReads"
                                + (lastErrors.containsKey(server) ? " (" + lastErrors.get(server) + ")" : "")
                                + (causeOfLag() == null ? "" : "; " + causeOfLag())));
            }
        }
        return all;
    }

    @Override
    public Examined examined() {
        if (phase.isZero()) {
            return NotEnabled.FINAL_READS.examined();
        }
        if (faults == null) {
            return Examined.nothing(
                            "no client reached the final phase, which only a complete run in virtual time or on real processes has")
                    .awaiting(!keys.isEmpty(), "the final reads");
        }
        List<Integer> excused = excusedServers().stream().map(idsInRun::get).toList();
        return excused.isEmpty()
                ? Examined.of(reads, "final reads")
                : new Examined(
                        reads, "final reads", "a lasting fault kept the servers " + excused + " from being read");
    }

    private static int commonPrefix(@Nullable Value one, @Nullable Value other) {
        return one == null || other == null
                ? 0
                : Math.max(
                        0,
                        Arrays.mismatch(one.text().toCharArray(), other.text().toCharArray()));
    }

    /** Returns the size of a value if only its padding, which is not shown, distinguishes it from the other. */
    private static String size(@Nullable Value value, @Nullable Value other) {
        return value != null && other != null && value.text().equals(other.text())
                ? " (" + value.sizeBytes() + " bytes)"
                : "";
    }

    /** Quotes the part of a value around an index. */
    private static String shown(@Nullable Value value, int index) {
        if (value == null) {
            return "absent";
        }
        String text = value.text();
        int from = Math.max(0, index - SHOWN_CHARACTERS / 3);
        int to = Math.min(text.length(), from + SHOWN_CHARACTERS);
        return (from > 0 ? "\"..." : "\"") + text.substring(from, to) + (to < text.length() ? "...\"" : "\"");
    }
}
