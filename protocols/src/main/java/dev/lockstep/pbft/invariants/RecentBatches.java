package dev.lockstep.pbft.invariants;

import dev.lockstep.check.FirstReports;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.pbft.Batch;
import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.EntryDescription;
import dev.lockstep.protocol.OperationText;
import dev.lockstep.protocol.RecentInvocations;
import java.util.List;
import java.util.Optional;

/** The batches behind the digests at the latest sequence numbers, so that a violation can name their requests. */
final class RecentBatches {

    private static final EntryDescription UNKNOWN = EntryDescription.of("a batch of unknown content");

    private final FirstReports<Batch> batches = new FirstReports<>();
    private final RecentInvocations invocations = new RecentInvocations();
    private final Cluster cluster;

    RecentBatches(Cluster cluster) {
        this.cluster = cluster;
    }

    RecentInvocations invocations() {
        return invocations;
    }

    void add(int replica, long sequence, Batch batch) {
        batches.add(sequence, batch.digest(), replica, batch);
    }

    EntryDescription describe(Request request) {
        return cluster.isReplica(request.client())
                ? EntryDescription.of(
                        OperationText.of(request.operation()) + " (from replica " + request.client() + ")")
                : invocations.describe(request.client(), request.operation());
    }

    /** Adds the content of a batch to a violation that is about that batch. */
    InvariantViolation withBatch(InvariantViolation violation, long sequence, long digest) {
        EntryDescription batch = describe(requests(sequence, digest), 0);
        return violation
                .withDetail(violation.detail() + "; batch " + sequence + " is " + batch)
                .operation(batch.ids());
    }

    /** Adds two conflicting batches to a violation, each from the first request at which they differ. */
    InvariantViolation withConflict(InvariantViolation violation, long sequence, long digest, long expectedDigest) {
        Optional<List<Batch.Entry>> one = requests(sequence, digest);
        Optional<List<Batch.Entry>> other = requests(sequence, expectedDigest);
        int common = commonPrefix(one.orElse(List.of()), other.orElse(List.of()));
        EntryDescription actual = describe(one, common);
        EntryDescription expected = describe(other, common);
        String position = common == 0 ? "" : "after request " + common + " of the batch, ";
        return violation
                .withDetail(violation.detail() + ": " + position + actual + " instead of " + expected)
                .operation(actual.ids())
                .operation(expected.ids());
    }

    private Optional<List<Batch.Entry>> requests(long sequence, long digest) {
        return digest == Batch.NULL.digest()
                ? Optional.of(List.of())
                : batches.find(sequence, digest).map(report -> report.value().entries());
    }

    private EntryDescription describe(Optional<List<Batch.Entry>> requests, int skipped) {
        if (requests.isEmpty()) {
            return UNKNOWN;
        }
        List<EntryDescription> rest = requests.get().stream()
                .skip(skipped)
                .map(entry -> entry instanceof Batch.Inline inline
                        ? describe(inline.request())
                        : EntryDescription.of("an unknown request"))
                .toList();
        return rest.isEmpty() && skipped > 0 ? EntryDescription.of("nothing") : EntryDescription.ofAll(rest);
    }

    private static int commonPrefix(List<Batch.Entry> one, List<Batch.Entry> other) {
        int length = 0;
        while (length < Math.min(one.size(), other.size())
                && one.get(length).digest() == other.get(length).digest()) {
            length++;
        }
        return length;
    }
}
