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
import dev.lockstep.report.RunPage;
import dev.lockstep.results.Report;
import dev.lockstep.results.ScenarioBlock;
import dev.lockstep.results.Summary;
import dev.lockstep.results.TextTable;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.study.real.RealPage;
import dev.lockstep.threshold.RunThreshold;
import dev.lockstep.threshold.Thresholds;
import java.util.ArrayList;
import java.util.List;

/** The page of a stored run: that of its result, with the thresholds and the verdict that the result does not contain. */
public final class StoredRunPage {

    private StoredRunPage() {}

    /**
     * Returns the page.
     *
     * @throws IllegalArgumentException if this JVM cannot read the run, as when it lacks the protocol
     */
    public static Page of(StoredRunResult stored, SessionRow session, SessionVerdict verdict) {
        Scenario scenario = stored.boundScenario();
        Page page = stored.isSimulated()
                ? RunPage.of(scenario, stored.boundResult(RunResult.class, scenario), Thresholds.none(), "")
                : RealPage.ofStored(scenario, stored.boundResult(RealResult.class, scenario), "");
        List<Section> sections = new ArrayList<>(page.sections());
        List<Block> first = new ArrayList<>(sections.get(0).blocks());
        int verdicts = (int) first.stream().takeWhile(Banner.class::isInstance).count();
        first.addAll(verdicts, details(stored.thresholds()));
        first.addAll(0, verdicts(stored.thresholds(), session, verdict));
        sections.set(0, new Section(sections.get(0).heading(), first));
        List<Block> last = new ArrayList<>(repetition(stored, session));
        last.add(new Prose("The stored scenario:"));
        last.add(ScenarioBlock.of(scenario));
        sections.set(sections.size() - 1, new Section(Report.REPRODUCTION, last));
        return new Page(page.title(), page.subtitle(), sections);
    }

    /** Returns the stored page of a session of one run, with the command that repeats the run even if its file has changed since. */
    public static Page repeating(Page page, StoredRunResult only, SessionRow session) {
        List<Section> sections = new ArrayList<>(page.sections());
        sections.replaceAll(section -> {
            if (!section.heading().equals(Report.REPRODUCTION)) {
                return section;
            }
            List<Block> blocks = new ArrayList<>(repetition(only, session));
            blocks.addAll(section.blocks().subList(1, section.blocks().size()));
            return new Section(section.heading(), blocks);
        });
        return new Page(page.title(), page.subtitle(), sections);
    }

    /** Returns the stored page of a session, which says so if it shows a pass, and the command was then killed or had an error. */
    public static Page withEnd(Page page, SessionRow session, SessionVerdict verdict) {
        List<Section> sections = new ArrayList<>(page.sections());
        List<Block> first = new ArrayList<>(sections.getFirst().blocks());
        boolean showsPass =
                first.stream().noneMatch(block -> block instanceof Banner banner && banner.tone() != Tone.GOOD);
        if (showsPass && verdict.tone() != Tone.GOOD) {
            first.addFirst(ofSession(session, verdict));
            sections.set(0, new Section(sections.getFirst().heading(), first));
        }
        return new Page(page.title(), page.subtitle(), sections);
    }

    private static Banner ofSession(SessionRow session, SessionVerdict verdict) {
        return new Banner(verdict.tone(), "its session (" + session.kind() + "): " + verdict.text());
    }

    /** A session can fail for what none of its results shows, such as a regression, so its verdict is stated too. */
    private static List<Block> verdicts(RunThresholds thresholds, SessionRow session, SessionVerdict verdict) {
        List<Block> blocks = new ArrayList<>();
        if (thresholds.tone() == Tone.BAD) {
            blocks.add(Summary.CROSSED);
        }
        boolean isImplied = verdict.tone() == thresholds.tone() && session.runs() == 1;
        if (verdict.tone() != Tone.GOOD && !isImplied) {
            blocks.add(ofSession(session, verdict));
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

    private static List<Block> repetition(StoredRunResult stored, SessionRow session) {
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
        return blocks;
    }
}
