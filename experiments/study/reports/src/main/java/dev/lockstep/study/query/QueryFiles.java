package dev.lockstep.study.query;

import com.google.common.collect.Lists;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.page.Page;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Section;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.views.FrameFiles;
import dev.lockstep.views.chart.PageCharts;
import dev.lockstep.views.page.PageFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The formats of a query's unchanged table, which programs already read. They have no column of verdicts or caveats, and the page has only charts:
 * lines over time, or bars if there is one period.
 */
@Internal
public final class QueryFiles {

    private QueryFiles() {}

    /** Returns the {@link RecordedRuns#frame} of some runs as aligned text, followed by their notes. */
    public static String text(RecordedRuns runs, Frame frame) {
        return FrameFiles.bareText(frame, runs.notes());
    }

    /** Writes the {@link RecordedRuns#frame} of some runs atomically, and returns the notes for the terminal. */
    public static List<String> write(Frame frame, Path file) {
        if (Set.of("html", "md").contains(FrameFiles.extension(file))) {
            PageFile.write(page(frame), file);
            return List.of();
        }
        return FrameFiles.write(frame, file, true);
    }

    static Page page(Frame frame) {
        boolean isTimeline = frame.labels().contains(Frame.FROM)
                && frame.valuesOf(Frame.FROM).size() > 1;
        List<Block> blocks = new ArrayList<>(Lists.transform(frame.problems(), Prose::new));
        frame.notes().forEach(note -> blocks.add(new Prose(note)));
        for (Metric metric : frame.metrics()) {
            blocks.add(frame.rows().isEmpty() ? new Prose(metric + " has no rows.") : PageCharts.of(frame, metric));
        }
        return new Page(
                frame.title().isEmpty() ? "Query" : frame.title(),
                PageCharts.subtitle(frame),
                List.of(new Section(isTimeline ? "Timeline" : "Metrics", blocks)));
    }
}
