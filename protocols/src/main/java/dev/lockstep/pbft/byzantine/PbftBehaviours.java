package dev.lockstep.pbft.byzantine;

import dev.lockstep.byzantine.StructuralMutation;
import dev.lockstep.pbft.byzantine.Equivocation.Subject;
import dev.lockstep.pbft.byzantine.ReusedCertificates.Field;
import dev.lockstep.protocol.ByzantineBehaviour;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Supplier;

/** The catalog of Byzantine behaviours for PBFT replicas and clients. None can use another node's key. */
public final class PbftBehaviours {

    private PbftBehaviours() {}

    /** Returns all behaviours. */
    public static List<ByzantineBehaviour> all() {
        return List.of(
                replica(
                        "equivocate",
                        "orders conflicting batches with the victims and votes for them in all phases",
                        () -> new Equivocation(EnumSet.of(Subject.PRE_PREPARE, Subject.PREPARE, Subject.COMMIT))),
                replica(
                        "equivocate-pre-prepares",
                        "as primary, sends the victims different batches of the same requests, or null batches",
                        () -> new Equivocation(EnumSet.of(Subject.PRE_PREPARE))),
                replica(
                        "equivocate-prepares",
                        "sends the victims conflicting prepares",
                        () -> new Equivocation(EnumSet.of(Subject.PREPARE))),
                replica(
                        "equivocate-commits",
                        "sends the victims conflicting commits",
                        () -> new Equivocation(EnumSet.of(Subject.COMMIT))),
                replica(
                        "equivocate-checkpoints",
                        "reports a different state to the victims",
                        () -> new Equivocation(EnumSet.of(Subject.CHECKPOINT))),
                replica(
                        "equivocate-new-views",
                        "as primary, sends the victims new-views that do not follow from the view changes",
                        () -> NewViewAttacks::invalidNewView),
                replica(
                        "contradict",
                        "sends a replica the correct message, then a conflicting one",
                        Contradiction::new),
                replica(
                        "wrong-digests",
                        "sends digests that match nothing",
                        () -> OrderingAttacks::wrongDigest,
                        Field.DIGEST),
                replica(
                        "wrong-views",
                        "sends slightly wrong view numbers",
                        () -> OrderingAttacks::wrongView,
                        Field.VIEW),
                replica(
                        "wrong-sequences",
                        "sends slightly wrong sequence numbers",
                        () -> OrderingAttacks::wrongSequence,
                        Field.SEQUENCE),
                replica(
                        "huge-sequences",
                        "sends sequence numbers that are negative or far beyond the watermarks",
                        () -> OrderingAttacks::hugeSequence),
                replica("gaps", "as primary, withholds a quarter of the pre-prepares", () -> OrderingAttacks::gap),
                replica(
                        "selective",
                        "sends each ordering message to a different half of the replicas",
                        () -> OrderingAttacks::selective),
                replica(
                        "made-up-requests",
                        "as primary, orders forged client requests",
                        () -> OrderingAttacks::forgedRequests),
                replica("usurp", "as backup, orders null batches as if it were the primary", FalsePrimary::new),
                replica(
                        "forged-certificates",
                        "in view changes, claims batches or checkpoints that do not exist",
                        () -> ViewChangeAttacks::forgedCertificates,
                        Field.values()),
                replica(
                        "omitted-certificates",
                        "in view changes, conceals prepared batches",
                        () -> ViewChangeAttacks::omittedCertificates),
                replica(
                        "belated-certificates",
                        "in view changes, conceals a prepared batch and reveals it once it may have been replaced",
                        BelatedCertificates::new),
                replica(
                        "equivocate-view-changes",
                        "in view changes, reports fewer or more prepared batches to the victims than to others",
                        () -> AcknowledgmentAttacks::conflictingViewChange),
                replica(
                        "doubtful-view-changes",
                        "in view changes, uses MACs that only some replicas can verify",
                        () -> AcknowledgmentAttacks::partiallyValidMacs),
                replica(
                        "false-acknowledgments",
                        "acknowledges view changes that were never sent or differ from those received",
                        () -> AcknowledgmentAttacks::falseAcknowledgment),
                replica("view-change-floods", "requests a higher view with each message", ViewChangeFlood::new),
                replica(
                        "corrupt-storage",
                        "corrupts the state that it will restart from, and misleads recovering replicas",
                        CorruptStorage::new),
                replica("wrong-states", "omits data from state transfers", () -> StateTransferAttacks::incompleteState),
                replica("wrong-replies", "fabricates results", () -> ClientAttacks::wrongReply),
                replica("outdated-replies", "returns stale results for reads", StaleReplies::new),
                replica("censorship", "ignores requests from clients among the victims", Censorship::new),
                replica(
                        "mutations",
                        "slightly mutates one field of each message",
                        () -> Mutation::mutate,
                        Field.values()),
                StructuralMutation.perNode(PbftSchema::of),
                client(
                        "bad-authenticators",
                        "sends requests with MACs that only some replicas can verify",
                        () -> ClientAttacks::badAuthenticator),
                client(
                        "conflicting-requests",
                        "sends the victims a different operation with the same timestamp",
                        () -> ClientAttacks::conflictingRequest));
    }

    private static ByzantineBehaviour replica(
            String name, String description, Supplier<Attack> factory, Field... falsified) {
        return new AttackBehaviour(name, description, false, factory, List.of(falsified));
    }

    private static ByzantineBehaviour client(String name, String description, Supplier<Attack> factory) {
        return new AttackBehaviour(name, description, true, factory, List.of());
    }
}
