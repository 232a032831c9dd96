package dev.lockstep.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.golden.Golden;
import dev.lockstep.sampling.PremiseSearch;
import dev.lockstep.scenario.FastCluster;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class VoterChangesTest {

    private static final String TWO_LEADERS = """
            protocol: raft
            nodes: %d
            options: {membership: {ownTermFirst: false}}
            workload: {openLoop: {rate: 10}}
            randomAdministration: {actions: 30, until: 10s}
            faults:
              - isolate: {node: leader, at: 3s, lasts: 3s, every: 5s, times: 3}
              - dropMessages: {type: AppendEntries, to: 2, at: 3s, lasts: 15s}
            duration: 14s
            """ + FastCluster.YAML;

    private static final Golden GOLDEN = Golden.of(VoterChangesTest.class);

    @Test
    void aTraceNamesTheChangeOfEachLeader() {
        assertOneChangeOfEachLeader("4 nodes", story(4, 67, 1_000));
    }

    @Tag("ci")
    @Test
    void changesBeforeTheLeadersDivergedAreOmitted() {
        assertOneChangeOfEachLeader("6 nodes", story(6, 230, 1_000));
    }

    @Test
    void aTraceOfRaftOmitsTheRoundsOfMessagesThatBftProtocolsGet() {
        assertThat(story(4, 67, Recording.USUAL_EVENTS).text())
                .doesNotContain("commits after handling", "sends AppendEntries[");
    }

    private static Story story(int nodes, long likelySeed, int events) {
        Scenario scenario = Scenario.fromYaml(TWO_LEADERS.formatted(nodes));
        long seed = PremiseSearch.firstFrom(
                likelySeed,
                "the two leaders violate safety",
                Long::valueOf,
                candidate -> !Runner.run(scenario, candidate).violations().isEmpty());
        return Recording.of(scenario, seed, null, events, ProgressListener.NONE).story(Story.USUAL_SENTENCES);
    }

    private static void assertOneChangeOfEachLeader(String name, Story story) {
        List<String> changes = story.sentences().stream()
                .map(Sentence::text)
                .filter(text -> text.contains(" the voters "))
                .map(text -> text.substring(0, text.indexOf(" from entry ")))
                .toList();

        assertThat(changes)
                .hasSize(2)
                .map(text -> text.replaceFirst("(node \\d+) .*", "$1"))
                .doesNotHaveDuplicates();
        GOLDEN.verify(name, String.join("\n", changes));
    }
}
