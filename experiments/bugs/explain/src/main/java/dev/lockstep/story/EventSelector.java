package dev.lockstep.story;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.Trigger;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Telling.Weight;
import dev.lockstep.scenario.Violation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Selects the events of a causal trace by score. An event scores higher if it is major or rare, is related to the
 * violation, lies in the violation's causal past, and is recent.
 */
final class EventSelector {

    /** Events within this interval count as simultaneous and may be merged into one sentence. */
    static final long SAME_TIME_NANOS = 300_000_000;

    private static final double MIN_SCORE = 3;
    private static final double REPETITION_PENALTY = 2.5;
    /** The bonus for nodes that the violation names, and the penalty for all others. */
    private static final double NAMED_NODE_BONUS = 1;

    /**
     * The penalty for events outside the causal past. They are not excluded, because the violation may be a conflict
     * with one of them.
     */
    private static final double CONCURRENT_PENALTY = 2;

    private static final double SHARED_VALUE_BONUS = 4;
    private static final double MAJOR_SCORE = 8;
    private static final double MINOR_SCORE = 1.5;
    private static final double FAULT_BONUS = 4;
    /** The score of a conflicting operation: above a major event, below a fault. */
    private static final double CONFLICT_SCORE = MAJOR_SCORE + FAULT_BONUS / 2;
    /** The score of a membership change that determines a quorum of the violation, however old it is. */
    private static final double VOTER_CHANGE_SCORE = MAJOR_SCORE + 3 * SHARED_VALUE_BONUS;
    /** The score of a fault after which a node of the violation emits nothing: above any other fault. */
    private static final double SILENCING_FAULT_SCORE = MAJOR_SCORE + 2 * FAULT_BONUS;

    /** The penalty for each later major event. */
    private static final double AGE_PENALTY = 0.3;

    private static final double MAX_AGE_PENALTY = 6;

    private final Recording recording;
    private final EventFormatter formatter;
    private final ViolationScope scope;
    private final CausalPast past;

    private final @Nullable Violation violation;

    EventSelector(Recording recording, EventFormatter formatter, ViolationScope scope, CausalPast past) {
        this.recording = recording;
        this.formatter = formatter;
        this.scope = scope;
        this.past = past;

        this.violation = recording.violation();
    }

    /**
     * A candidate event for the trace, with its score and its penalty per repetition.
     *
     * @param period equal for events that no crash or restart separates; the violating event and each membership change have their own
     */
    record Candidate(
            ObservedEvent observed,
            EventFormatter.Description description,
            double score,
            double repetitionPenalty,
            long period) {

        /** Returns whether another node does the same at about the same time, so that one sentence covers both. */
        boolean canMergeWith(Candidate other) {
            return period == other.period
                    && !isOfApplication()
                    && description.needsSubject()
                    && other.description.needsSubject()
                    && description.clause().equals(other.description.clause())
                    && observed.node() != other.observed.node()
                    && Math.abs(observed.timeNanos() - other.observed.timeNanos()) <= SAME_TIME_NANOS;
        }

        /** Returns whether this is an application's event. Their order and times matter, so each has its own line. */
        boolean isOfApplication() {
            return observed.payload() instanceof ApplicationEvent;
        }

        private String kind() {
            return observed.payload().getClass().getName() + " " + observed.node();
        }
    }

