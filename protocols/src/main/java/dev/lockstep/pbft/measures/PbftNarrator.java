package dev.lockstep.pbft.measures;

import dev.lockstep.check.FirstReports;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.Batch;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.protocol.EntryDescription;
import dev.lockstep.protocol.Narrator;
import dev.lockstep.protocol.OperationText;
import dev.lockstep.protocol.Telling;
import org.jspecify.annotations.Nullable;

/**
 * Describes batch, view and recovery events for causal traces. Most events carry only the digest of a batch, so its commands
 * are shown once the narrator has seen a replica accept or execute it.
 */
public final class PbftNarrator implements Narrator {

    private final FirstReports<Batch> batches = new FirstReports<>();

    @Override
    public Telling tell(int node, ProtocolEvent event) {
        switch (event) {
            case PbftEvent.ViewChangeStarted change -> {
                return Telling.turn("starts a view change to view " + change.view());
            }
            case PbftEvent.ViewEntered entered -> {
                return Telling.turn("enters view " + entered.view());
            }
            case PbftEvent.NewViewRefused refused -> {
                return Telling.turn("rejects the new-view message for view " + refused.view());
            }
            default -> {}
        }
        Telling telling = ordering(node, event);
        return telling == null ? recovery(event) : telling;
    }

    private @Nullable Telling ordering(int node, ProtocolEvent event) {
        return switch (event) {
            case PbftEvent.Proposed proposed ->
                Telling.step("proposes batch " + proposed.sequence() + " in view " + proposed.view());
            case PbftEvent.Accepted accepted ->
                Telling.step("accepts " + remember(node, accepted.sequence(), accepted.batch()) + " in view "
                        + accepted.view());
            case PbftEvent.Prepared prepared ->
                Telling.step("has a prepare quorum for " + batch(prepared.sequence(), prepared.digest()) + " in view "
                        + prepared.view());
            case PbftEvent.Committed committed ->
                Telling.step(
                        "commits " + batch(committed.sequence(), committed.digest()) + " in view " + committed.view());
            case PbftEvent.Executed executed ->
                Telling.step("executes " + remember(node, executed.sequence(), executed.batch()));
            case PbftEvent.ExecutedTentatively executed ->
                Telling.step("tentatively executes " + batch(executed.sequence(), executed.digest()));
            case PbftEvent.ReadAnswered _ -> Telling.step("serves a read-only request without ordering it");
            case PbftEvent.TakenBack back -> Telling.step("rolls back batch " + back.sequence());
            case PbftEvent.CheckpointTaken taken -> Telling.step("takes a checkpoint at batch " + taken.sequence());
            case PbftEvent.CheckpointStable stable ->
                Telling.step(
                        "has a stable checkpoint at batch " + stable.sequence() + ", and discards its log up to it");
            case PbftEvent.StateTransferred state ->
                Telling.turn("completes a state transfer up to batch " + state.sequence());
            default -> null;
        };
    }

    private static Telling recovery(ProtocolEvent event) {
        return switch (event) {
            case PbftEvent.Recovered recovered when recovered.amnesiac() -> Telling.turn("has lost all its state");
            case PbftEvent.RecoveryBegun begun ->
                Telling.turn("starts proactive recovery number " + begun.incarnation());
            case PbftEvent.RecoveryEstimated estimated ->
                Telling.step("estimates that it has sent nothing beyond batch " + estimated.bound());
            case PbftEvent.RecoveryPointKnown known ->
                Telling.step("learns that its recovery ends at batch " + known.point());
            case PbftEvent.MemoryRefuted _ -> Telling.turn("finds its stored state corrupted and discards it");
            case PbftEvent.RecoveryCompleted completed ->
                Telling.turn("has recovered, at batch " + completed.executed());
            default -> Telling.DETAIL;
        };
    }

    private String remember(int node, long sequence, Batch batch) {
        batches.add(sequence, batch.digest(), node, batch);
        return batch(sequence, batch);
    }

    private String batch(long sequence, long digest) {
        return batches.find(sequence, digest)
                .map(known -> batch(sequence, known.value()))
                .orElse("batch " + sequence);
    }

    private static String batch(long sequence, Batch batch) {
        String commands = EntryDescription.summary(
                batch.size(),
                i -> batch.entries().get(i) instanceof Batch.Inline inline
                        ? OperationText.of(inline.request().operation())
                        : "an unknown request");
        return "batch " + sequence + " " + (batch.size() == 0 ? "[no-op]" : commands);
    }
}
