package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.gossip.rumor.RumorOptions;
import dev.lockstep.gossip.rumor.RumorOptions.Exchange;
import dev.lockstep.gossip.rumor.RumorOptions.Removal;
import dev.lockstep.gossip.rumor.RumorOptions.Response;
import dev.lockstep.gossip.theory.Epidemics;
import dev.lockstep.gossip.theory.RoundsToAll;
import dev.lockstep.results.Frame;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.ExperimentSession;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.EstimateText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Tables 1 to 3 of Demers et al. (1987), and the number of rounds in which a simple epidemic reaches all nodes,
 * compared with the published values, an exact Markov chain and closed forms. No parameter is fitted.
 *
 * <p>What to expect: residue, traffic and t last agree within rounding. Residues of a few per million need about {@code
 * --trials 20000}. For the last two residues of Table 2 and the t last of its first row, see the closed forms that
 * {@code gossip-rumor} prints. For push, t ave is below the published value, as the mean-field equations also predict;
 * for pull it agrees. Groups of more than 1,000 nodes get a tenth of the trials, and {@code --set
 * "experiment.sizes=[50,5000]"} selects other sizes.
 */
public final class GossipDemers implements CatalogEntry {

    private static final int LARGE = 1_000;
    private static final int LARGE_GROUP_DIVISOR = 10;

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "gossip-demers";
    }

    @Override
    public String description() {
        return "reproduces Tables 1 to 3 of Demers et al. (1987)";
    }

    /**
     * Parameters of this experiment.
     *
     * @param sizes the group sizes for the simple epidemics, each at least 2
     */
    public record Setup(List<Integer> sizes) {

        public Setup {
            sizes = List.copyOf(sizes);
            for (int size : sizes) {
                if (size < 2) {
                    throw new IllegalArgumentException("sizes=" + size + " must be at least 2");
                }
            }
        }
    }

    @Override
    public Setup parameters() {
        return new Setup(List.of(10, 100, 1_000, 10_000));
    }

    @Override
    public int trials() {
        return 2_000;
    }

    @Override
    public Scenario scenario() {
        return GossipRumor.published(this);
    }

    @Override
    public void run(ExperimentSession session) {
        RumorOptions options = RumorTrials.options(session.scenario());
        List<Line> lines = new ArrayList<>();
        for (DemersRow row : DemersRow.ALL) {
            RumorTrials trials = run(session, row.applyTo(options));
            lines.add(new Line(
                    row,
                    trials.estimate("residue"),
                    trials.estimate("trafficPerNode"),
                    trials.estimate("tAveCycles"),
                    trials.estimate("tLastCycles")));
        }
        List<Rounds> rounds = new ArrayList<>();
        for (Exchange exchange : Exchange.values()) {
            for (int nodes : session.parameters(Setup.class).sizes()) {
                rounds.add(rounds(session, options, exchange, nodes));
            }
        }
        Report report =
                new Report(session.scenario().name(), session.scenario().nodes(), session.seed(), lines, rounds);
        tables(report, session.trials()).show(session, report);
    }

    private static RumorTrials run(ExperimentSession session, RumorOptions options) {
        return RumorTrials.run(
                session, session.scenario().toBuilder().options(options).build(), session.trials());
    }

    private static Rounds rounds(ExperimentSession session, RumorOptions options, Exchange exchange, int nodes) {
        Scenario scenario = session.scenario()
                .edit()
                .nodes(nodes)
                .options(options.withVariation(exchange, Response.BLIND, Removal.NEVER, 1))
                .build();
        int count = nodes > LARGE ? Math.max(1, session.trials() / LARGE_GROUP_DIVISOR) : session.trials();
        RumorTrials trials = RumorTrials.run(session, scenario, count);
        Double chain = nodes <= RoundsToAll.LARGEST ? RoundsToAll.expected(nodes, exchange) : null;
        return new Rounds(exchange, nodes, count, trials.estimate("tLastCycles"), chain);
    }

    /** Formats the leading terms of the asymptotic formula, which omits a bounded or slowly growing term. */
    private static String closedForm(Rounds line) {
        return switch (line.exchange) {
            case PUSH -> EstimateText.of(Epidemics.pittelPushRounds(line.nodes)) + "  log2 n + ln n, Pittel";
            case PUSH_PULL -> EstimateText.of(Epidemics.karpPushPullRounds(line.nodes)) + "  log3 n, Karp et al.";
            case PULL -> "";
        };
    }

    private static Tables tables(Report report, int trials) {
        return new Tables()
                .with(
                        "published",
                        Frame.rowsOf(report.lines)
                                .label(
                                        "table",
                                        line -> line.published.table() + " "
                                                + text(
                                                        line.published.exchange(),
                                                        line.published.response(),
                                                        line.published.removal()))
                                .label("k", line -> line.published.k())
                                .number("residue", "residue", Line::residue)
                                .number("publishedResidue", "published residue", line -> line.published.residue())
                                .number("traffic", "traffic", Line::traffic)
                                .number("publishedTraffic", "published traffic", line -> line.published.traffic())
                                .number("tAve", "t ave", Line::tAve)
                                .number("publishedTAve", "published t ave", line -> line.published.tAve())
                                .number("tLast", "t last", Line::tLast)
                                .number("publishedTLast", "published t last", line -> line.published.tLast())
                                .note(String.format(
                                        Locale.ROOT,
                                        "%,d nodes, %,d trials per row, starting at seed %d",
                                        report.nodes,
                                        trials,
                                        report.seed))
                                .note(
                                        "published: Demers et al., Epidemic algorithms for replicated database maintenance (1987)"))
                .with(
                        "rounds",
                        Frame.rowsOf(report.rounds)
                                .label(
                                        "simple epidemic",
                                        row -> row.exchange.name().toLowerCase(Locale.ROOT))
                                .label("nodes", Rounds::nodes)
                                .number("trials", "trials", Rounds::trials)
                                .number("rounds", "rounds to all", Rounds::rounds)
                                .number("expected", "Markov chain", Rounds::expected)
                                .text("closedForm", "up to O(1)", GossipDemers::closedForm));
    }

    private static String text(Exchange exchange, Response response, Removal removal) {
        return (exchange + ", " + response + ", " + removal).toLowerCase(Locale.ROOT);
    }

    /**
     * The measured values for one published row.
     *
     * @param published the published row
     * @param residue the fraction of nodes that never received the rumor
     * @param traffic the number of copies sent per node
     * @param tAve the mean number of cycles until a node received the rumor
     * @param tLast the number of cycles until the last delivery
     */
    public record Line(DemersRow published, Estimate residue, Estimate traffic, Estimate tAve, Estimate tLast) {}

    /**
     * The results for one simple epidemic.
     *
     * @param exchange push, pull or push-pull
     * @param nodes the number of nodes
     * @param trials the number of trials
     * @param rounds the measured number of rounds until all nodes were informed
     * @param expected the Markov chain's prediction, or null if the group is too large to compute it
     */
    public record Rounds(
            Exchange exchange,
            int nodes,
            int trials,
            Estimate rounds,
            @Nullable Double expected) {}

    /**
     * The JSON output.
     *
     * @param scenario the scenario name
     * @param nodes the number of nodes
     * @param seed the seed of the first trial of each row
     * @param lines the results for Tables 1 to 3
     * @param rounds the results for the simple epidemics
     */
    public record Report(String scenario, int nodes, long seed, List<Line> lines, List<Rounds> rounds) {

        public Report {
            lines = List.copyOf(lines);
            rounds = List.copyOf(rounds);
        }
    }
}
