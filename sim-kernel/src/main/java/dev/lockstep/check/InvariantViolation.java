package dev.lockstep.check;

import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when an invariant is violated. The message is for people; tools read the {@linkplain #facts facts}, which are
 * all optional:
 *
 * <pre>{@code
 * throw violation("term " + term + " has two leaders").rule("two-leaders").nodes(other, node).term(term);
 * }</pre>
 *
 * <p>Each of these methods returns a copy with the fact added. The host adds the seed, time, event number and node.
 */
public final class InvariantViolation extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String invariant;
    private final String detail;
    private final ViolationFacts facts;
    private final long seed;
    private final long timeNanos;
    private final long event;
    private final int node;

    /** Creates a violation whose position in the run is not yet known. */
    public InvariantViolation(String invariant, String detail) {
        this(invariant, detail, null);
    }

    /** Creates a violation that was caused by an exception or error. */
    public InvariantViolation(String invariant, String detail, @Nullable Throwable cause) {
        this(invariant, detail, cause, Draft.atSite(ThrowSite.ofCaller()), 0, -1, -1, -1);
    }

    private InvariantViolation(
            String invariant,
            String detail,
            @Nullable Throwable cause,
            ViolationFacts facts,
            long seed,
            long timeNanos,
            long event,
            int node) {
        super(
                event < 0
                        ? invariant + ": " + detail
                        : invariant + ": " + detail + " (seed " + seed + ", event " + event + ", node " + node + ", at "
                                + timeNanos + " ns)",
                cause);
        this.invariant = invariant;
        this.detail = detail;
        this.facts = facts;
        this.seed = seed;
        this.timeNanos = timeNanos;
        this.event = event;
        this.node = node;
    }

    /** Returns a copy with the given position in the run. */
    public InvariantViolation at(long seed, long timeNanos, long event, int node) {
        InvariantViolation located =
                new InvariantViolation(invariant, detail, getCause(), facts, seed, timeNanos, event, node);
        located.setStackTrace(getStackTrace());
        return located;
    }

    /**
     * Names the rule of the check that was violated. Violations of the same check and rule count as the same failure.
     * Without a name, each statement that creates a violation counts as a separate rule.
     *
     * @param rule a constant in lower case with dashes, without ids or other run-specific values
     * @throws IllegalArgumentException if the rule is blank
     */
    public InvariantViolation rule(String rule) {
        if (rule.isBlank()) {
            throw new IllegalArgumentException("rule=\"" + rule + "\" must be a name, such as two-leaders");
        }
        return ruleAt(rule, "");
    }

    /** Sets both parts of the failure's identity, for code that threw. */
    @Internal
    public InvariantViolation ruleAt(String rule, String site) {
        return with(draft -> {
            draft.rule = rule;
            draft.site = site;
        });
    }

    /** Adds the replicas or clients involved, by the ids that the invariant observes. Negative ids are ignored. */
    public InvariantViolation nodes(int... nodes) {
        return with(draft -> Arrays.stream(nodes).forEach(draft.nodes::add));
    }

    /** Adds a set of nodes involved, such as a quorum. */
    public InvariantViolation nodes(BitSet nodes) {
        return nodes(nodes.stream().toArray());
    }

    /** Adds the ids of the client operations involved. */
    public InvariantViolation operation(long... ids) {
        return with(draft -> Arrays.stream(ids).forEach(draft.operations::add));
    }

    /** Adds the log indexes or sequence numbers involved. */
    public InvariantViolation index(long... indexes) {
        return with(draft -> Arrays.stream(indexes).forEach(draft.indexes::add));
    }

    /** Adds the terms, views, ballots or incarnations involved. */
    public InvariantViolation term(long... terms) {
        return with(draft -> Arrays.stream(terms).forEach(draft.terms::add));
    }

    /** Adds the ids of the rumors or broadcast messages involved. */
    public InvariantViolation item(long... ids) {
        return with(draft -> Arrays.stream(ids).forEach(draft.items::add));
    }

    /** Adds the keys involved. */
    public InvariantViolation key(String... keys) {
        return with(draft -> draft.keys.addAll(List.of(keys)));
    }

    /**
     * Sets the time at which the property was violated, for a check that detects this later. The causal trace ends at
     * that time.
     */
    public InvariantViolation occurredAt(long timeNanos) {
        return with(draft -> draft.occurredNanos = timeNanos);
    }

    /**
     * Returns a copy with a different message, for a composite invariant that adds context to the violations of its
     * parts.
     */
    public InvariantViolation withDetail(String detail) {
        return copy(detail, facts);
    }

    /**
     * Translates the violation of one group into the node ids of the whole run.
     *
     * @param idInRun maps a node's id within its group to its id in the run
     */
    @Internal
    public InvariantViolation inGroup(int group, IntUnaryOperator idInRun) {
        return with(draft -> {
            draft.group = group;
            draft.nodes.replaceAll(idInRun::applyAsInt);
        });
    }

    private InvariantViolation with(Consumer<Draft> change) {
        Draft draft = new Draft(facts);
        change.accept(draft);
        return copy(detail, draft.toFacts());
    }

    private InvariantViolation copy(String detail, ViolationFacts facts) {
        InvariantViolation copy =
                new InvariantViolation(invariant, detail, getCause(), facts, seed, timeNanos, event, node);
        copy.setStackTrace(getStackTrace());
        return copy;
    }

    /** Returns the structured facts of the violation. */
    public ViolationFacts facts() {
        return facts;
    }

    /** Returns the name of the violated invariant. */
    public String invariant() {
        return invariant;
    }

    /** Returns the description of the violation, without the invariant's name or the position in the run. */
    public String detail() {
        return detail;
    }

    /** Returns the seed of the run. */
    public long seed() {
        return seed;
    }

    /** Returns the true time of the violation in nanoseconds, or -1 if it is unknown. */
    public long timeNanos() {
        return timeNanos;
    }

    /** Returns the number of the event being dispatched, counted from 1, or -1 if it is unknown. */
    public long event() {
        return event;
    }

    /** Returns the node that the observed event concerned, or -1 if there is none. */
    public int node() {
        return node;
    }

    /** A mutable copy of the facts. */
    private static final class Draft {

        private String rule;
        private String site;
        private final List<Integer> nodes;
        private final List<Long> operations;
        private final List<Long> indexes;
        private final List<Long> terms;
        private final List<String> keys;
        private final List<Long> items;
        private @Nullable Long occurredNanos;
        private @Nullable Integer group;

        Draft(ViolationFacts facts) {
            rule = facts.rule();
            site = facts.site();
            nodes = new ArrayList<>(facts.nodes());
            operations = new ArrayList<>(facts.operations());
            indexes = new ArrayList<>(facts.indexes());
            terms = new ArrayList<>(facts.terms());
            keys = new ArrayList<>(facts.keys());
            items = new ArrayList<>(facts.items());
            occurredNanos = facts.occurredNanos();
            group = facts.group();
        }

        static ViolationFacts atSite(String site) {
            Draft draft = new Draft(ViolationFacts.NONE);
            draft.site = site;
            return draft.toFacts();
        }

        ViolationFacts toFacts() {
            return new ViolationFacts(rule, site, nodes, operations, indexes, terms, keys, items, occurredNanos, group);
        }
    }
}
