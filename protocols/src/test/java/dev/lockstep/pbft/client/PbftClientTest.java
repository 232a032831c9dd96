package dev.lockstep.pbft.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.node.Message;
import dev.lockstep.pbft.Authenticator;
import dev.lockstep.pbft.BatchingOptions;
import dev.lockstep.pbft.ClientMessage.Reply;
import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.pbft.ClientOptions;
import dev.lockstep.pbft.Key;
import dev.lockstep.pbft.Optimizations;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.pbft.PbftTimer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import dev.lockstep.statemachine.OutcomeDigest;
import dev.lockstep.testing.RecordingContext;
import dev.lockstep.testing.RecordingStorage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** OSDI'99 §4.1 and thesis §5.1, the client. */
class PbftClientTest {

    /** As in the paper, a small request goes only to the primary. */
    private static final PbftOptions OPTIONS =
            PbftOptions.DEFAULTS.withBatching(BatchingOptions.DEFAULTS.withInlineBytes(255));

    private static final Operation PUT = new KeyValueOperation.Put("k", Value.of("v"));
    private static final Operation GET = new KeyValueOperation.Get("k");
    private static final Outcome FOUND = new Outcome(true, new Value("found", 100));

    private final RecordingContext context = new RecordingContext(4);

    @Test
    void aRequestGoesToThePrimaryAndSucceedsWithFPlusOneEqualReplies() {
        PbftClient client = client(OPTIONS);
        invoke(client, PUT);
        Request request = requests(0).get(0);
        assertThat(requests(1)).isEmpty();

        reply(client, 2, request, Outcome.DONE, false);
        reply(client, 2, request, Outcome.DONE, false);
        assertThat(succeeded()).isZero();
        reply(client, 3, request, Outcome.DONE, false);
        assertThat(succeeded()).isEqualTo(1);
    }

    @Test
    void differentResultsDoNotAddUp() {
        PbftClient client = client(OPTIONS);
        invoke(client, GET);
        Request request = requests(0).get(0);

        reply(client, 1, request, FOUND, false);
        reply(client, 2, request, Outcome.DONE, false);
        assertThat(succeeded()).isZero();
        reply(client, 3, request, FOUND, false);
        assertThat(context.emitted(ClientEvent.Succeeded.class)).containsExactly(new ClientEvent.Succeeded(0, FOUND));
    }

    @Test
    void aReplyWhoseResultIsNotThatOfItsDigestOrThatNamesAnotherReplicaDoesNotCount() {
        PbftClient client = client(OPTIONS);
        invoke(client, PUT);
        Request request = requests(0).get(0);
        long digest = OutcomeDigest.of(Outcome.DONE);
        Authenticator any = Key.of(new RecordingContext(1)).codes(1);

        reply(client, 3, request, Outcome.DONE, false);
        client.receive(context, 1, new Reply(0, 0, request.timestamp(), 1, false, digest, FOUND, any));
        client.receive(context, 1, new Reply(0, 0, request.timestamp(), 2, false, digest, Outcome.DONE, any));

        assertThat(succeeded()).isZero();
    }

    @Test
    void anotherReplyQuorumIsAnOption() {
        PbftClient client = client(OPTIONS.withClients(ClientOptions.DEFAULTS.withReplyQuorum(3)));
        invoke(client, PUT);
        Request request = requests(0).get(0);

        reply(client, 1, request, Outcome.DONE, false);
        reply(client, 2, request, Outcome.DONE, false);
        assertThat(succeeded()).isZero();
        reply(client, 3, request, Outcome.DONE, false);
        assertThat(succeeded()).isEqualTo(1);
    }

    @Test
    void aLateRequestGoesToAllWithTheSameTimestampAndAsksAllForTheWholeResult() {
        PbftClient client = client(OPTIONS);
        invoke(client, PUT);
        expire(client);

        for (int replica = 1; replica < 4; replica++) {
            assertThat(requests(replica)).hasSize(1);
            assertThat(requests(replica).get(0).digest())
                    .isEqualTo(requests(0).get(0).digest());
            assertThat(requests(replica).get(0).replier()).isEqualTo(Request.ALL);
        }
    }

