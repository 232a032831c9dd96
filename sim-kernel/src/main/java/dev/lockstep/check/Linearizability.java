package dev.lockstep.check;

import dev.lockstep.check.History.Completion;
import dev.lockstep.check.Judgement.Open;
import dev.lockstep.node.Internal;
import dev.lockstep.node.LookupOnly;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A linearizability checker. A history is linearizable if each operation can be assigned an instant between its
 * invocation and its completion such that executing the operations at those instants produces the results that clients
 * observed (Herlihy and Wing, 1990).
 *
 * <p>A pending or indeterminate operation may take effect at any time after its invocation, or never. A failed
 * operation never takes effect. Operations with equal timestamps count as concurrent.
 *
 * <p>Each independent part of the state, such as a key, is checked separately. The caller may supply the order in which
 * the system executed the operations; if that order explains the results, the part is verified in linear time.
 * Otherwise, for a {@link ValueModel}, the checker looks for a contradiction among a few operations. As a last resort
 * it searches for a linearization.
 *
 * @param <O> the type of operations
 * @param <R> the type of results
 * @param <S> the state of one part
 */
public final class Linearizability<O, R, S> {

    private final SequentialModel<O, R, S> model;
    private final int configurationLimit;

    /**
     * Creates a checker for the given sequential specification.
     *
     * @param configurationLimit the maximum number of configurations to explore per part before the part is reported as
     *     undecided; at least 1. The limit bounds time and memory: the problem is NP-complete (Gibbons and Korach,
     *     1997), although realistic workloads stay far from the worst case
     */
    public Linearizability(SequentialModel<O, R, S> model, int configurationLimit) {
        if (configurationLimit < 1) {
            throw new IllegalArgumentException("configurationLimit=" + configurationLimit + " must be at least 1");
        }
        this.model = model;
        this.configurationLimit = configurationLimit;
    }

    /** Checks a history. If one part is not linearizable and another is undecided, the verdict is not linearizable. */
    public Verdict<O, R> check(History<O, R> history) {
        Judgement<O, R> judgement = judge(history, null);
        Contradiction<O, R> contradiction = judgement.contradiction();
        if (contradiction != null) {
            return new Verdict.NotLinearizable<>(contradiction.part(), contradiction.unexplained());
        }
        return judgement.open().isEmpty()
                ? new Verdict.Linearizable<>()
                : new Verdict.Undecided<>(judgement.open().get(0).part());
    }

    /**
     * Checks a history part by part, stopping at the first part that is not linearizable.
     *
     * @param order operation ids in their claimed execution order, or null if the order is unknown. Reads may be
     *     omitted, and ids that are not in the history are ignored. A wrong order costs time but does not change the
     *     verdict
     */
    public Judgement<O, R> judge(History<O, R> history, long @Nullable [] order) {
        return judge(history, order, operations -> {});
    }

    /** Like {@link #judge(History, long[])}, and reports the number of operations in each part that it has finished. */
    @Internal
    public Judgement<O, R> judge(History<O, R> history, long @Nullable [] order, IntConsumer finished) {
        int[] ranks = order == null ? null : ranks(history, order);
        List<Open> open = new ArrayList<>();
        for (PartOperations part : parts(history)) {
            PartCheck<O, R, S> check = new PartCheck<>(history, model, part, configurationLimit);
            if (!check.isProvenBy(ranks)) {
                Contradiction<O, R> contradiction = check.decide();
                if (contradiction != null) {
                    return new Judgement<>(contradiction, open);
                } else if (check.gaveUp()) {
                    open.add(new Open(part.part(), part.count(), check.explored()));
                }
            }
            finished.accept(part.count());
        }
        return new Judgement<>(null, open);
    }

    /** Like {@link #judge}, but reports every part, with its linearization if it has one. */
    @Internal
    public void judgeEach(History<O, R> history, long @Nullable [] order, Consumer<PartJudgement<O, R>> results) {
        int[] ranks = order == null ? null : ranks(history, order);
        for (PartOperations part : parts(history)) {
            PartCheck<O, R, S> check = new PartCheck<>(history, model, part, configurationLimit);
            Contradiction<O, R> contradiction = check.isProvenBy(ranks) ? null : check.decide();
            results.accept(new PartJudgement<>(
                    part.part(),
                    contradiction,
                    check.gaveUp() ? new Open(part.part(), part.count(), check.explored()) : null,
                    Arrays.stream(check.linearization())
                            .mapToObj(history::entry)
                            .toList()));
        }
    }

    /**
     * Returns, for each position in the history, the operation's 1-based rank in the order, or 0 if it is not in the
     * order.
     */
    private static int[] ranks(History<?, ?> history, long[] order) {
        int[] ranks = new int[history.size()];
        for (int i = 0; i < order.length; i++) {
            int position = history.find(order[i]);
            if (position >= 0 && ranks[position] == 0) {
                ranks[position] = i + 1;
            }
        }
        return ranks;
    }

    /** Groups the relevant operations by part, in order of first appearance. */
    @LookupOnly("parts are numbered in the order of the history")
    private List<PartOperations> parts(History<O, R> history) {
        List<PartOperations> parts = new ArrayList<>();
        Map<Object, PartOperations> known = new HashMap<>();
        int[] positions = history.byInvocation();
        for (int position : positions) {
            O operation = history.operation(position);
            boolean isAnswered = history.completion(position) == Completion.OK;
            boolean isReadOnly = model.isReadOnly(operation);
            // a read without a response constrains nothing
            if (history.completion(position) != Completion.FAILED && (isAnswered || !isReadOnly)) {
                Object name = model.part(operation);
                PartOperations part = known.get(name);
                if (part == null) {
                    part = new PartOperations(name);
                    known.put(name, part);
                    parts.add(part);
                }
                part.add(position, isAnswered, isReadOnly);
            }
        }
        return parts;
    }
}
