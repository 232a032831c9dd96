package dev.lockstep.catalog;

import dev.lockstep.catalog.Figure16Curve.Graph;
import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.experiment.Figure;
import dev.lockstep.protocol.Metric;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.results.Frame;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.ExperimentSession;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.EarlierResults;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Measured;
import dev.lockstep.views.chart.DataCharts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Figure 16 of the Raft paper: the time without a leader after a crash, by randomness of the election timeout (upper
 * graph) and by its length (lower graph), compared with the published values.
 *
 * <p>The authors measured real servers. Here their broadcast time is split into one-way delays of 50 to 150 us and disk
 * writes of 0.3 to 8.3 ms. Both come from a grid search over these curves, so this is a calibration, not a prediction.
 * The medians of 171 and 30 ms are from the samples of Figure 9.8 in Ongaro's dissertation.
 *
 * <p>What to expect: the medians agree within a few percent, while the maximum agrees only by chance. Without
 * randomness every election is a split vote and no trial finishes; as in the paper, that curve gets a tenth of the
 * trials. {@code --out DIR} writes both graphs as images.
 */
public final class RaftFigure16 implements CatalogEntry {

    /** A tenth of the trials is enough to show that no leader is elected. */
    private static final int FIXED_TIMEOUT_TRIAL_DIVISOR = 10;

    private static final Metric WITHOUT_LEADER =
            Metric.millis("timeWithoutLeaderMillis", "The time from the crash of the leader to the next election.");

    static final List<Figure16Curve> CURVES = List.of(
            Figure16Curve.of(Graph.RANDOMNESS, 150, 150),
            Figure16Curve.of(Graph.RANDOMNESS, 150, 151),
            Figure16Curve.of(Graph.RANDOMNESS, 150, 155).withMedian(287),
            Figure16Curve.of(Graph.RANDOMNESS, 150, 175),
            Figure16Curve.of(Graph.RANDOMNESS, 150, 200).withMax(513),
            Figure16Curve.of(Graph.RANDOMNESS, 150, 300).withMedian(171),
            Figure16Curve.of(Graph.SCALE, 12, 24).withMedian(30).withMean(35).withMax(152),
            Figure16Curve.of(Graph.SCALE, 25, 50),
            Figure16Curve.of(Graph.SCALE, 50, 100),
            Figure16Curve.of(Graph.SCALE, 100, 200),
            Figure16Curve.of(Graph.SCALE, 150, 300).withMedian(171));

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "raft-figure16";
    }

    @Override
    public String description() {
        return "reproduces Figure 16 of the Raft paper: election timeouts";
    }

    @Override
    public int trials() {
        return 1_000;
    }

    @Override
    public ElectionSetup parameters() {
        return ElectionSetup.DEFAULTS;
    }

    @Override
    public Scenario scenario() {
        return RaftElection.published(this);
    }

    @Override
    public void run(ExperimentSession session) {
        ElectionSetup setup = session.parameters(ElectionSetup.class);
        if (!(session.scenario().options() instanceof RaftOptions options)) {
            throw new InvalidInputException("protocol=" + session.scenario().protocol() + " must be raft");
        }
        Map<Graph, List<Frame.Row>> graphs = new EnumMap<>(Graph.class);
        List<Figure16Report.Line> lines = new ArrayList<>();
        for (Figure16Curve curve : CURVES) {
            int count = curve.isWithoutRandomness()
                    ? Math.max(1, session.trials() / FIXED_TIMEOUT_TRIAL_DIVISOR)
                    : session.trials();
            Scenario scenario = session.scenario().toBuilder()
                    .options(curve.applyTo(options))
                    .build();
            ElectionTrials trials = ElectionTrials.run(session, scenario, setup, count);
            lines.add(Figure16Report.Line.of(curve, trials));
            graphs.computeIfAbsent(curve.graph(), first -> new ArrayList<>()).addAll(rows(curve, trials));
        }
        Figure16Report report = new Figure16Report(session.scenario().name(), setup, session.seed(), lines);
        new Tables()
                .with("randomness", report.table(Graph.RANDOMNESS).note("randomness: time without leader, ms"))
                .with(
                        "scale",
                        report.table(Graph.SCALE)
                                .note("scale: time without leader, ms")
                                .note(
                                        "+- is a standard error; published: Ongaro and Ousterhout, In Search of an Understandable")
                                .note(
                                        "Consensus Algorithm (USENIX ATC 2014, extended version), section 9.3 and Figure 16"))
                .show(session, report);
        session.folder().ifPresent(folder -> write(folder, report, graphs));
    }

    /** Returns a row for each trial. Those that elected no leader have no value, so their curve ends below 1. */
    private static List<Frame.Row> rows(Figure16Curve curve, ElectionTrials trials) {
        List<Frame.Row> rows = new ArrayList<>();
        for (int i = 0; i < trials.results().size(); i++) {
            Measured millis = i < trials.millis().length ? Measured.of(trials.millis()[i]) : null;
            rows.add(new Frame.Row(
                    List.of(curve.label(), String.valueOf(i)),
                    Collections.<@Nullable Record>singletonList(millis),
                    ""));
        }
        return rows;
    }

    private static void write(Path folder, Figure16Report report, Map<Graph, List<Frame.Row>> graphs) {
        EarlierResults.replace(
                folder.resolve("figure-16.json"), LockstepMapper.json().write(report) + "\n", System.err::println);
        graphs.forEach((graph, rows) -> {
            Frame table = Frame.of(List.of(ArmGrid.ARM, Frame.SEED), List.of(WITHOUT_LEADER), rows);
            new Figure(DataCharts.cumulative(table, table.metrics()))
                    .logX()
                    .titles("time without leader (ms)", "fraction of trials")
                    .save(folder.resolve("figure-16-" + graph.name().toLowerCase(Locale.ROOT) + ".png"));
        });
    }
}