    @Test
    void whoWaitsForLongAsksAgainWheneverTheTimeHasDoubled() {
        PbftClient client = client(OPTIONS);
        invoke(client, PUT);
        List<Integer> askedAfter = new ArrayList<>();
        for (int timeouts = 1; timeouts <= 16; timeouts++) {
            int before = requests(1).size();
            expire(client);
            if (requests(1).size() > before) {
                askedAfter.add(timeouts);
            }
        }

        assertThat(askedAfter).containsExactly(1, 2, 4, 8, 16);
    }

    @Test
    void aLargeRequestGoesToAllAtOnce() {
        PbftClient client = client(OPTIONS);
        invoke(client, new KeyValueOperation.Put("k", new Value("v", 1000)));

        assertThat(requests(3)).hasSize(1);
    }

    @Test
    void timestampsOfALaneGrowAndOperationsUnderWayHaveLanesOfTheirOwn() {
        PbftClient client = client(OPTIONS);
        invoke(client, PUT);
        invoke(client, PUT);
        Request first = requests(0).get(0);
        assertThat(requests(0).get(1).lane()).isNotEqualTo(first.lane());

        reply(client, 1, first, Outcome.DONE, false);
        reply(client, 2, first, Outcome.DONE, false);
        invoke(client, PUT);
        assertThat(requests(0).get(2).lane()).isEqualTo(first.lane());
        assertThat(requests(0).get(2).timestamp()).isGreaterThan(first.timestamp());
    }

    @Test
    void whenAllLanesAreTakenOperationsWait() {
        PbftClient client = client(OPTIONS.withClients(new ClientOptions(1, Duration.ofSeconds(1), 0, Duration.ZERO)));
        invoke(client, PUT);
        invoke(client, PUT);
        assertThat(requests(0)).hasSize(1);

        reply(client, 1, requests(0).get(0), Outcome.DONE, false);
        reply(client, 2, requests(0).get(0), Outcome.DONE, false);
        assertThat(requests(0)).hasSize(2);
    }

    @Test
    void aClientThatComesBackGoesOnBehindItsTimestampsThoughItsClockWentBack() {
        RecordingStorage disk = new RecordingStorage();
        RecordingContext before = new RecordingContext(4, disk);
        before.advance(Duration.ofSeconds(5));
        PbftClient client = new PbftClient(OPTIONS, new Cluster(4, 1), before);
        client.start(before);
        for (int id = 0; id < 3; id++) {
            client.receive(before, -1, new Invoke(id, PUT));
        }
        RecordingContext after = new RecordingContext(4, disk);
        PbftClient again = new PbftClient(OPTIONS, new Cluster(4, 1), after);
        again.start(after);
        again.receive(after, -1, new Invoke(3, PUT));

        long last = ((Request) before.sentTo(0).get(2)).timestamp();
        assertThat(((Request) after.sentTo(0).get(0)).timestamp()).isGreaterThan(last);
    }

    @Test
    void aClientLearnsThePrimaryFromFPlusOneReplies() {
        PbftClient client = client(OPTIONS);
        invoke(client, PUT);
        Request request = requests(0).get(0);
        replyFromView(client, 3, request, 9);
        replyFromView(client, 2, request, 1);
        invoke(client, PUT);

        assertThat(requests(1)).hasSize(1);
    }

    // thesis §5.1.1

    @Test
    void oneReplicaSendsTheWholeResultAndOthersItsDigest() {
        PbftClient client = client(OPTIONS);
        invoke(client, GET);
        Request request = requests(0).get(0);
        digest(client, 1, request, FOUND);
        digest(client, 2, request, FOUND);
        assertThat(succeeded()).isZero();

        reply(client, 3, request, FOUND, false);
        assertThat(succeeded()).isEqualTo(1);
    }

    @Test
    void aReplierThatDidNotReplyIsNotChosenAgainUntilItIsHeard() {
        PbftClient client = client(OPTIONS);
        invoke(client, GET);
        int silent = requests(0).get(0).replier();
        expire(client);

        for (int i = 0; i < 8; i++) {
            invoke(client, GET);
        }
        assertThat(requests(0).subList(2, 10)).extracting(Request::replier).doesNotContain(silent);
    }

