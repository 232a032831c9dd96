package dev.lockstep.raft.client;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.RequestOptions;
import dev.lockstep.testing.RecordingContext;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackoffTest {

    @Test
    void theRetryTimeoutDoublesUpToItsLimitAndAFastResponseResetsIt() {
        RecordingContext context = new RecordingContext(3);
        Backoff backoff = new Backoff(RaftOptions.DEFAULTS
                .withClients(ofMillis(200), ofMillis(50), Duration.ZERO)
                .withRequests(new RequestOptions(false, List.of(), Duration.ZERO, 0, ofSeconds(1), false, false)));
        for (long ceilingMillis : new long[] {400, 800, 1000, 1000}) {
            context.advance(ofSeconds(1));
            backoff.onRetry(context);
            backoff.onRetry(context);
            assertThat(Duration.ofNanos(backoff.timeoutNanos()))
                    .isBetween(ofMillis(ceilingMillis / 2), ofMillis(ceilingMillis));
        }

        assertThat(backoff.onCompleted(ofMillis(200).toNanos())).isFalse();
        assertThat(backoff.onCompleted(ofMillis(199).toNanos())).isTrue();
        assertThat(Duration.ofNanos(backoff.timeoutNanos())).isEqualTo(ofMillis(200));
    }
}
