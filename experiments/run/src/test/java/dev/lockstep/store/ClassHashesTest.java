package dev.lockstep.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.scenario.Scenario;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClassHashesTest {

    public static final class Custom implements Invariant {
        @Override
        public String name() {
            return "custom";
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {}
    }

    @Test
    void anotherHashOfAnInvariantMayBeDueToAClassThatItUses() {
        String name = Custom.class.getName();
        Scenario scenario = Scenario.fromYaml("{protocol: raft, checks: {custom: [" + name + "]}}");

        assertThat(ClassHashes.changes(
                        Map.of(name, "1", "org.example", "1"), Map.of(name, "2", "org.example", "2"), scenario))
                .containsExactly(name + " or a class that it uses changed", "org.example changed");
    }
}
