package dev.lockstep.report;

import dev.lockstep.page.Page;
import dev.lockstep.tuning.ParameterEffects;
import dev.lockstep.tuning.Tuning;
import dev.lockstep.tuning.TuningPlan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@link TuningReport} as a page, for Markdown and HTML. */
public final class TuningPage {

    private TuningPage() {}

    /** Returns the page of a search; {@code command} reproduces it. */
    public static Page of(Tuning tuning, String command) {
        return of(tuning, null, command);
    }

    /** Returns a page that also says which parameters matter, unless {@code effects} is null. */
    public static Page of(Tuning tuning, @Nullable ParameterEffects effects, String command) {
        return of(tuning.plan(), new TuningReport(tuning, effects), List.of(), command);
    }

    static Page of(TuningPlan plan, TuningReport report, List<String> failures, String command) {
        String goal = (plan.goal().isMaximized() ? "maximize " : "minimize ")
                + plan.goal().name();
        String bounds = plan.bounds().isEmpty() ? "" : " subject to " + String.join(", ", plan.bounds());
        String subtitle = goal + bounds + "\nseeds " + plan.seeds().text();
        return report.content()
                .findings(failures)
                .scenario("The scenario before tuning:", plan.scenario())
                .page("tune " + plan.scenario().name(), subtitle, command);
    }
}
