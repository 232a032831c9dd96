package dev.lockstep.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.check.Undecided;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UndecidedTextTest {

    private static final List<Undecided> GROUPS = IntStream.range(0, 2_000)
            .mapToObj(group -> new Undecided("progress", "group " + group, 1, "no quorum"))
            .toList();

    @Test
    void aRunListsOnlyTheFirstGroupsOfEachCheck() {
        Undecided other = new Undecided("recovery", "the whole run", 0, "a fault never heals");

        List<String> lines = UndecidedText.lines(
                Stream.concat(GROUPS.stream(), Stream.of(other)).toList());

        assertThat(lines).hasSize(7).endsWith(other.check() + " is " + other.text());
        assertThat(lines.get(5)).startsWith("progress is undecided in 1,995 more cases");
    }

    @Test
    void checksWithOneReasonShareALine() {
        List<Undecided> checks = List.of(
                new Undecided("safety", "the run", 0, "too many are faulty"),
                new Undecided("progress", "the run", 0, "too many"),
                new Undecided("reads", "the run", 0, "too many are faulty"));

        assertThat(UndecidedText.lines(checks))
                .containsExactly(
                        "safety, reads are undecided for the run: too many are faulty",
                        "progress is undecided for the run: too many");
    }

    @Test
    void aSummaryCountsRunsAndNotTheirGroups() {
        UndecidedText.Summary summary = new UndecidedText.Summary();

        summary.add("seed 1", GROUPS);
        summary.add("seed 2", GROUPS);

        assertThat(summary.lines(0, "run")).singleElement().asString().endsWith("the same in 1 more");
    }
}
