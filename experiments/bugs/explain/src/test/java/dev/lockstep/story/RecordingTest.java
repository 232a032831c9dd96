package dev.lockstep.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.TwoLiars;
import dev.lockstep.scenario.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class RecordingTest {

    private static final int ALL = 100_000;

    private static Recording liars;

    @TempDir
    private Path folder;

    @BeforeAll
    static void record() {
        liars = recorded();
    }

    private static Recording recorded() {
        Scenario scenario = TwoLiars.scenario();
        Violation violation = Runner.run(scenario, 1).violations().get(0);
        return Recording.of(scenario, 1, violation, ALL, ProgressListener.NONE);
    }

    @Test
    void aStoryLeadsFromTheFaultsToTheViolation() {
        List<Sentence> sentences = liars.story(Story.USUAL_SENTENCES).sentences();
        assertThat(sentences).hasSizeBetween(4, 4 * Story.USUAL_SENTENCES + 2);
        assertThat(sentences.get(0).text()).startsWith("node 0, the primary, turns Byzantine");
        assertThat(sentences)
                .extracting(Sentence::text)
                .anyMatch(text -> text.startsWith("Byzantine node 0 proposes batch 1 in view 0"));
        Sentence last = sentences.getLast();
        assertThat(last.text()).startsWith("agreement is violated: ");
        assertThat(last.event()).isEqualTo(liars.result().events());
        assertThat(sentences).isSortedAccordingTo((a, b) -> Long.compare(a.timeNanos(), b.timeNanos()));
    }

    @Tag("ci")
    @Test
    void aViolationOfOneGroupHasNodeIdsOfTheRunAndAStoryOfThatGroup() {
        Scenario scenario = Scenario.fromYaml("""
            protocol: raft
            groups: 2
            nodes: 6
            clients: 2
            faults:
              - crash: {node: 3, at: 2s, restartAfter: 100ms, disk: WIPE}
              - crash: {node: 4, at: 2s, restartAfter: 100ms, disk: WIPE}
              - crash: {node: 5, at: 2s, restartAfter: 100ms, disk: WIPE}
            duration: 4s
            """);
        Violation violation = Runner.run(scenario, 1).violations().get(0);

        assertThat(violation.facts().group()).isEqualTo(1);
        assertThat(violation.facts().nodes()).contains(violation.node()).isSubsetOf(3, 4, 5, 7);
        assertThat(story(scenario, violation)).extracting(Sentence::node).isSubsetOf(-1, 3, 4, 5, 7);
    }

    @Tag("ci")
    @Test
    void aStoredViolationWithoutFactsGivesTheSameStory() {
        Scenario scenario = Scenario.fromYaml("""
            protocol: raft
            nodes: 1
            clients: 2
            checks: {invariants: false, linearizability: true}
            faults: [{crash: {node: 0, at: 2s, restartAfter: 100ms, disk: WIPE}}]
            duration: 10s
            """);
        Violation found = Runner.run(scenario, 1).violations().get(0);
        Violation stored = new Violation(found.invariant(), "reworded", found.event(), found.timeNanos(), found.node());

        assertThat(found.facts().keys()).hasSize(1);
        assertThat(story(scenario, stored))
                .isEqualTo(story(scenario, found))
                .anyMatch(sentence -> sentence.text()
                        .contains("operation " + found.facts().operations().get(0) + ","));
    }

    private static List<Sentence> story(Scenario scenario, Violation expected) {
        return Recording.of(scenario, 1, expected, ALL, ProgressListener.NONE)
                .story(Story.USUAL_SENTENCES)
                .sentences();
    }

    @Test
    void listeningChangesNothing() {
        assertThat(liars.result().fingerprint())
                .isEqualTo(Runner.run(TwoLiars.scenario(), 1).fingerprint());
    }

    @Tag("ci")
    @Test
    void aPageTakesTextForText() throws IOException {
        String page = written("page.html");
        assertThat(page).contains("two &lt;b&gt;liars&lt;/b&gt;").doesNotContain("<b>liars");
    }

    @Tag("ci")
    @Test
    void theSameRunGivesTheSameBytes() throws IOException {
        String first = written("one.html");
        Path again = folder.resolve("two.html");
        recorded().write(again, ALL);
        assertThat(again).hasContent(first);
    }

    @Test
    void eachArrowForPerfettoBeginsAndEnds() throws IOException {
        List<Long> begun = new ArrayList<>();
        List<Long> ended = new ArrayList<>();
        for (JsonNode event :
                LockstepMapper.json().readTree(written("run.json")).path("traceEvents")) {
            assertThat(event.hasNonNull("ph") && event.hasNonNull("pid") && event.hasNonNull("tid"))
                    .isTrue();
            if (event.path("ph").asString("").equals("s")) {
                begun.add(event.path("id").asLong(0));
            } else if (event.path("ph").asString("").equals("f")) {
                ended.add(event.path("id").asLong(0));
            }
        }
        assertThat(begun).isNotEmpty().containsExactlyElementsOf(ended);
    }

    @Test
    void clocksForShivizKnowOnlyWhatHappenedBefore() throws IOException {
        String[] lines = written("run.shiviz").split("\n");
        assertThat(lines[0]).isEqualTo("(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)");
        Map<String, Integer> seen = new HashMap<>();
        for (int i = 2; i < lines.length; i += 2) {
            String host = lines[i].substring(0, lines[i].indexOf(' '));
            JsonNode clock = LockstepMapper.json().readTree(lines[i].substring(host.length() + 1));
            assertThat(clock.path(host).asInt(0)).isEqualTo(seen.merge(host, 1, Integer::sum));
            clock.properties()
                    .forEach(entry -> assertThat(entry.getValue().asInt(0))
                            .isLessThanOrEqualTo(seen.getOrDefault(entry.getKey(), 0)));
        }
        assertThat(seen).hasSize(6);
    }

    @Test
    void moreThanMemoryHasRoomForIsRefused() {
        assertThatThrownBy(() -> Recording.requireRoom("--picture-events", Integer.MAX_VALUE))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageStartingWith("--picture-events 2147483647 needs about ");
    }

    @Test
    void aFileOfNoKnownFormatIsRefused() {
        assertThatThrownBy(() -> RunFormat.of(Path.of("run.svg")))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining(".html");
    }

    private String written(String name) throws IOException {
        Path file = folder.resolve(name);
        liars.write(file, ALL);
        return Files.readString(file);
    }
}
