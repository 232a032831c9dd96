package dev.lockstep.pbft;

import dev.lockstep.protocol.Outcome;
import dev.lockstep.random.Mix;
import dev.lockstep.statemachine.KeyValuePart;
import dev.lockstep.statemachine.OutcomeDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the reply cache, as stored in a checkpoint: the timestamp and result of the last executed
 * request of each client lane.
 *
 * <p>The snapshot is also a partition tree (thesis §5.3.1). The root covers all lanes in index order, each partition
 * has 16 children, and each leaf is a single lane.
 */
public final class AnsweredRequests {

    /** The number of lanes per page. Consecutive checkpoints share unmodified pages. */
    static final int PAGE = KeyValuePart.CHILDREN;

    private static final Page EMPTY_PAGE = new Page(new Answer[PAGE]);

    private final ClientTable.Lanes lanes;
    /** Indexed by lane index divided by {@link #PAGE}. Trailing empty pages may be absent. */
    private final Page[] pages;

    private final long hash;

    AnsweredRequests(ClientTable.Lanes lanes, Page[] pages, long hash) {
        this.lanes = lanes;
        this.pages = pages;
        this.hash = hash;
    }

    /** Returns an empty snapshot over the same lanes. */
    AnsweredRequests empty() {
        return new AnsweredRequests(lanes, new Page[0], 0);
    }

    /** The cached reply of one lane. */
    record Answer(int client, int lane, long timestamp, Outcome outcome) {

        /** Returns this entry's hash. Entry hashes are summed, so the total can be updated incrementally. */
        long hash() {
            return hash(client, lane, timestamp, OutcomeDigest.of(outcome));
        }

        /** Computes an entry's hash from the digest of its outcome. */
        static long hash(int client, int lane, long timestamp, long outcomeDigest) {
            return Mix.mix(Mix.mix((long) client << 32 | lane, timestamp), outcomeDigest);
        }

        long sizeBytes() {
            return 16L + outcome.sizeBytes();
        }
    }

    /**
     * The entries of adjacent lanes.
     *
     * @param answers null for a lane without a cached reply; must not be modified
     */
    record Page(@Nullable Answer[] answers) {}

    /** Returns all cached replies in lane index order. */
    List<Answer> answers() {
        return answers(0, (long) pages.length * PAGE);
    }

    /** Returns the hash of the contents. */
    public long hash() {
        return hash;
    }

    /** Returns the size on the wire and on disk. */
    public long sizeBytes() {
        long size = 0;
        for (Answer answer : answers()) {
            size += answer.sizeBytes();
        }
        return size;
    }

    /** Returns the partition at the given position, or null if the position is outside the tree. */
    @Nullable
    AnsweredPart part(int level, long index) {
        if (level < 0 || level > lanes.levels() || index < 0 || index >= 1L << (4 * level)) {
            return null;
        }
        long width = lanes.width(level);
        return new AnsweredPart(lanes, level, index, answers(index * width, (index + 1) * width));
    }

    /** Returns a copy in which {@code part} replaces the partition at the same position. */
    AnsweredRequests with(AnsweredPart part) {
        long width = lanes.width(part.level());
        int from = (int) Math.min(lanes.count(), part.index() * width);
        int to = (int) Math.min(lanes.count(), from + width);
        Page[] changed = Arrays.copyOf(pages, Math.max(pages.length, Math.ceilDiv(to, PAGE)));
        Arrays.fill(changed, pages.length, changed.length, EMPTY_PAGE);
        for (int first = from - from % PAGE; first < to; first += PAGE) {
            @Nullable Answer[] answers = changed[first / PAGE].answers.clone();
            Arrays.fill(answers, Math.max(0, from - first), Math.min(PAGE, to - first), null);
            changed[first / PAGE] = new Page(answers);
        }
        for (Answer answer : part.answers()) {
            int index = lanes.index(answer.client(), answer.lane());
            changed[index / PAGE].answers[index % PAGE] = answer;
        }
        long before = new AnsweredPart(lanes, part.level(), part.index(), answers(from, to)).digest();
        return new AnsweredRequests(lanes, changed, hash - before + part.digest());
    }

    private List<Answer> answers(long from, long to) {
        List<Answer> found = new ArrayList<>();
        long end = Math.min(to, (long) pages.length * PAGE);
        for (long index = from; index < end; index++) {
            Answer answer = pages[(int) (index / PAGE)].answers[(int) (index % PAGE)];
            if (answer != null) {
                found.add(answer);
            }
        }
        return found;
    }
}
