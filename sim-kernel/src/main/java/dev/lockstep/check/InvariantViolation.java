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
 * An invariant did not hold. The message is for people; tools read the {@linkplain #facts facts}, which are all optional:
 *
 * <pre>{@code
 * throw violation("term " + term + " has two leaders").rule("two-leaders").nodes(other, node).term(term);
 * }</pre>
 *
 * <p>Each such method returns a copy with the fact added. The host that ran the nodes adds where in the run it was.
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

    /** A violation that does not yet know where in the run it happened. */
    public InvariantViolation(String invariant, String detail) {
        this(invariant, detail, null);
    }

    /** A violation that an exception or an error led to. */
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

    /** The same violation with its place in the run. */
    public InvariantViolation at(long seed, long timeNanos, long event, int node) {
        InvariantViolation located =
                new InvariantViolation(invariant, detail, getCause(), facts, seed, timeNanos, event, node);
        located.setStackTrace(getStackTrace());
        return located;
    }

    /**
     * Names the rule of the check that was broken. Violations of the same check and rule count as the same failure. Without a name,
     * each statement that creates a violation is a rule of its own.
     *
     * @param rule a constant in lower case with dashes, without ids or other values of the run
     * @throws IllegalArgumentException if it is blank
     */
    public InvariantViolation rule(String rule) {
        if (rule.isBlank()) {
            throw new IllegalArgumentException("rule=\"" + rule + "\" must be a name, such as two-leaders");
        }
        return ruleAt(rule, "");
    }

    /** Sets both parts of the failure's identity, for code that threw. */
    InvariantViolation ruleAt(String rule, String site) {
        return with(draft -> {
            draft.rule = rule;
            draft.site = site;
        });
    }

    /** Adds replicas or clients that are involved, by the ids that the invariant observes. Negative ids are ignored. */
    public InvariantViolation nodes(int... nodes) {
        return with(draft -> Arrays.stream(nodes).forEach(draft.nodes::add));
    }

    /** Adds a set of nodes that are involved, such as a quorum. */
    public InvariantViolation nodes(BitSet nodes) {
        return nodes(nodes.stream().toArray());
    }

    /** Adds the ids of client operations that are involved. */
    public InvariantViolation operation(long... ids) {
        return with(draft -> Arrays.stream(ids).forEach(draft.operations::add));
    }

    /** Adds log indexes or sequence numbers that are involved. */
    public InvariantViolation index(long... indexes) {
        return with(draft -> Arrays.stream(indexes).forEach(draft.indexes::add));
    }

    /** Adds terms, views, ballots or incarnations that are involved. */
    public InvariantViolation term(long... terms) {
        return with(draft -> Arrays.stream(terms).forEach(draft.terms::add));
    }

    /** Adds the ids of rumors or broadcast messages that are involved. */
    public InvariantViolation item(long... ids) {
        return with(draft -> Arrays.stream(ids).forEach(draft.items::add));
    }

    /** Adds keys that are involved. */
    public InvariantViolation key(String... keys) {
        return with(draft -> draft.keys.addAll(List.of(keys)));
    }

    /** States when the property was broken, for a check that detects it later. The causal trace ends at that time. */
    public InvariantViolation occurredAt(long timeNanos) {
        return with(draft -> draft.occurredNanos = timeNanos);
    }

    /** The same violation with another message, for an invariant that adds context to those of its parts. */
    public InvariantViolation withDetail(String detail) {
        return copy(detail, facts);
    }

    /**
     * The violation of one group as the whole run sees it.
     *
     * @param idInRun translates the id that a node has in its group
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

    /** What the violation is about. */
    public ViolationFacts facts() {
        return facts;
    }

    /** Name of the invariant. */
    public String invariant() {
        return invariant;
    }

    /** What did not hold. */
    public String detail() {
        return detail;
    }

    /** Seed of the run. */
    public long seed() {
        return seed;
    }

    /** True time of the violation, or -1. */
    public long timeNanos() {
        return timeNanos;
    }

    /** Number of the dispatched event, counted from 1, or -1. */
    public long event() {
        return event;
    }

    /** The node that the observed event was about, or -1. */
    public int node() {
        return node;
    }

    /** A mutable copy of facts. */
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
