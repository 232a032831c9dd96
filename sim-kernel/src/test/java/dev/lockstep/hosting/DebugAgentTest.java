package dev.lockstep.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DebugAgentTest {

    @Test
    void everyWayToLoadTheAgentIsRecognized() {
        assertThat(List.of("-agentlib:jdwp=server=y", "-Xrunjdwp:server=y", "-agentpath:/jdk/lib/libjdwp.so=server=y"))
                .allMatch(option -> DebugAgent.isIn(List.of("-Xmx1g", option)));
        assertThat(DebugAgent.isIn(List.of("-Dname=-agentlib:jdwp", "-agentlib:other=jdwp")))
                .isFalse();
    }
}
