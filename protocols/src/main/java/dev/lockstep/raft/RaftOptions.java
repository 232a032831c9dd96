package dev.lockstep.raft;

import static dev.lockstep.protocol.OptionChecks.requireSchedulable;

import dev.lockstep.node.Automatic;
import dev.lockstep.node.AutomaticFields;
import dev.lockstep.node.ExtraValue;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.AtEdges;
import dev.lockstep.protocol.AtEdges.Guarantees;
import dev.lockstep.protocol.DerivedTimeouts;
import dev.lockstep.protocol.ExtraOptions;
import dev.lockstep.protocol.FailureDetection;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The options of Raft's servers and clients. Start from {@link #DEFAULTS} and use the {@code with} methods, which
 * return modified copies and throw {@link IllegalArgumentException} if the result is invalid.
 *
 * @param electionTimeoutMin the lower bound of the election timeout. With {@code auto}, it is 1 s, which a run lengthens for
 *     slow links, CPUs and disks unless {@code electionTimeoutMax} is set
 * @param electionTimeoutMax the upper bound of the election timeout, which is sampled uniformly between the bounds
 *     (§5.2). With {@code auto}, it is 2 s, or twice a lower bound that the run has lengthened
 * @param heartbeatInterval the interval at which a leader sends to idle followers; below {@code electionTimeoutMin}. With
 *     {@code auto}, it is 150 ms, which a run lengthens for slow links, CPUs and disks
 * @param elections PreVote, CheckQuorum, leader stickiness and leadership transfer
 * @param persistence whether a server blocks while it syncs its log
 * @param replication batching, pipelining and flow control of AppendEntries
 * @param snapshots when servers take snapshots, and how leaders send them
 * @param sessions when client sessions expire
 * @param reads how read-only operations are served
 * @param retryTimeout how long a client waits for a response before it retries, subject to flow control. With
 *     {@code auto}, a run uses {@code electionTimeoutMin}, or four of the longest round trips if that is longer, as far
 *     as {@code requests.maxBackoff} and {@code sessions.timeout} allow. The accessor then returns 1 s
 * @param searchInterval how long a client that is searching for the leader waits before it tries the next server,
 *     whether or not the previous one has responded. A handshake backs off. With {@code auto}, it is 50 ms, which a run
 *     lengthens for slow links, CPUs and disks
 * @param giveUpAfter how long a client retries an operation before it abandons it; zero means forever
 * @param membership the initial configuration, and the membership change algorithm
 * @param initialState the term, leader and logs with which the run begins
 * @param tickTimers whether servers measure time in ticks of one heartbeat interval, each with its own phase, as etcd
 *     does
 * @param leaderPriorities one priority per server or location, or empty. A leader transfers leadership to an up-to-date
 *     voter with a higher priority
 * @param requests request routing and overload control
 * @param witnesses the servers or locations that vote and store log metadata, but hold no data, serve no clients and
 *     never lead
 * @param quiescence whether an idle group stops its heartbeats and timers
 * @param guards etcd's guards and limits. Zero disables each
 * @param extra the parameters that a variant of the protocol reads, or null
 * @param automatic internal: the timeouts that are unset
 */
