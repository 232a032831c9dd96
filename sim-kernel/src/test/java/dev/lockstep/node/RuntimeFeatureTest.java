package dev.lockstep.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RuntimeFeatureTest {
    @Test
    void copiesOfReleasedProtocolsFindTheFeatureThatEnablesTheirChecks() {
        assertThat(RuntimeFeature.valueOf("PROMISE_CHECKS").firstRevision()).isEqualTo(6);
    }
}