    /** Returns the highest-scoring events in chronological order. */
    List<Candidate> select(int limit) {
        List<Candidate> candidates = new ArrayList<>();
        // a violation detected at the end of a run may have occurred long before
        long endNanos =
                recording.conflict().map(found -> found.last().timeNanos()).orElse(scope.latestNanos());
        List<ObservedEvent> notables = recording.relevantEvents().stream()
                .filter(observed -> observed.timeNanos() <= endNanos)
                .toList();
        // in order, because a narrator may learn from earlier events
        List<EventFormatter.Description> descriptions =
                notables.stream().map(formatter::describe).toList();
        double laterFaults = 0;
        double laterMajorEvents = 0;
        Multiset<List<Integer>> laterOfApplication = HashMultiset.create();
        Set<Object> relatedKinds = notables.stream()
                .filter(observed -> !scope.facts().keys().isEmpty() && sharedValues(observed) > 0)
                .map(NotableEvents::kindOf)
                .collect(Collectors.toSet());
        Set<ObservedEvent> silencing = silencingFaults(notables, descriptions);
        boolean hasViolatingEvent = notables.stream().anyMatch(this::isViolating);
        Set<Object> laterKinds = new HashSet<>();
        for (int i = notables.size() - 1; i >= 0; i--) {
            ObservedEvent observed = notables.get(i);
            EventFormatter.Description description = descriptions.get(i);
            boolean isOfApplication = observed.payload() instanceof ApplicationEvent;
            // a node's last event of each name is the state that an invariant compares with, however old it is
            boolean isLatest =
                    isOfApplication && !isViolating(observed) && laterKinds.add(NotableEvents.kindOf(observed));
            // if the violation is about one message or token, the node's same events about others only distract
            if (description.weight() == Weight.DETAIL
                    || (isOfApplication
                            && !(isLatest && hasViolatingEvent)
                            && !isViolating(observed)
                            && sharedValues(observed) == 0
                            && relatedKinds.contains(NotableEvents.kindOf(observed)))) {
                continue;
            }
            boolean isFault = observed.payload() instanceof FaultEvent.Began;
            // a fault is not outdated by the elections that it causes
            double age = isFault ? laterFaults++ : isDecision(observed) ? 0 : laterMajorEvents;
            // an application's event is outdated only by equally related ones of its node, which may have stalled long
            // ago
            double agePenalty = isOfApplication
                    ? laterOfApplication.add(List.of(observed.node(), sharedValues(observed)), 1)
                    : AGE_PENALTY * age;
            double score = score(observed, description) - (isLatest ? 0 : Math.min(MAX_AGE_PENALTY, agePenalty));
            score = silencing.contains(observed) ? SILENCING_FAULT_SCORE : score;
            if (score >= MIN_SCORE) {
                // two related events of one node may be the contradiction itself, so repetition costs less
                double repetitionPenalty =
                        isOfApplication ? 0 : REPETITION_PENALTY / (sharedValues(observed) > 0 ? 3 : 1);
                long period = isViolating(observed) ? -1 : recording.recorder().periodOf(observed);
                candidates.add(new Candidate(observed, description, score, repetitionPenalty, period));
            }
            laterMajorEvents += description.weight() == Weight.TURN && !isOfApplication ? 1 : 0;
        }
        addVoterChanges(candidates, notables);
        return chosen(candidates, limit);
    }

    /** Returns the first fault after the last application event of each node of the violation. */
    private Set<ObservedEvent> silencingFaults(
            List<ObservedEvent> events, List<EventFormatter.Description> descriptions) {
        Set<ObservedEvent> faults = Sets.newIdentityHashSet();
        Set<Integer> nodes = new HashSet<>();
        ObservedEvent nextFault = null;
        for (int i = events.size() - 1; i >= 0; i--) {
            ObservedEvent observed = events.get(i);
            boolean isFault = observed.payload() instanceof NodeLifecycle.Crashed
                    || observed.payload() instanceof NodeLifecycle.Exited
                    || observed.payload() instanceof NodeLifecycle.Failed
                    || (observed.payload() instanceof FaultEvent.Began began && !(began.fault() instanceof Trigger));
            if (isFault && descriptions.get(i).weight() != Weight.DETAIL) {
                nextFault = observed;
            } else if (observed.payload() instanceof ApplicationEvent
                    && scope.names(observed.node())
                    && nodes.add(observed.node())
                    && nextFault != null) {
                faults.add(nextFault);
            }
        }
        return faults;
    }

    private void addVoterChanges(List<Candidate> candidates, List<ObservedEvent> events) {
        for (VoterChanges.Change change : new VoterChanges(recording).behind(decisiveEvents(events))) {
            ObservedEvent origin = change.origin();
            candidates.removeIf(candidate -> candidate.observed().number() == origin.number());
            EventFormatter.Description description = new EventFormatter.Description(Weight.TURN, change.clause(), true);
            candidates.add(new Candidate(origin, description, VOTER_CHANGE_SCORE, 0, -1 - origin.number()));
        }
    }

