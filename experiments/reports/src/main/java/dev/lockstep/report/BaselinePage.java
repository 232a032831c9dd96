package dev.lockstep.report;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Page;
import java.util.List;

/** {@link BaselineReport} as a page, for Markdown and HTML. */
public final class BaselinePage {

    private BaselinePage() {}

    /** Returns the page of a comparison with a baseline; {@code command} reproduces it. */
    public static Page of(BaselineReport report, String command, List<String> cost) {
        return of(report, command, Facts.unlabelled(cost));
    }

    /** Returns the same page, with the cost as labelled facts. */
    @Internal
    public static Page of(BaselineReport report, String command, Facts cost) {
        return report.content()
                .cost(cost)
                .page("Comparison with the baseline", "saved by lockstep " + report.version(), command);
    }
}
