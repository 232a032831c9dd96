package dev.lockstep.pbft;

import dev.lockstep.pbft.PbftOptions.Authentication;
import dev.lockstep.pbft.PbftOptions.Persistence;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import java.time.Duration;
import java.util.List;

/**
 * Options that keep all promises, drawn for searches for bugs. Small numbers are as likely as usual ones. Replicas write
 * what they say, so that those that crash count as correct.
 */
final class RandomOptions {

    private static final double HALF = 0.5;
    private static final int LARGE_BATCH = 256;
    private static final int LARGE_BATCH_BYTES = 1 << 17;
    /**
     * Requests that the log must have room for. Who lies can make a correct replica fall behind a short log again and again, so
     * that all wait for it; with less room, what has piled up in an outage is then worked off more slowly than any bound allows.
     */
    private static final int LEAST_ROOM = 64;
    /**
     * Requests that must be ordered at a time where they travel apart from their batch. Replicas that miss some of them wait until
     * somebody repeats them; with fewer at a time, what has piled up in an outage takes too long, too.
     */
    private static final int LEAST_AT_A_TIME = 16;

    private static final int WITH_THEIR_BATCH = 1 << 10;

    private RandomOptions() {}

    static PbftOptions draw(PbftOptions base, Cluster cluster, KeyedDraw draw) {
        Duration patience = Duration.ofMillis(draw.oneOf("view change", List.of(100, 300, 600)));
        PbftOptions options = withBatchesAndLog(base, draw)
                .withF(draw.mostly("f", base.f(), List.of(1)))
                .withAuthentication(draw.oneOf("authentication", List.of(Authentication.values())))
                .withOptimizations(new Optimizations(
                        draw.happens("read-only", HALF),
                        draw.happens("tentative", HALF),
                        draw.happens("digests", HALF)))
                .withPersistence(draw.oneOf("persistence", List.of(Persistence.BLOCKING, Persistence.BACKGROUND)))
                .withTimeouts(patience, patience.dividedBy(draw.oneOf("status", List.of(1, 3))))
                .withRecovery(draw.mostly(
                        "recovery",
                        base.recovery(),
                        List.of(new RecoveryOptions(patience), new RecoveryOptions(patience.multipliedBy(4)))));
        return options.withClients(clients(options, cluster, draw));
    }

    private static PbftOptions withBatchesAndLog(PbftOptions base, KeyedDraw draw) {
        int interval = draw.oneOf("checkpoint", List.of(1, 2, 4, 8, 32));
        int distance = interval * draw.oneOf("distance", List.of(1, 2, 2, 4));
        int batch = draw.oneOf("batch", List.of(1, 2, 4, LARGE_BATCH));
        if (distance * batch < LEAST_ROOM) {
            batch = LARGE_BATCH;
        }
        int batches = draw.oneOf("batches", List.of(1, 2, 4, 16));
        int bytes = draw.mostly("batch bytes", LARGE_BATCH_BYTES, List.of(1, 500));
        if (bytes < LARGE_BATCH_BYTES) {
            // a batch may then hold a single request
            distance = Math.max(distance, LEAST_ROOM);
            batches = LEAST_AT_A_TIME;
        }
        int inline = draw.mostly("inline", draw.oneOf("inline", List.of(0, 60, 255)), List.of(1));
        return base.withBatching(new BatchingOptions(
                        batches, batch, bytes, batches * batch < LEAST_AT_A_TIME ? WITH_THEIR_BATCH : inline))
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
                draw.mostly("give up", base.giveUpAfter(), List.of(retry.multipliedBy(10))));
    }
}