    /** Returns, for each node of the violation, the violating event or else the last of its most related events. */
    private Collection<ObservedEvent> decisiveEvents(List<ObservedEvent> events) {
        Comparator<ObservedEvent> relevance = Comparator.comparing(this::isViolating)
                .thenComparingInt(observed -> scope.sharedWith(observed.payload()))
                .thenComparingLong(ObservedEvent::number);
        return events.stream()
                .filter(observed -> scope.names(observed.node()))
                .filter(observed -> violation == null || observed.event() <= violation.event())
                .collect(Collectors.toMap(
                        ObservedEvent::node, observed -> observed, BinaryOperator.maxBy(relevance), TreeMap::new))
                .values();
    }

    /**
     * Greedily picks the highest scores. Each pick lowers the score of other events of the same class and node. Half of
     * the sentences go to an application's events first, because many faults would otherwise displace them all.
     */
    private static List<Candidate> chosen(List<Candidate> candidates, int limit) {
        List<Candidate> remaining = new ArrayList<>(candidates);
        List<Candidate> chosen = candidates.stream()
                .filter(Candidate::isOfApplication)
                .sorted(Comparator.comparingDouble(Candidate::score).reversed())
                .limit(limit / 2)
                .collect(Collectors.toCollection(ArrayList::new));
        remaining.removeAll(chosen);
        Map<String, Integer> picks = new TreeMap<>();
        for (int sentence = chosen.size(); sentence < limit; sentence++) {
            Candidate best = null;
            double bestScore = MIN_SCORE;
            for (Candidate candidate : remaining) {
                double score =
                        candidate.score() - candidate.repetitionPenalty() * picks.getOrDefault(candidate.kind(), 0);
                if (score > bestScore) {
                    best = candidate;
                    bestScore = score;
                }
            }
            if (best == null) {
                break;
            }
            Candidate next = best;
            remaining.removeIf(
                    candidate -> (candidate.equals(next) || candidate.canMergeWith(next)) && chosen.add(candidate));
            picks.merge(best.kind(), 1, Integer::sum);
        }
        chosen.sort(Comparator.comparingLong(candidate -> candidate.observed().number()));
        return chosen;
    }

    private int sharedValues(ObservedEvent observed) {
        int shared = scope.sharedWith(observed.payload());
        return isDecision(observed) ? Math.max(2, shared) : shared;
    }

    private boolean isDecision(ObservedEvent observed) {
        return recording.indexEvents().isDecision(observed);
    }

    private boolean isViolating(ObservedEvent observed) {
        return violation != null && observed.event() == violation.event() && observed.node() == violation.node();
    }

    private double score(ObservedEvent observed, EventFormatter.Description description) {
        Conflict conflict = recording.conflict().orElse(null);
        if (conflict != null && observed.payload() instanceof ClientEvent client) {
            return conflict.shown().stream().anyMatch(shown -> shown.id() == client.operationId()) ? CONFLICT_SCORE : 0;
        }
        int shared = sharedValues(observed);
        double score = SHARED_VALUE_BONUS * Math.min(3, shared);
        if (description.weight() == Weight.TURN) {
            score += MAJOR_SCORE;
        } else if (description.weight() == Weight.STEP) {
            score += MINOR_SCORE;
        } else {
            score += rarityScore(observed);
        }
        if (observed.payload() instanceof ClientEvent && shared == 0) {
            return 0;
        } else if (observed.payload() instanceof FaultEvent) {
            score += FAULT_BONUS;
        }
        score += scope.names(observed.node()) ? NAMED_NODE_BONUS : -NAMED_NODE_BONUS;
        if (shared == 0 && !past.contains(observed.node(), observed.event())) {
            score -= CONCURRENT_PENALTY;
        }
        return isViolating(observed) ? score + SHARED_VALUE_BONUS : score;
    }

    /** Scores an event that the protocol does not describe: a rare one counts as major. */
    private double rarityScore(ObservedEvent observed) {
        return recording.isMajor(observed) ? MAJOR_SCORE : 0;
    }
}
