package dev.lockstep.zoo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Violation;
import dev.lockstep.views.page.PageFile;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultsTest {

    @Test
    void tablesTellWhatEachStrategyFoundAndMissed(@TempDir Path folder) {
        Results results = new Results(List.of("seeds", "swarm"));
        results.add("raft/a", null);
        results.add("raft/b", null);
        results.add("raft/c", "nobody can tell");
        results.found("raft/a", "seeds", found(12, 2));
        results.found("raft/b", "seeds", new Hunt.Outcome(900, 60, null, -1, null));
        results.found("raft/a", "swarm", found(5, 1));
        results.found("raft/b", "swarm", found(7, 3));
        Path file = folder.resolve("zoo.md");
        PageFile.write(results.toPage(), file);
        assertThat(file)
                .content()
                .contains(
                        "| raft/a | 12 | 1.5 | log-matching | 2 | 5 | 1.5 | log-matching | 1 |",
                        "| raft/b | 900 | 60.0 | missed |  | 7 | 1.5 | log-matching | 3 |",
                        "| raft/c |  |  | harmless |  |  |  | harmless |  |",
                        "| seeds | 1 | 1 | 1 | 12 | 1.5 | 2 |",
                        "| swarm | 2 | 0 | 1 | 5 | 1.5 | 1 |");
    }

    private static Hunt.Outcome found(int seeds, int steps) {
        return new Hunt.Outcome(seeds, 1.5, new Violation("log-matching", "", 1, 1, 0), steps, null);
    }
}
