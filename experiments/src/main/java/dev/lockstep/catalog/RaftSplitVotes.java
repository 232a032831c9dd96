package dev.lockstep.catalog;

import dev.lockstep.catalog.ElectionSetup.Logs;
import dev.lockstep.catalog.ElectionSetup.Start;
import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.network.Networks;
import dev.lockstep.node.CongestionControl;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameBuilder;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Disk;
import dev.lockstep.scenario.ExperimentSession;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * How often Raft's first election has no winner, compared with the closed form for the model in §9.2 of Ongaro's
 * dissertation: equal logs, fresh timeouts from a range, a fixed delay and an instant disk.
 *
 * <p>Rows vary the cluster size, the number of isolated servers, and the ratio of the delay to the timeout range.
 *
 * <p>What to expect: the closed form is within the exact 99% confidence interval of the simulation in 99 of 100 rows.
 * Split votes are more frequent in larger clusters, and when a majority needs every available server.
 */
public final class RaftSplitVotes implements CatalogEntry {

    /** Pairs of cluster size and number of isolated servers. */
    private static final int[][] CLUSTERS = {{3, 0}, {3, 1}, {5, 0}, {5, 1}, {5, 2}, {9, 0}, {9, 1}, {9, 4}};

    private static final double[] DELAY_SHARES = {0.01, 0.05, 0.1, 0.2};

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "raft-split-votes";
    }

    @Override
    public String description() {
        return "split-vote rate in Raft's first election, compared with theory";
    }

    @Override
    public int trials() {
        return 2_000;
    }

    @Override
    public Scenario scenario() {
        return RaftElection.published(this).toBuilder().disk(Disk.instant()).build();
    }

    @Override
    public void run(ExperimentSession session) {
        if (!(session.scenario().options() instanceof RaftOptions options)) {
            throw new InvalidInputException("protocol=" + session.scenario().protocol() + " must be raft");
        }
        Duration range = options.electionTimeoutMax().minus(options.electionTimeoutMin());
        if (range.isZero()) {
            throw new InvalidInputException(
                    "options.electionTimeoutMax=" + options.electionTimeoutMax().toMillis()
                            + "ms must be above electionTimeoutMin: the delay is a fraction of their difference");
        }
        List<SplitVoteRow> rows = new ArrayList<>();
        for (int[] cluster : CLUSTERS) {
            for (double share : DELAY_SHARES) {
                rows.add(row(
                        session, cluster[0], cluster[1], share, Duration.ofNanos(Math.round(range.toNanos() * share))));
            }
        }
        new Tables()
                .with("splitVotes", table(session, rows))
                .show(session, new Report(session.scenario().name(), session.seed(), rows));
    }

    private static SplitVoteRow row(
            ExperimentSession session, int servers, int isolated, double delayShare, Duration delay) {
        Scenario scenario = session.scenario()
                .edit()
                .nodes(servers)
                .network(Networks.mesh(delay).withCongestionControl(CongestionControl.NONE))
                .build();
        ElectionSetup setup = ElectionSetup.DEFAULTS
                .withStart(Start.FRESH_TIMERS)
                .withLogs(Logs.EQUAL)
                .withIsolated(isolated)
                .untilFirstLeader();
        ElectionTrials trials = ElectionTrials.run(session, scenario, setup, session.trials());
        int count = trials.results().size();
        return SplitVoteRow.of(servers, isolated, delayShare, count, count - trials.firstElectionsWon());
    }

    private static FrameBuilder<SplitVoteRow> table(ExperimentSession session, List<SplitVoteRow> rows) {
        return Frame.rowsOf(rows)
                .label("servers", SplitVoteRow::servers)
                .label("isolated", SplitVoteRow::isolated)
                .label("delay/range", SplitVoteRow::delayShare)
                .number("expectedRival", "rival in theory", SplitVoteRow::expectedRival)
                .number("expected", "split in theory", SplitVoteRow::expected)
                .number("simulated", "simulated", row -> (double) row.split() / row.trials())
                .number("low", "99% from", SplitVoteRow::low)
                .number("high", "to", SplitVoteRow::high)
                .caveat(row -> row.agrees() ? "" : "outside")
                .note(String.format(
                        Locale.ROOT,
                        "%,d trials per row; the closed form is within the exact 99%% confidence interval in %d of %d rows",
                        session.trials(),
                        rows.stream().filter(SplitVoteRow::agrees).count(),
                        rows.size()));
    }

    /**
     * The JSON output.
     *
     * @param scenario the scenario name
     * @param seed the seed of the first trial of each row
     * @param rows the table rows
     */
    public record Report(String scenario, long seed, List<SplitVoteRow> rows) {

        public Report {
            rows = List.copyOf(rows);
        }
    }
}
