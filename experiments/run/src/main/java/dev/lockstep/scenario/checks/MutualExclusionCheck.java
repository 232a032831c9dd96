package dev.lockstep.scenario.checks;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.MutualExclusion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks {@link MutualExclusion} in one group. */
final class MutualExclusionCheck implements Invariant {

    private static final String LOCK = "lock";
    private static final String TOKEN = "token";

    private final MutualExclusion settings;
    private final Cluster cluster;
    private final IdleLocks idle;

    /** The locks by name, which is empty if the events have none. */
    private final Map<String, Lock> locks = new TreeMap<>();

    /** How often a lock went to another holder or, with fencing, its resource accepted a higher token. */
    private long handovers;

    private boolean hasSeenRelease;

    /** An acquisition, or an access to the resource. */
    private record Claim(int node, String thread, long timeNanos, long token) {

        boolean hasHolderOf(Claim other) {
            return node == other.node && thread.equals(other.thread);
        }
    }

    private static final class Lock {
        private final Map<Long, Claim> byToken = new HashMap<>();
        private @Nullable Claim latest;
        private boolean isHeld;
        private boolean hasChangedHands;
        private @Nullable Claim highestUse;
    }

    MutualExclusionCheck(MutualExclusion settings, Cluster cluster, IdleLocks idle) {
        this.settings = settings;
        this.cluster = cluster;
        this.idle = idle;
    }

    @Override
    public String name() {
        return MutualExclusion.NAME;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ApplicationEvent.class, NodeLifecycle.Crashed.class, NodeLifecycle.Started.class);
    }

    @Override
    public List<String> requiredEvents() {
        return settings.fencing() ? List.of(settings.acquired(), settings.used()) : List.of(settings.acquired());
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ApplicationEvent named) {
            observeNamed(timeNanos, node, named);
        } else if (event instanceof NodeLifecycle.Crashed) {
            release(node, "", "", false, timeNanos);
            idle.exited(node, timeNanos);
        } else {
            idle.started(node);
        }
    }

    private void observeNamed(long timeNanos, int node, ApplicationEvent named) {
        String lock = named.fields().getOrDefault(LOCK, "");
        String thread = named.fields().getOrDefault("holder", "");
        if (!settings.fencing() && named.name().equals(settings.acquired())) {
            acquire(lock, new Claim(node, thread, timeNanos, 0));
        } else if (requiredEvents().contains(named.name())) {
            Claim claim = new Claim(node, thread, timeNanos, ApplicationChecks.integer(name(), named, TOKEN));
            if (named.name().equals(settings.acquired())) {
                acquireToken(lock, claim);
            } else {
                // the tokens of different locks are not comparable
                boolean isAmbiguous = locks.keySet().stream()
                                .filter(other -> !other.isEmpty())
                                .limit(2)
                                .count()
                        > 1;
                use(isAmbiguous ? ApplicationChecks.field(name(), named, LOCK) : lock, claim);
            }
        } else if (named.name().equals(settings.released())) {
            hasSeenRelease = true;
            release(node, lock, thread, true, timeNanos);
        }
    }

    /** Repeated acquisitions are not counted, because they may be renewals: the first release ends the hold. */
    private void acquire(String name, Claim claim) {
        Lock lock = lockNamed(name);
        Claim previous = lock.latest;
        if (previous != null && !previous.hasHolderOf(claim)) {
            handovers++;
            if (lock.isHeld) {
                throw violation(describe(name) + " has two holders: " + holder(previous) + " since "
                                + ApplicationChecks.time(previous.timeNanos) + ", and " + holder(claim) + " since "
                                + ApplicationChecks.time(claim.timeNanos)
                                + (hasSeenRelease ? "" : "; there has been no event " + settings.released()))
                        .rule("two-holders")
                        .nodes(previous.node, claim.node);
            }
        }
        if (!lock.isHeld) {
            grant(name, claim);
        }
    }

    private void grant(String name, Claim claim) {
        Lock lock = lockNamed(name);
        boolean isHandover = lock.latest != null && !lock.latest.hasHolderOf(claim);
        if (isHandover && lock.isHeld) {
            idle.freed(name, true, claim.timeNanos); // with fencing, a release need not be reported
        }
        idle.granted(name, claim.node, isHandover, claim.timeNanos);
        lock.hasChangedHands |= isHandover;
        lock.latest = claim;
        lock.isHeld = true;
    }

    /** An empty name matches every lock or thread. */
    private void release(int node, String name, String thread, boolean isVoluntary, long timeNanos) {
        locks.forEach((other, lock) -> {
            Claim claim = lock.latest;
            if (lock.isHeld
                    && claim != null
                    && claim.node == node
                    && matches(name, other)
                    && matches(thread, claim.thread)) {
                lock.isHeld = false;
                idle.freed(other, isVoluntary || (settings.fencing() && !hasSeenRelease), timeNanos);
            }
        });
    }

    private static boolean matches(String one, String other) {
        return one.isEmpty() || other.isEmpty() || one.equals(other);
    }

    private void acquireToken(String name, Claim claim) {
        Claim first = lockNamed(name).byToken.putIfAbsent(claim.token, claim);
        if (first == null) {
            grant(name, claim);
        } else if (!first.hasHolderOf(claim)) {
            throw violation("token " + claim.token + " of " + describe(name) + " went to " + holder(first) + " at "
                            + ApplicationChecks.time(first.timeNanos) + ", and again to " + holder(claim))
                    .rule("token-reused")
                    .key(Long.toString(claim.token))
                    .nodes(first.node, claim.node);
        }
    }

    private void use(String name, Claim use) {
        Lock lock = lockNamed(name);
        Claim highest = lock.highestUse;
        if (highest != null && use.token < highest.token) {
            throw violation(cluster.nameOf(use.node) + " accepted token " + use.token + " of " + describe(name)
                            + ", although " + cluster.nameOf(highest.node) + " accepted token " + highest.token + " at "
                            + ApplicationChecks.time(highest.timeNanos))
                    .rule("stale-token")
                    .key(Long.toString(use.token), Long.toString(highest.token))
                    .nodes(IntStream.of(highest.node, use.node).distinct().toArray());
        }
        if (highest == null || use.token > highest.token) {
            handovers += highest == null ? 0 : 1;
            lock.highestUse = use;
        }
    }

    private Lock lockNamed(String name) {
        return locks.computeIfAbsent(name, absent -> new Lock());
    }

    static String describe(String lock) {
        return lock.isEmpty() ? "the lock" : "lock " + lock;
    }

    private String holder(Claim claim) {
        return cluster.nameOf(claim.node) + (claim.thread.isEmpty() ? "" : " (" + claim.thread + ")");
    }

    @Override
    public void finish(long endNanos) {
        if (handovers > 0) {
            idle.finish(endNanos);
        }
    }

    @Override
    public Examined examined() {
        if (handovers > 0) {
            long uncontended = locks.values().stream()
                    .filter(lock -> lock.latest != null && !lock.hasChangedHands)
                    .count();
            return new Examined(
                    handovers, "handovers", uncontended == 0 ? "" : uncontended + " of the locks had no second holder");
        }
        return Examined.nothing(
                (settings.fencing() ? "no lock was used with a second token" : "no lock had a second holder")
                        + "; add a contender, a fault of the holder, or time");
    }
}