    @Test
    void whoWaitsForLongAndLacksTheWholeResultOnlyAsksAgainAfterOneTimeout() {
        PbftClient client = client(OPTIONS);
        invoke(client, GET);
        Request request = requests(0).get(0);
        for (int timeouts = 1; timeouts <= 4; timeouts++) {
            expire(client);
        }
        int before = requests(1).size();
        digest(client, 1, request, FOUND);
        expire(client);
        assertThat(requests(1)).hasSize(before);
        digest(client, 2, request, FOUND);
        expire(client);
        assertThat(requests(1)).hasSize(before + 1);
    }

    // thesis §5.1.2

    @Test
    void tentativeRepliesNeedAQuorum() {
        PbftClient client = client(OPTIONS.withOptimizations(new Optimizations(false, true, false)));
        invoke(client, PUT);
        Request request = requests(0).get(0);

        reply(client, 1, request, Outcome.DONE, true);
        reply(client, 2, request, Outcome.DONE, true);
        assertThat(succeeded()).isZero();
        reply(client, 3, request, Outcome.DONE, true);
        assertThat(succeeded()).isEqualTo(1);
    }

    @Test
    void tentativeRepliesOfSeveralViewsDoNotAddUp() {
        PbftClient client = client(OPTIONS.withOptimizations(new Optimizations(false, true, false)));
        invoke(client, PUT);
        Request request = requests(0).get(0);
        tentative(client, 1, request, 0);
        tentative(client, 2, request, 1);
        tentative(client, 3, request, 1);
        assertThat(succeeded()).isZero();

        tentative(client, 0, request, 1);
        assertThat(succeeded()).isEqualTo(1);
    }

    // thesis §5.1.3

    @Test
    void aReadGoesToAllAndNeedsAQuorum() {
        PbftClient client = client(OPTIONS.withOptimizations(new Optimizations(true, false, false)));
        invoke(client, GET);
        Request request = requests(3).get(0);
        assertThat(request.readOnly()).isTrue();

        reply(client, 1, request, FOUND, false);
        reply(client, 2, request, FOUND, false);
        assertThat(succeeded()).isZero();
        reply(client, 3, request, FOUND, false);
        assertThat(succeeded()).isEqualTo(1);
    }

    @Test
    void aReadThatFindsDifferentStatesIsOrdered() {
        PbftClient client = client(OPTIONS.withOptimizations(new Optimizations(true, false, false)));
        invoke(client, GET);
        Request read = requests(0).get(0);
        reply(client, 0, read, FOUND, false);
        reply(client, 1, read, FOUND, false);
        reply(client, 2, read, Outcome.DONE, false);
        reply(client, 3, read, Outcome.DONE, false);

        Request ordered = requests(0).get(1);
        assertThat(ordered.readOnly()).isFalse();
        assertThat(ordered.timestamp()).isGreaterThan(read.timestamp());
    }

    // many requests in flight

    @Test
    void anOutageCausesABoundedNumberOfRetransmissionsAndOneProbe() {
        PbftClient client = withRequestsInFlight(1000);
        Request newest = requests(0).get(999);

        expire(client);
        assertThat(requests(1)).hasSize(128);
        context.expire(PbftTimer.PROBE);
        client.timeout(context, PbftTimer.PROBE);

        assertThat(requests(1))
                .hasSize(129)
                .allMatch(request -> request.authenticator().isSignature());
        assertThat(requests(1).get(128).timestamp()).isEqualTo(newest.timestamp());
    }

    @Test
    void overtakenRequestsAreRetransmittedWithMacs() {
        PbftClient client = withRequestsInFlight(1000);
        replyFromView(client, 2, requests(0).get(300), 0);
        replyFromView(client, 3, requests(0).get(300), 0);

        expire(client);

        assertThat(requests(1)).hasSize(300);
        assertThat(requests(1).subList(128, 300))
                .noneMatch(request -> request.authenticator().isSignature());
    }

    @Test
    void aNewPrimaryGetsOneWindowOfTheOutstandingRequestsAtOnce() {
        PbftClient client = withRequestsInFlight(1000);

        replyFromView(client, 2, requests(0).get(0), 1);
        replyFromView(client, 3, requests(0).get(0), 1);

        assertThat(requests(1))
                .hasSize(512)
                .noneMatch(request -> request.authenticator().isSignature() || request.replier() == 0);
        assertThat(requests(1).get(0).timestamp()).isEqualTo(requests(0).get(1).timestamp());
        assertThat(requests(2)).isEmpty();
    }

