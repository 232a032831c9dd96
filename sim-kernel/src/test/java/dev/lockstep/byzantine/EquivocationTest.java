package dev.lockstep.byzantine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.testing.RecordingContext;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class EquivocationTest {

    private static final Cluster CLUSTER = new Cluster(4, 1);
    private static final int CLIENT = 4;
    private static final int ROUNDS = 200;

    private final RecordingContext context = new RecordingContext(0);

    record Request(int number) implements RecordMessage {}

    record Begin(long view) implements RecordMessage {}

    record Proposal(long view, int lastRequest) implements RecordMessage {}

    /** Proposes the latest request that it has received whenever a view begins. */
    private static final class Leader implements Node {
        private int lastRequest;

        @Override
        public void start(NodeContext context) {}

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (message instanceof Request request) {
                lastRequest = request.number;
            } else if (message instanceof Begin begin) {
                CLUSTER.broadcastToOthers(context, new Proposal(begin.view, lastRequest));
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }

    private void equivocate(double share, int... victims) {
        Behaviours behaviours = new Behaviours(List.of(), true);
        Compromises compromises = new Compromises(CLUSTER, behaviours, new RoundSchedule(1, 1, 1));
        BitSet targets = new BitSet();
        Arrays.stream(victims).forEach(targets::set);
        compromises.begin(0, new Misbehaviour(behaviours.named("equivocation"), share, targets, 1, 2));
        Node node = compromises.over(unused -> new Leader()).create(context);
        node.start(context);
        for (int view = 1; view <= ROUNDS; view++) {
            context.advance(Duration.ofNanos(1));
            node.receive(context, CLIENT, new Request(view));
            node.receive(context, 1, new Begin(view));
        }
    }

    /** Returns the requests that were proposed to a node in each view. */
    private Map<Long, Set<Integer>> proposedTo(int node) {
        return context.sentTo(node, Proposal.class).stream()
                .collect(Collectors.groupingBy(
                        Proposal::view,
                        TreeMap::new,
                        Collectors.mapping(Proposal::lastRequest, Collectors.toCollection(TreeSet::new))));
    }

    @Test
    void withoutASchemaProposalsConflictAtOnePeerAndBetweenPeers() {
        equivocate(1);
        Map<Long, Set<Integer>> atOne = proposedTo(1);
        Map<Long, Set<Integer>> atTwo = proposedTo(2);

        assertThat(atOne.values()).anyMatch(requests -> requests.size() == 2);
        assertThat(atOne.keySet())
                .anyMatch(view -> atTwo.containsKey(view) && Collections.disjoint(atOne.get(view), atTwo.get(view)))
                .anyMatch(view -> atOne.get(view).equals(atTwo.get(view)));
    }

    @Test
    void aNodeThatIsNoVictimReceivesOneProposalInEveryView() {
        equivocate(1, 2, CLIENT);

        assertThat(context.sentTo(1, Proposal.class))
                .extracting(Proposal::view)
                .isEqualTo(LongStream.rangeClosed(1, ROUNDS).boxed().toList());
        assertThat(proposedTo(2).values()).anyMatch(requests -> requests.size() == 2);
    }

    @Test
    void withAShareOfZeroOnlyTheFirstTwinSends() {
        equivocate(0);

        assertThat(context.sentTo(1)).hasSize(ROUNDS).isEqualTo(context.sentTo(2));
    }

    @Test
    void theRoundIsThatOfTheOutermostRecordThatHasOne() {
        record Certificate(long view) implements RecordMessage {}
        record Block(Certificate justify, int viewNumber) implements RecordMessage {}
        record Propose(Block block) implements RecordMessage {}

        assertThat(MessageRound.of(new Propose(new Block(new Certificate(3), 7))))
                .isEqualTo(MessageRound.of(new Begin(7)))
                .isNotEqualTo(MessageRound.of(new Begin(3)));
        assertThat(MessageRound.of(new Request(7))).isEmpty();
    }

    @Test
    void partitionsChangeWithTheRoundAndWithTime() {
        RoundSchedule schedule = new RoundSchedule(1, 1_000, 1_000);

        assertThat(LongStream.range(0, ROUNDS)
                        .mapToObj(
                                view -> schedule.partitionOf(new Begin(view), 0).round()))
                .doesNotHaveDuplicates();
        assertThat(LongStream.range(0, ROUNDS)
                        .mapToObj(slot ->
                                schedule.partitionOf(new Begin(1), 2_000 * slot).connects(1, 2)))
                .contains(true, false);
    }

    @Test
    void anExceptionIsNoFailureOnceANodeMayHaveReceivedAnswersToItsTwin() {
        Behaviours behaviours = new Behaviours(List.of(), true);
        Compromises compromises = new Compromises(CLUSTER, behaviours, new RoundSchedule(1, 1, 1));
        Misbehaviour fault = new Misbehaviour(behaviours.named("equivocation"), 1, new BitSet(), 1, 2);
        Node node = compromises.over(unused -> new Echo()).create(context);
        ThrowingCallable surprise = () -> node.receive(context, 0, new Begin(1));
        assertThatThrownBy(surprise).isInstanceOf(ClassCastException.class);

        compromises.begin(0, fault);
        assertThatCode(surprise).doesNotThrowAnyException();

        compromises.end(0, fault);
        assertThatCode(surprise).as("an answer may be late").doesNotThrowAnyException();
    }
}
