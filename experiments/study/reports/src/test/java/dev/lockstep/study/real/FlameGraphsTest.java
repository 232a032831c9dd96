package dev.lockstep.study.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class FlameGraphsTest {

    @Test
    void bothGraphsAreInOneFileThatLoadsNothing() {
        String html = FlameGraphs.html("a<b", Map.of("node;Leader.append_[j]", 3L), Map.of("node;byte[]_[i]", 64L));
        assertThat(html)
                .containsSubsequence("a&lt;b", "<iframe", "Leader.append", "<iframe", "byte[]")
                .doesNotContain(" src=");
    }
}
