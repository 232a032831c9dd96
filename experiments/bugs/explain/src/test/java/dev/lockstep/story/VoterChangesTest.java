package dev.lockstep.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.FastCluster;
import dev.lockstep.scenario.ProgressListener;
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

    @Test
    void aTraceNamesTheChangeOfEachLeader() {
        assertThat(changes(TWO_LEADERS.formatted(4), 67))
                .containsExactly(
                        "node 3 removes node 0 from the voters and uses configuration {1, 2, 3}, learners {0}",
                        "node 0 removes node 2 from the voters and uses configuration {0, 1, 3}");
    }

    @Tag("ci")
    @Test
    void changesBeforeTheLeadersDivergedAreOmitted() {
        assertThat(changes(TWO_LEADERS.formatted(6), 230))
                .containsExactly(
                        "node 0 removes node 0 from the voters and uses configuration {2, 3, 4, 5}",
                        "node 5 adds node 1 to the voters and uses configuration {1, 2, 3, 4, 5}");
    }

    @Test
    void aTraceOfRaftOmitsTheRoundsOfMessagesThatBftProtocolsGet() {
        Story story = Recording.of(
                        Scenario.fromYaml(TWO_LEADERS.formatted(4)),
                        67,
                        null,
                        Recording.USUAL_EVENTS,
                        ProgressListener.NONE)
                .story(Story.USUAL_SENTENCES);

        assertThat(story.text()).doesNotContain("commits after handling", "sends AppendEntries[");
    }

    private static List<String> changes(String yaml, long seed) {
        return Recording.of(Scenario.fromYaml(yaml), seed, null, 1_000, ProgressListener.NONE)
                .story(Story.USUAL_SENTENCES)
                .sentences()
                .stream()
                .map(Sentence::text)
                .filter(text -> text.contains(" the voters "))
                .map(text -> text.substring(0, text.indexOf(" from entry ")))
                .toList();
    }
}
