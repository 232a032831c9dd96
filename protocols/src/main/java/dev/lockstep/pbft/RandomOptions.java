package dev.lockstep.pbft;

import dev.lockstep.pbft.PbftOptions.Authentication;
import dev.lockstep.pbft.PbftOptions.Persistence;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import java.time.Duration;
import java.util.List;

/**
 * Generates random options for exploration that preserve all of the protocol's guarantees. Small values are as likely
 * as typical ones. Persistence is always on, so that crashed replicas count as correct.
 */
final class RandomOptions {

    private static final double HALF = 0.5;
    private static final int LARGE_BATCH = 256;
    private static final int LARGE_BATCH_BYTES = 1 << 17;
    /**
     * The minimum log capacity, in requests. A Byzantine replica can repeatedly make a correct one fall behind a short
     * log, which stalls the cluster. With a smaller log, the backlog from an outage would drain too slowly for any
     * liveness bound.
     */
    private static final int MIN_LOG_REQUESTS = 64;
    /**
     * The minimum number of requests in flight with separate request transmission. A replica that misses a request must
     * wait for its retransmission, so with fewer in flight the backlog from an outage would also drain too slowly.
     */
    private static final int MIN_IN_FLIGHT = 16;

    private static final int ALWAYS_INLINE_BYTES = 1 << 10;

    private RandomOptions() {}

    static PbftOptions draw(PbftOptions base, Cluster cluster, KeyedDraw draw) {
        Duration timeout = Duration.ofMillis(draw.oneOf("view change", List.of(100, 300, 600)));
        PbftOptions options = withBatchesAndLog(base, draw)
                .withF(draw.mostly("f", base.f(), List.of(1)))
                .withAuthentication(draw.oneOf("authentication", List.of(Authentication.values())))
                .withOptimizations(new Optimizations(
                        draw.happens("read-only", HALF),
                        draw.happens("tentative", HALF),
                        draw.happens("digests", HALF)))
                .withPersistence(draw.oneOf("persistence", List.of(Persistence.BLOCKING, Persistence.BACKGROUND)))
                .withTimeouts(timeout, timeout.dividedBy(draw.oneOf("status", List.of(1, 3))))
                .withRecovery(draw.mostly(
                        "recovery",
                        base.recovery(),
                        List.of(new RecoveryOptions(timeout), new RecoveryOptions(timeout.multipliedBy(4)))));
        return options.withClients(clients(options, cluster, draw));
    }

    private static PbftOptions withBatchesAndLog(PbftOptions base, KeyedDraw draw) {
        int interval = draw.oneOf("checkpoint", List.of(1, 2, 4, 8, 32));
        int distance = interval * draw.oneOf("distance", List.of(1, 2, 2, 4));
        int batch = draw.oneOf("batch", List.of(1, 2, 4, LARGE_BATCH));
        if (distance * batch < MIN_LOG_REQUESTS) {
            batch = LARGE_BATCH;
        }
        int batches = draw.oneOf("batches", List.of(1, 2, 4, 16));
        int bytes = draw.mostly("batch bytes", LARGE_BATCH_BYTES, List.of(1, 500));
        if (bytes < LARGE_BATCH_BYTES) {
            // a batch may then hold only a single request
            distance = Math.max(distance, MIN_LOG_REQUESTS);
            batches = MIN_IN_FLIGHT;
        }
        int inline = draw.mostly("inline", draw.oneOf("inline", List.of(0, 60, 255)), List.of(1));
        return base.withBatching(new BatchingOptions(
                        batches, batch, bytes, batches * batch < MIN_IN_FLIGHT ? ALWAYS_INLINE_BYTES : inline))
                .withLog(new LogOptions(interval, distance));
    }

    private static ClientOptions clients(PbftOptions options, Cluster cluster, KeyedDraw draw) {
        ClientOptions base = options.clients();
        Duration retry = options.viewChangeTimeout().multipliedBy(draw.oneOf("retry", List.of(1, 3)));
        int correct = cluster.replicas() - options.quorums(cluster.replicas()).faulty();
        return new ClientOptions(
                draw.mostly("lanes", base.lanes(), List.of(1, 16)),
                retry,
                draw.mostly("reply quorum", base.replyQuorum(), List.of(correct)),
                // a lagging designated replier costs a retry timeout at each of its turns, which queued operations add
                // up
                options.optimizations().digestReplies()
                        ? base.giveUpAfter()
                        : draw.mostly("give up", base.giveUpAfter(), List.of(retry.multipliedBy(10))));
    }
}
