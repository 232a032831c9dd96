package dev.lockstep.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;

class VoterChangesTest {

    private static final String TWO_LEADERS = """
            protocol: raft
            runtimeRevision: 6 # the seeds were found with it
            nodes: %d
            options: {membership: {ownTermFirst: false}}
            workload: {openLoop: {rate: 10}}
            randomAdministration: {actions: 30, until: 10s}
            faults:
              - isolate: {node: leader, at: 3s, lasts: 3s, every: 5s, times: 3}
              - dropMessages: {type: AppendEntries, to: 2, at: 3s, lasts: 15s}
            duration: 14s
            """;

    @Test
    void aTraceNamesTheChangeOfEachLeader() {
        assertThat(changes(TWO_LEADERS.formatted(4), 232))
                .containsExactly(
                        "node 1 removes node 0 from the voters and uses configuration {1, 2, 3}",
                        "node 0 removes node 1 from the voters and uses configuration {0, 2, 3}");
    }

    @Test
    void changesBeforeTheLeadersDivergedAreOmitted() {
        assertThat(changes(TWO_LEADERS.formatted(6), 297))
                .containsExactly(
                        "node 3 removes node 0 from the voters and uses configuration {2, 3, 4}",
                        "node 4 adds node 1 to the voters and uses configuration {0, 1, 2, 3, 4}");
    }

    @Test
    void aTraceOfRaftOmitsTheRoundsOfMessagesThatBftProtocolsGet() {
        Story story = Recording.of(
                        Scenario.fromYaml(TWO_LEADERS.formatted(4)),
                        232,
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
