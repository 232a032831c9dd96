package dev.lockstep.raft;

import dev.lockstep.cluster.GoldenTrace;
import dev.lockstep.cluster.TraceCluster;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Administer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each {@link GoldenTrace} in {@code traces/raft}. */
class RaftTraceTest {

    static List<Path> traces() throws IOException {
        return GoldenTrace.files("raft");
    }

    @ParameterizedTest
    @MethodSource("traces")
    void theCommandsProduceTheRecordedTrace(Path file) throws IOException {
        GoldenTrace.verify(file, Replicas::new);
    }

    /** Raft as in Figure 2 of the paper, plus the named features. */
    private static RaftOptions options(List<String> features) {
        RaftOptions options = ServerUnderTest.PAPER.withBatches(Duration.ZERO, 64, 1 << 20);
        for (String feature : features) {
            options = switch (feature) {
                case "pre-vote" -> options.withElections(new ElectionOptions(true, true, true, true));
                case "one-entry-per-message" -> options.withBatches(Duration.ZERO, 1, 1 << 20);
                case "snapshot-every-4" -> options.withSnapshots(new SnapshotOptions(4, 0, 0, 0, 1 << 20));
                case "three-voters" -> options.withMembership(threeVoters(MembershipOptions.Changes.SINGLE_SERVER));
                case "three-voters-joint" ->
                    options.withMembership(threeVoters(MembershipOptions.Changes.JOINT_CONSENSUS));
                default ->
                    throw new IllegalArgumentException("feature=" + feature + " must be listed in RaftTraceTest");
            };
        }
        return options;
    }

    private static MembershipOptions threeVoters(MembershipOptions.Changes changes) {
        return new MembershipOptions(3, changes, true, MembershipOptions.DEFAULTS.catchUpRounds());
    }

    /** Adds the commands {@code transfer NODE}, {@code add NODE} and {@code voters NODE...}. */
    private static final class Replicas extends TraceCluster<RaftOptions> {

        /** Bookkeeping for metrics and invariants, which repeats what the messages show. */
        private static final Set<String> HIDDEN = Set.of(
                "Promised",
                "LogStored",
                "BatchReleased",
                "BatchCut",
                "BatchWithheld",
                "EntriesAppended",
                "EntriesApplied",
                "LeaderElected",
                "VoteGranted",
                "PreVoteGranted",
                "Answered",
                "ReadBegun",
                "ReadAnswered");

        private int requests;

        Replicas(int replicas, List<String> features) {
            super(new RaftProtocol(), options(features), replicas, HIDDEN);
        }

        @Override
        protected Timer timer(String name) {
            return RaftTimer.valueOf(name);
        }

        @Override
        protected String state(Node replica) {
            Server server = ((RaftNode) replica).server();
            RaftLog log = server.log;
            List<Long> terms = LongStream.rangeClosed(log.baseIndex() + 1, log.lastIndex())
                    .mapToObj(log::termAt)
                    .toList();
            return server.role().name() + " term=" + server.term() + " commit=" + server.commitIndex
                    + (log.baseIndex() > 0 ? " compacted=" + log.baseIndex() : "") + " logTerms=" + terms + " voters="
                    + server.configuration();
        }

        @Override
        protected Message clientInput(String command, List<String> arguments) {
            return switch (command) {
                case "transfer" -> new Administer(requests++, new RaftAction.TransferLeadership(id(arguments.get(0))));
                case "add" -> new Administer(requests++, new RaftAction.AddServer(id(arguments.get(0))));
                case "voters" ->
                    new Administer(
                            requests++,
                            new RaftAction.ChangeVoters(
                                    arguments.stream().map(this::id).toList()));
                default -> super.clientInput(command, arguments);
            };
        }
    }
}
