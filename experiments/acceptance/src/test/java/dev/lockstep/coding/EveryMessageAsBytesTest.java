package dev.lockstep.coding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.node.Message;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.trace.Dispatch;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All that protocols send to each other in a run goes through the coder, and is what it was. */
@Tag("full")
class EveryMessageAsBytesTest {

    private static final int SAMPLES = 50;

    @ParameterizedTest
    @CsvSource({
        "raft-everything, 20",
        "pbft-under-faults, 15",
        "pbft-recovery, 15",
        "gossip-rumor, 2",
        "gossip-anti-entropy, 3",
        "gossip-swim, 4",
        "gossip-broadcast-compare, 12"
    })
    void messagesHaveTheContentThatTheyHad(String name, int kinds) {
        Scenario scenario = Catalog.named(name).orElseThrow().scenario();
        Run run = Runner.prepare(scenario, 1);
        ObjectCoder writer = new ObjectCoder();
        ObjectCoder reader = new ObjectCoder();
        SortedMap<String, Integer> seen = new TreeMap<>();
        run.simulation().listen(dispatch -> {
            boolean isSent = dispatch.kind() == Dispatch.Kind.MESSAGE
                    && dispatch.from() >= 0
                    && dispatch.from() != dispatch.node();
            if (isSent && seen.merge(dispatch.content().getClass().getSimpleName(), 1, Integer::sum) <= SAMPLES) {
                Message sent = (Message) dispatch.content();
                Message read = (Message) reader.read(writer.write(sent));
                assertThat(read.contentHash()).as(sent.toString()).isEqualTo(sent.contentHash());
                assertThat(read.sizeBytes()).isEqualTo(sent.sizeBytes());
            }
        });
        run.findViolation((nowNanos, endNanos, events) -> {});
        assertThat(seen).hasSizeGreaterThanOrEqualTo(kinds);
    }
}