    @Test
    void theResultOfASilentReplierIsRequestedFromOneOtherReplica() {
        PbftClient client = client(OPTIONS);
        invoke(client, GET);
        Request request = requests(0).get(0);
        int other = (request.replier() + 2) % 4;
        digest(client, (request.replier() + 1) % 4, request, FOUND);
        digest(client, other, request, FOUND);
        assertThat(context.remainingNanos(PbftTimer.RESULT)).isEqualTo(150_000_000);
        context.clearEffects();

        expireWaitForResult(client);

        assertThat(context.sent()).hasSize(1);
        assertThat(requests(other).get(0).replier()).isEqualTo(other);
        reply(client, other, request, FOUND, false);
        assertThat(succeeded()).isEqualTo(1);
    }

    @Test
    void aReplierThatIsStillReplyingToEarlierRequestsIsNotReplaced() {
        PbftClient client = withRequestsInFlight(2);
        Request earlier = requests(0).get(0);
        Request request = requests(0).get(1);
        digest(client, (request.replier() + 1) % 4, request, FOUND);
        digest(client, (request.replier() + 2) % 4, request, FOUND);
        context.advance(Duration.ofMillis(1));
        digest(client, request.replier(), earlier, FOUND);
        context.clearEffects();

        expireWaitForResult(client);
        assertThat(context.sent()).isEmpty();
        expireWaitForResult(client);
        assertThat(context.sent()).hasSize(1);
    }

    @Test
    void aReadWhoseRepliesDifferIsOrderedWithoutWaitingForTheRetryTimeout() {
        PbftClient client = client(OPTIONS.withOptimizations(new Optimizations(true, false, true)));
        invoke(client, GET);
        Request request = requests(0).get(0);
        reply(client, 0, request, FOUND, false);
        reply(client, 1, request, FOUND, false);
        reply(client, 2, request, Outcome.DONE, false);
        context.clearEffects();

        expireWaitForResult(client);

        assertThat(requests(0)).singleElement().matches(again -> !again.readOnly());
    }

    private void expireWaitForResult(PbftClient client) {
        context.expire(PbftTimer.RESULT);
        client.timeout(context, PbftTimer.RESULT);
    }

    private PbftClient withRequestsInFlight(int count) {
        PbftClient client = client(OPTIONS);
        for (int id = 0; id < count; id++) {
            client.receive(context, -1, new Invoke(id, PUT));
        }
        return client;
    }

    private PbftClient client(PbftOptions options) {
        PbftClient client = new PbftClient(options, new Cluster(4, 1), context);
        client.start(context);
        return client;
    }

    private void invoke(PbftClient client, Operation operation) {
        client.receive(context, -1, new Invoke(0, operation));
    }

    private void expire(PbftClient client) {
        context.expire(PbftTimer.RETRY);
        client.timeout(context, PbftTimer.RETRY);
    }

    private void reply(PbftClient client, int from, Request request, Outcome outcome, boolean tentative) {
        client.receive(context, from, reply(from, request, 0, tentative, OutcomeDigest.of(outcome), outcome));
    }

    private void tentative(PbftClient client, int from, Request request, long view) {
        long digest = OutcomeDigest.of(Outcome.DONE);
        client.receive(context, from, reply(from, request, view, true, digest, Outcome.DONE));
    }

    private void digest(PbftClient client, int from, Request request, Outcome outcome) {
        client.receive(context, from, reply(from, request, 0, false, OutcomeDigest.of(outcome), null));
    }

    private void replyFromView(PbftClient client, int from, Request request, long view) {
        client.receive(context, from, reply(from, request, view, false, OutcomeDigest.of(Outcome.DONE), Outcome.DONE));
    }

    private static Reply reply(int from, Request request, long view, boolean tentative, long digest, Outcome outcome) {
        Authenticator code = Key.of(new RecordingContext(from)).codes(1);
        return new Reply(view, request.lane(), request.timestamp(), from, tentative, digest, outcome, code);
    }

    private List<Request> requests(int replica) {
        List<Request> requests = new ArrayList<>();
        for (Message message : context.sentTo(replica)) {
            requests.add((Request) message);
        }
        return requests;
    }

    private int succeeded() {
        return context.emitted(ClientEvent.Succeeded.class).size();
    }
}
