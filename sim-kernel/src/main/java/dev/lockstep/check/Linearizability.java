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
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a history is linearizable: whether each operation can be given a moment between its invocation and its
 * completion such that, carried out at those moments, the operations give the results that clients saw (Herlihy and Wing,
 * 1990).
 *
 * <p>An operation that is pending, or whose client gave up, may have any such moment from its invocation on, or none. One
 * that failed has none. Operations that are simultaneous to the nanosecond count as overlapping.
 *
 * <p>Each part of the state is decided by itself. Whoever knows in which order the system carried out its operations can say
 * so: where that order explains the answers, the part is decided in linear time. Where it does not, or nobody names one,
 * contradictions between few operations are looked for, if the model is a {@link ValueModel}; what is left is searched.
 *
 * @param <O> what clients ask for
 * @param <R> what they get
 * @param <S> the state of one part
 */
public final class Linearizability<O, R, S> {

    private final SequentialModel<O, R, S> model;
    private final int configurationLimit;

    /**
     * A checker.
     *
     * @param configurationLimit how many configurations of one part of the state are looked at before the check gives
     *     up, at least 1. It bounds time and memory: the problem is NP-complete (Gibbons and Korach, 1997), but a system
     *     under a realistic load comes nowhere near
     */
    public Linearizability(SequentialModel<O, R, S> model, int configurationLimit) {
        if (configurationLimit < 1) {
            throw new IllegalArgumentException("configurationLimit=" + configurationLimit + " must be at least 1");
        }
        this.model = model;
        this.configurationLimit = configurationLimit;
    }

    /** Checks a history. A part that is not linearizable prevails over one that is undecided. */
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
     * Checks a history part by part, up to the first one that is not linearizable.
     *
     * @param order ids of operations in the order in which they are said to have taken place; null if nobody says. Those that
     *     only read need not be there, and ids that the history does not have are passed over. A wrong order costs time and
     *     changes no verdict
     */
    public Judgement<O, R> judge(History<O, R> history, long @Nullable [] order) {
        int[] ranks = order == null ? null : ranks(history, order);
        List<Open> open = new ArrayList<>();
        for (PartOperations part : parts(history)) {
            PartCheck<O, R, S> check = new PartCheck<>(history, model, part, configurationLimit);
            if (!check.isProvenBy(ranks)) {
                Contradiction<O, R> contradiction = check.decide();
                if (contradiction != null) {
                    return new Judgement<>(contradiction, open);
                } else if (check.gaveUp()) {
                    open.add(new Open(part.part(), part.count(), check.looked()));
                }
            }
        }
        return new Judgement<>(null, open);
    }

    /** As {@link #judge}, but reports every part, with its linearization if it has one. */
    @Internal
    public void judgeEach(History<O, R> history, long @Nullable [] order, Consumer<PartJudgement<O, R>> results) {
        int[] ranks = order == null ? null : ranks(history, order);
        for (PartOperations part : parts(history)) {
            PartCheck<O, R, S> check = new PartCheck<>(history, model, part, configurationLimit);
            Contradiction<O, R> contradiction = check.isProvenBy(ranks) ? null : check.decide();
            results.accept(new PartJudgement<>(
                    part.part(),
                    contradiction,
                    check.gaveUp() ? new Open(part.part(), part.count(), check.looked()) : null,
                    Arrays.stream(check.linearization())
                            .mapToObj(history::entry)
                            .toList()));
        }
    }

    /** By position in the history: the place in the order, from 1, or 0 if the operation is not there. */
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

    /** The operations that matter, by part, in the order in which these come up. */
    @LookupOnly("parts are numbered in the order of the history")
    private List<PartOperations> parts(History<O, R> history) {
        List<PartOperations> parts = new ArrayList<>();
        Map<Object, PartOperations> known = new HashMap<>();
        int[] positions = history.byInvocation();
        for (int position : positions) {
            O operation = history.operation(position);
            boolean isAnswered = history.completion(position) == Completion.OK;
            boolean isReadOnly = model.isReadOnly(operation);
            // a read that told nobody what it read is no evidence of anything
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