@AtEdges(Guarantees.ALL)
public record RaftOptions(
        // elections may never end if these are close to each other (§5.6, §9.3)
        @Automatic @AtEdges(Guarantees.SAFETY) Duration electionTimeoutMin,
        @Automatic @AtEdges(Guarantees.SAFETY) Duration electionTimeoutMax,
        @Automatic @AtEdges(Guarantees.SAFETY) Duration heartbeatInterval,
        ElectionOptions elections,
        Persistence persistence,
        ReplicationOptions replication,
        SnapshotOptions snapshots,
        SessionOptions sessions,
        ReadOptions reads,
        @Automatic Duration retryTimeout,
        @Automatic Duration searchInterval,
        Duration giveUpAfter,
        MembershipOptions membership,
        InitialState initialState,
        boolean tickTimers,
        List<Integer> leaderPriorities,
        RequestOptions requests,
        List<Integer> witnesses,
        QuiescenceOptions quiescence,
        @AtEdges(Guarantees.SAFETY) GuardOptions guards,
        @Nullable SortedMap<String, ExtraValue> extra,
        @Internal AutomaticFields automatic)
        implements ExtraOptions, FailureDetection.Options, DerivedTimeouts {

    private static final String ELECTION_TIMEOUT_MIN = "electionTimeoutMin";
    private static final String ELECTION_TIMEOUT_MAX = "electionTimeoutMax";
    private static final String HEARTBEAT_INTERVAL = "heartbeatInterval";
    private static final String RETRY_TIMEOUT = "retryTimeout";
    private static final String SEARCH_INTERVAL = "searchInterval";
    private static final Duration USUAL_RETRY = Duration.ofSeconds(1);

    /** With fewer ticks, the minimum election timeout could expire between two heartbeats. */
    private static final int MIN_ELECTION_TICKS = 3;

    /** The default options, which apply wherever a scenario sets no value. */
    public static final RaftOptions DEFAULTS = new RaftOptions(
            AutomaticTimeouts.MIN_ELECTION,
            // A range as wide as the minimum timeout makes split votes rare even with 150 ms round trips (§9.3).
            AutomaticTimeouts.MIN_ELECTION.multipliedBy(2),
            AutomaticTimeouts.MIN_HEARTBEAT,
            ElectionOptions.DEFAULTS,
            // As in production systems: a slow disk must not delay heartbeats.
            Persistence.BACKGROUND,
            ReplicationOptions.DEFAULTS,
            SnapshotOptions.DEFAULTS,
            SessionOptions.DEFAULTS,
            ReadOptions.DEFAULTS,
            // As long as the election timeout; see derivedFor.
            USUAL_RETRY,
            AutomaticTimeouts.MIN_SEARCH,
            // If clients never give up, every operation ends with a known outcome.
            Duration.ZERO,
            MembershipOptions.DEFAULTS,
            // A new cluster.
            InitialState.NONE,
            false,
            List.of(),
            RequestOptions.DEFAULTS,
            List.of(),
            QuiescenceOptions.DEFAULTS,
            GuardOptions.NONE,
            null,
            AutomaticFields.of(
                    ELECTION_TIMEOUT_MIN, ELECTION_TIMEOUT_MAX, HEARTBEAT_INTERVAL, RETRY_TIMEOUT, SEARCH_INTERVAL));

    /**
     * Validates the options.
     *
     * @throws IllegalArgumentException if a value is out of range or contradicts another
     */
    @Internal
    public RaftOptions {
        extra = ExtraOptions.copyOf(extra);
        requireAbove("electionTimeoutMin", electionTimeoutMin, Duration.ZERO, "zero");
        requireAtLeast("electionTimeoutMax", electionTimeoutMax, electionTimeoutMin, "electionTimeoutMin");
        requireAbove("heartbeatInterval", heartbeatInterval, Duration.ZERO, "zero");
        // derivedFor lengthens an unset interval only as far as electionTimeoutMin allows
        Duration heartbeat =
                automatic.contains(HEARTBEAT_INTERVAL) ? AutomaticTimeouts.MIN_HEARTBEAT : heartbeatInterval;
        if (heartbeat.compareTo(electionTimeoutMin) >= 0) {
            throw new IllegalArgumentException("heartbeatInterval=" + heartbeat + " must be below electionTimeoutMin="
                    + electionTimeoutMin + ", or followers time out between heartbeats");
        }
        requireAbove("retryTimeout", retryTimeout, Duration.ZERO, "zero");
        requireAbove("searchInterval", searchInterval, Duration.ZERO, "zero");
        requireAtLeast("giveUpAfter", giveUpAfter, Duration.ZERO, "zero");
        requireSchedulable("searchInterval", searchInterval, 1);
        requireSchedulable("giveUpAfter", giveUpAfter, 1);
        // derivedFor lengthens an unset timeout only as far as these options allow
        Duration shortestRetry = automatic.contains(RETRY_TIMEOUT)
                ? Collections.min(List.of(electionTimeoutMin, USUAL_RETRY))
                : retryTimeout;
        sessions.validate(shortestRetry);
        requests.validate(shortestRetry);
        quiescence.validate(reads);
        elections.adaptive().validate(electionTimeoutMin, reads);
        if (tickTimers) {
            requireTicks(electionTimeoutMin, heartbeat);
        }
        if (reads.mode() == ReadMode.LEASE) {
            requireLease(elections, heartbeat, leaseNanos(electionTimeoutMin, heartbeat, tickTimers, reads));
        }
        leaderPriorities = List.copyOf(leaderPriorities);
        witnesses = List.copyOf(witnesses);
        if (!leaderPriorities.isEmpty() && !elections.leadershipTransfer()) {
            throw new IllegalArgumentException(
                    "leaderPriorities=" + leaderPriorities + " must be empty unless elections.leadershipTransfer=true");
        }
    }

    @Internal
    @Override
    public RaftOptions derivedFor(Environment environment) {
        AutomaticTimeouts derived = new AutomaticTimeouts(environment, replication, persistence);
        return edited(draft -> {
            if (hasAutomaticElectionTimeouts()) {
                draft.electionTimeoutMin = derived.election();
                draft.electionTimeoutMax = derived.election().multipliedBy(2);
            }
            if (automatic.contains(HEARTBEAT_INTERVAL)) {
                draft.heartbeatInterval = derived.heartbeat(draft.electionTimeoutMin);
            }
            if (automatic.contains(SEARCH_INTERVAL)) {
                draft.searchInterval = derived.search(draft.electionTimeoutMin);
            }
            if (automatic.contains(RETRY_TIMEOUT)) {
                Duration wanted = derived.retry(draft.electionTimeoutMin);
                draft.retryTimeout = Collections.min(List.of(
                        wanted,
                        sessions.areTimed() ? Duration.ofNanos(sessions.tickNanos()) : wanted,
                        requests.maxBackoff().isZero() ? wanted : requests.maxBackoff()));
            }
        });
    }

    /** Returns whether neither the election timeouts nor the heartbeat interval are set. */
    boolean hasAutomaticTimers() {
        return hasAutomaticElectionTimeouts() && automatic.contains(HEARTBEAT_INTERVAL);
    }

    private boolean hasAutomaticElectionTimeouts() {
        return automatic.contains(ELECTION_TIMEOUT_MIN) && automatic.contains(ELECTION_TIMEOUT_MAX);
    }

    @Internal
    @Override
    public @Nullable FailureDetection failureDetection() {
        return quiescence.enabled() ? quiescence.detection() : null;
    }

    /** Returns whether a server is one of the {@link #witnesses}. */
    public boolean isWitness(int server) {
        return !witnesses.isEmpty() && witnesses.contains(server);
    }

    /** Returns whether clients may send requests to a server. */
    @Internal
    public boolean isEndpoint(int server) {
        return requests.isEndpoint(server) && !isWitness(server);
    }

    /** Returns the nth of the servers that clients may use, wrapping around. */
    @Internal
    public int endpoint(int n, int servers) {
        if (witnesses.isEmpty() || !requests.members().isEmpty()) {
            return requests.memberOf(n, servers);
        }
        int[] endpoints = IntStream.range(0, servers).filter(this::isEndpoint).toArray();
        return endpoints[n % endpoints.length];
    }

    int priorityOf(int server) {
        return leaderPriorities.isEmpty() ? 0 : leaderPriorities.get(server);
    }

    /** Returns the duration of a leader lease on the leader's clock. */
    long leaseNanos() {
        return leaseNanos(electionTimeoutMin, heartbeatInterval, tickTimers, reads);
    }

    private static long leaseNanos(Duration electionTimeoutMin, Duration tick, boolean tickTimers, ReadOptions reads) {
        // The first tick of a timeout may occur immediately.
        long shortestNanos =
                tickTimers ? (ticks(electionTimeoutMin, tick) - 1) * tick.toNanos() : electionTimeoutMin.toNanos();
        return (long) (shortestNanos / (1 + reads.clockDriftBound()));
    }

    /** Avoids {@link Duration#dividedBy(Duration)}, which uses decimals, because each copy of the options is validated. */
    private static long ticks(Duration timeout, Duration tick) {
        return timeout.toNanos() / tick.toNanos();
    }

    private static void requireTicks(Duration electionTimeoutMin, Duration tick) {
        if (ticks(electionTimeoutMin, tick) < MIN_ELECTION_TICKS) {
            throw new IllegalArgumentException("electionTimeoutMin=" + electionTimeoutMin + " must be at least "
                    + MIN_ELECTION_TICKS + " times heartbeatInterval=" + tick + " with tickTimers=true");
        }
    }

    private static void requireLease(ElectionOptions elections, Duration heartbeatInterval, long leaseNanos) {
        if (!elections.stickiness()) {
            throw new IllegalArgumentException("reads.mode=LEASE must not be combined with elections.stickiness=false:"
                    + " a lease is safe only if no server votes for another leader before it expires");
        }
        if (heartbeatInterval.toNanos() >= leaseNanos) {
            throw new IllegalArgumentException("reads.mode=LEASE needs heartbeatInterval=" + heartbeatInterval
                    + " below electionTimeoutMin / (1 + reads.clockDriftBound)=" + Duration.ofNanos(leaseNanos)
                    + ", or leases expire before they are renewed");
        }
    }

    /** Returns a copy with the given election timeout range and heartbeat interval. */
    public RaftOptions withTimeouts(Duration electionMin, Duration electionMax, Duration heartbeat) {
        return edited(draft -> {
            draft.electionTimeoutMin = electionMin;
            draft.electionTimeoutMax = electionMax;
            draft.heartbeatInterval = heartbeat;
            draft.automatic = automatic
                    .without(ELECTION_TIMEOUT_MIN)
                    .without(ELECTION_TIMEOUT_MAX)
                    .without(HEARTBEAT_INTERVAL);
        });
    }

    /** Returns a copy with the given election options. */
    public RaftOptions withElections(ElectionOptions other) {
        return edited(draft -> draft.elections = other);
    }

    /** Returns a copy with the given persistence mode. */
    public RaftOptions withPersistence(Persistence other) {
        return edited(draft -> draft.persistence = other);
    }

    /** Returns a copy with the given replication options. */
    public RaftOptions withReplication(ReplicationOptions other) {
        return edited(draft -> draft.replication = other);
    }

    /**
     * Returns a copy with the given batch delay, and the given limits on the entries and bytes in one AppendEntries.
     */
    public RaftOptions withBatches(Duration delay, int maxEntries, int maxBytes) {
        return withReplication(replication.withBatches(delay, maxEntries, maxBytes));
    }

    /** Returns a copy with the given limit on the entries in flight to each follower. */
    public RaftOptions withPipelineEntries(int entries) {
        return withReplication(replication.withPipeline(entries, replication.pipelineBytes()));
    }

    /** Returns a copy with the given snapshot options. */
    public RaftOptions withSnapshots(SnapshotOptions other) {
        return edited(draft -> draft.snapshots = other);
    }

    /** Returns a copy with the given session options. */
    public RaftOptions withSessions(SessionOptions other) {
        return edited(draft -> draft.sessions = other);
    }

    /** Returns a copy with the given read options. */
    public RaftOptions withReads(ReadOptions other) {
        return edited(draft -> draft.reads = other);
    }

    /** Returns a copy with the given {@link #retryTimeout}, {@link #searchInterval} and {@link #giveUpAfter}. */
    public RaftOptions withClients(Duration retry, Duration search, Duration giveUp) {
        return edited(draft -> {
            draft.retryTimeout = retry;
            draft.automatic = automatic.without(RETRY_TIMEOUT).without(SEARCH_INTERVAL);
            draft.searchInterval = search;
            draft.giveUpAfter = giveUp;
        });
    }

    /** Returns a copy with the given membership options. */
    public RaftOptions withMembership(MembershipOptions other) {
        return edited(draft -> draft.membership = other);
    }

    /** Returns a copy with the given initial state. */
    public RaftOptions withInitialState(InitialState state) {
        return edited(draft -> draft.initialState = state);
    }

    /** Returns a copy with {@link #tickTimers} enabled or disabled. */
    public RaftOptions withTickTimers(boolean enabled) {
        return edited(draft -> draft.tickTimers = enabled);
    }

    /** Returns a copy with the given leader priorities, one per server. */
    public RaftOptions withLeaderPriorities(List<Integer> priorities) {
        return edited(draft -> draft.leaderPriorities = priorities);
    }

    /** Returns a copy with the given request options. */
    public RaftOptions withRequests(RequestOptions other) {
        return edited(draft -> draft.requests = other);
    }

    /** Returns a copy in which the given servers are the witnesses. */
    public RaftOptions withWitnesses(List<Integer> servers) {
        return edited(draft -> draft.witnesses = servers);
    }

    /** Returns a copy with the given quiescence options. */
    public RaftOptions withQuiescence(QuiescenceOptions other) {
        return edited(draft -> draft.quiescence = other);
    }

    /** Returns the guards and limits. */
    @Internal
    @Override
    public GuardOptions guards() {
        return guards;
    }

    RaftOptions withGuards(GuardOptions other) {
        return edited(draft -> draft.guards = other);
    }

    private RaftOptions edited(Consumer<Draft> change) {
        Draft draft = new Draft(this);
        change.accept(draft);
        return draft.finished();
    }

    private static void requireAbove(String name, Duration value, Duration bound, String boundName) {
        if (value.compareTo(bound) <= 0) {
            throw new IllegalArgumentException(name + "=" + value + " must be above " + boundName);
        }
    }

    private static void requireAtLeast(String name, Duration value, Duration bound, String boundName) {
        if (value.compareTo(bound) < 0) {
            throw new IllegalArgumentException(
                    name + "=" + value + " must not be below " + boundName + (bound.isZero() ? "" : "=" + bound));
        }
    }

    /** A mutable copy of the options. */
    private static final class Draft {
        private Duration electionTimeoutMin;
        private Duration electionTimeoutMax;
        private Duration heartbeatInterval;
        private ElectionOptions elections;
        private Persistence persistence;
        private ReplicationOptions replication;
        private SnapshotOptions snapshots;
        private SessionOptions sessions;
        private ReadOptions reads;
        private Duration retryTimeout;
        private Duration searchInterval;
        private Duration giveUpAfter;
        private MembershipOptions membership;
        private InitialState initialState;
        private boolean tickTimers;
        private List<Integer> leaderPriorities;
        private RequestOptions requests;
        private List<Integer> witnesses;
        private QuiescenceOptions quiescence;
        private GuardOptions guards;
        private @Nullable SortedMap<String, ExtraValue> extra;
        private AutomaticFields automatic;

        Draft(RaftOptions original) {
            electionTimeoutMin = original.electionTimeoutMin;
            electionTimeoutMax = original.electionTimeoutMax;
            heartbeatInterval = original.heartbeatInterval;
            elections = original.elections;
            persistence = original.persistence;
            replication = original.replication;
            snapshots = original.snapshots;
            sessions = original.sessions;
            reads = original.reads;
            retryTimeout = original.retryTimeout;
            searchInterval = original.searchInterval;
            giveUpAfter = original.giveUpAfter;
            membership = original.membership;
            initialState = original.initialState;
            tickTimers = original.tickTimers;
            leaderPriorities = original.leaderPriorities;
            requests = original.requests;
            witnesses = original.witnesses;
            quiescence = original.quiescence;
            guards = original.guards;
            extra = original.extra;
            automatic = original.automatic;
        }

        RaftOptions finished() {
            return new RaftOptions(
                    electionTimeoutMin,
                    electionTimeoutMax,
                    heartbeatInterval,
                    elections,
                    persistence,
                    replication,
                    snapshots,
                    sessions,
                    reads,
                    retryTimeout,
                    searchInterval,
                    giveUpAfter,
                    membership,
                    initialState,
                    tickTimers,
                    leaderPriorities,
                    requests,
                    witnesses,
                    quiescence,
                    guards,
                    extra,
                    automatic);
        }
    }
}
