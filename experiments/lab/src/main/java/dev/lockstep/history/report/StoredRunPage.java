package dev.lockstep.history.report;

import dev.lockstep.history.RunThresholds;
import dev.lockstep.history.SessionRow;
import dev.lockstep.history.SessionVerdict;
import dev.lockstep.history.StoredRunResult;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Block;
import dev.lockstep.page.Cell;
import dev.lockstep.page.Page;
import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Section;
import dev.lockstep.page.Tone;
import dev.lockstep.results.Report;
import dev.lockstep.results.ScenarioBlock;
import dev.lockstep.results.Summary;
import dev.lockstep.results.TextTable;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.threshold.RunThreshold;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The page of a stored run: that of its result, with the thresholds and the verdict that the result does not contain. */
public final class StoredRunPage {

    private StoredRunPage() {}

    /** Returns the page; {@code ofResult} builds that of the result from its scenario. */
    public static Page of(
            StoredRunResult stored, SessionRow session, SessionVerdict verdict, Function<Scenario, Page> ofResult) {
        Scenario scenario = scenarioOf(stored);
        Page page = ofResult.apply(scenario);
        List<Section> sections = new ArrayList<>(page.sections());
        List<Block> first = new ArrayList<>(sections.get(0).blocks());
        int verdicts = (int) first.stream().takeWhile(Banner.class::isInstance).count();
        first.addAll(verdicts, details(stored.thresholds()));
        first.addAll(0, verdicts(stored.thresholds(), session, verdict));
        sections.set(0, new Section(sections.get(0).heading(), first));
        sections.set(sections.size() - 1, new Section(Report.REPRODUCTION, repetition(stored, session, scenario)));
        return new Page(page.title(), page.subtitle(), sections);
    }

    /** Omits the revision, with which a scenario would note that it runs in the current one. The result has its own. */
    private static Scenario scenarioOf(StoredRunResult stored) {
        return ScenarioTree.ofStored(stored.scenario())
                .with(List.of(ScenarioTree.REVISION + "=null"))
                .bind();
    }

    /** A session can fail for what none of its results shows, such as a regression, so its verdict is stated too. */
    private static List<Block> verdicts(RunThresholds thresholds, SessionRow session, SessionVerdict verdict) {
        List<Block> blocks = new ArrayList<>();
        if (thresholds.tone() == Tone.BAD) {
            blocks.add(Summary.CROSSED);
        }
        boolean isImplied = verdict.tone() == thresholds.tone() && session.runs() == 1;
        if (verdict.tone() != Tone.GOOD && !isImplied) {
            blocks.add(new Banner(verdict.tone(), "its session (" + session.kind() + "): " + verdict.text()));
        } else if (verdict.tone() == Tone.GOOD && thresholds.tone() == Tone.BAD) {
            blocks.add(
                    new Banner(Tone.PLAIN, "its session (" + session.kind() + ") searched for the limit, and passed"));
        }
        return blocks;
    }

    private static List<Block> details(RunThresholds thresholds) {
        if (thresholds.equals(RunThresholds.UNKNOWN)) {
            return List.of(
                    new Prose("No thresholds were recorded with this run. If it had any, their outcome is unknown."));
        }
        TextTable table = new TextTable().text("threshold", "outcome");
        for (RunThreshold one : thresholds.outcomes()) {
            Tone tone = one.met() == null ? Tone.WARNING : one.crossed() ? Tone.BAD : Tone.GOOD;
            table.row(Cell.of(one.threshold()), new Cell(one.outcome(), tone));
        }
        return table.isEmpty() ? List.of() : List.of(table.toTable());
    }

    private static List<Block> repetition(StoredRunResult stored, SessionRow session, Scenario scenario) {
        StoredRunCommand repeat = StoredRunCommand.of(stored);
        List<Block> blocks = new ArrayList<>();
        String command = repeat.command();
        if (command != null) {
            blocks.add(new Preformatted("sh", command));
            blocks.add(new Prose(("It reproduces the fingerprint "
                            + stored.run().fingerprint() + ", unless the protocol's code has changed. " + repeat.note())
                    .strip()));
        } else {
            blocks.add(new Prose(repeat.note() + " Its session was started as: lockstep " + session.command()));
        }
        blocks.add(new Prose("The stored scenario:"));
        blocks.add(ScenarioBlock.of(scenario));
        return blocks;
    }
}
