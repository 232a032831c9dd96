package dev.lockstep.views;

import com.google.common.collect.Lists;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.page.Block;
import dev.lockstep.page.Page;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Section;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.DeadlineText;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameNames;
import dev.lockstep.results.FrameText;
import dev.lockstep.views.chart.DataCharts;
import dev.lockstep.views.chart.PageCharts;
import java.util.ArrayList;
import java.util.List;

/** The page of a {@link Frame}: its legend, its rows, and a chart of each metric. */
final class FramePage {
    private static final int MAX_ROWS = 2_000;

    private FramePage() {}

    /** Returns the legend and the table. */
    static List<Block> rows(Frame frame) {
        List<Block> rows = new ArrayList<>(Lists.transform(FrameText.legend(frame), Prose::new));
        Frame shown = frame;
        if (frame.rows().size() > MAX_ROWS) {
            shown = frame.with(frame.labels(), frame.metrics(), frame.rows().subList(0, MAX_ROWS));
            rows.add(new Prose("The first " + NumberFormats.integer(MAX_ROWS) + " of "
                    + NumberFormats.counted(frame.rows().size(), "row") + "; a .csv file has all."));
            List<String> marks = List.of(Frame.verdictOf(frame.rows()), Frame.caveatOf(frame.rows()));
            marks.stream()
                    .filter(mark -> !mark.isEmpty())
                    .forEach(mark -> rows.add(new Prose("Some rows are marked: " + mark)));
        }
        rows.add(FrameText.table(new FrameNames(shown).applied()).toTable());
        return rows;
    }

    static Page of(Frame frame) {
        List<Section> sections = new ArrayList<>(List.of(new Section("Table", rows(frame))));
        if (!frame.rows().isEmpty() && !frame.labels().isEmpty()) {
            sections.add(charts(frame));
        }
        return new Page(frame.title().isEmpty() ? "Table" : frame.title(), "", sections);
    }

    private static Section charts(Frame frame) {
        boolean isOfRequests = frame.parts().contains(Frame.REQUEST);
        List<Block> blocks = new ArrayList<>();
        for (Metric metric : frame.numbers()) {
            DataCharts.Plot plot = isOfRequests
                    ? DataCharts.cumulative(frame, List.of(metric))
                    : DataCharts.over(frame, null, List.of(metric));
            blocks.add(isOfRequests ? plot.chart() : PageCharts.fitted(plot.chart(), frame, metric));
            plot.text().all().stream()
                    .filter(note -> !frame.notes().contains(note))
                    .filter(note -> !DeadlineText.legend(frame, List.of(metric)).contains(note))
                    .forEach(note -> blocks.add(new Prose(note)));
        }
        // without a parameter, a chart has a point for each seed
        boolean hasMeans = frame.isByRun() && !isOfRequests && frame.labels().size() > 1;
        return new Section(hasMeans ? "Means over the seeds, with 95 % intervals" : "Charts", blocks);
    }
}
