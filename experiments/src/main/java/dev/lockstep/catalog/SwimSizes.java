package dev.lockstep.catalog;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.Faults;
import dev.lockstep.gossip.swim.SwimOptions;
import dev.lockstep.gossip.theory.FailureDetection;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameBuilder;
import dev.lockstep.scenario.ExperimentSession;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The group size table of {@link GossipSwim}: groups of increasing size, in which some members crash one after another.
 */
final class SwimSizes {

    private static final int SMALLEST = 10;
    private static final int STEP = 10;
    private static final int LARGE = 1_000;
    /** Crashes are spread over this part of the run, so that all can be detected before its end. */
    private static final double FIRST_CRASH = 0.05;

    private static final double LAST_CRASH = 0.85;

    private SwimSizes() {}

    /** Runs the trials and returns one row per group size. */
    static List<Row> run(ExperimentSession session, SwimSetup setup) {
        List<Row> rows = new ArrayList<>();
        for (int members = SMALLEST; members <= setup.largest(); members *= STEP) {
            Scenario scenario = session.scenario()
                    .edit()
                    .nodes(members)
                    .faults(crashes(session.scenario().duration(), members, setup.crashShare()))
                    .build();
            TrialMeans trials =
                    new TrialMeans(session.runTrials(count(session, members), number -> Trial.of(scenario)));
            rows.add(row(scenario, trials));
        }
        return rows;
    }

    /** Returns the number of trials. Large groups need fewer, because each trial has more crashes. */
    private static int count(ExperimentSession session, int members) {
        return members > LARGE ? Math.max(1, session.trials() / STEP) : session.trials();
    }

    private static Row row(Scenario scenario, TrialMeans trials) {
        SwimOptions options = GossipSwim.options(scenario);
        double periodSeconds = options.period().toNanos() / 1e9;
        double seconds = scenario.duration().toNanos() / 1e9;
        int members = scenario.nodes();
        double loss = scenario.network().loss();
        return new Row(
                members,
                trials.mean("crashes"),
                trials.mean("firstProbeFailedMeanSeconds") / periodSeconds,
                FailureDetection.periodsToFailedProbe(1),
                FailureDetection.periodsToDetection(1),
                trials.mean("firstDetectionMeanSeconds"),
                trials.mean("lastDetectionMeanSeconds"),
                trials.mean("lastDetectionMaxSeconds"),
                trials.messages() / members / seconds * periodSeconds,
                FailureDetection.messagesPerPeriod(
                        loss, options.helpers(members), options.lifeguard().localHealth()),
                trials.bytes() / members / seconds,
                trials.mean("falseSuspicions"),
                FailureDetection.falseProbe(loss, options.helpers(members)) * members * seconds / periodSeconds,
                trials.mean("falsePositives"),
                trials.cpuSeconds());
    }

    private static FaultPlan crashes(Duration duration, int members, double share) {
        int count = Math.max(1, (int) Math.round(members * share));
        List<Fault> crashes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            double at = FIRST_CRASH + (LAST_CRASH - FIRST_CRASH) * i / count;
            int node = (int) ((long) i * members / count);
            crashes.add(Faults.at(Duration.ofNanos((long) (duration.toNanos() * at)))
                    .node(node)
                    .crash());
        }
        return new FaultPlan(crashes);
    }

    static FrameBuilder<Row> table(List<Row> rows) {
        return Frame.rowsOf(rows)
                .label("members", Row::members)
                .number("crashes", "crashes", Row::crashes)
                .number("failedProbePeriods", "failed probe (periods)", Row::failedProbePeriods)
                .number("expectedFailedProbePeriods", "expected periods", Row::expectedFailedProbePeriods)
                .number("firstDetectionSeconds", "first detection (s)", Row::firstDetectionSeconds)
                .number("lastDetectionSeconds", "last (s)", Row::lastDetectionSeconds)
                .number("lastDetectionMaxSeconds", "at most", Row::lastDetectionMaxSeconds)
                .number("messagesPerMemberAndPeriod", "messages per member and period", Row::messagesPerMemberAndPeriod)
                .number("expectedMessages", "expected messages", Row::expectedMessages)
                .number("bytesPerMemberAndSecond", "bytes/s per member", Row::bytesPerMemberAndSecond)
                .number("falseSuspicions", "false suspicions", Row::falseSuspicions)
                .number("expectedFalseSuspicions", "expected suspicions", Row::expectedFalseSuspicions)
                .number("falsePositives", "false deaths", Row::falsePositives)
                .number("cpuSeconds", "CPU (s)", Row::cpuSeconds)
                .note(
                        "from a crash to the end of the first failed probe: 1/q + 1 periods if members are not synchronized;")
                .note(String.format(
                        Locale.ROOT,
                        "in whole synchronized periods 1/(1 - e^-q) = %.2f (SWIM, 3.1), q = 1",
                        FailureDetection.periodsToDetection(1)));
    }

    /**
     * The results for one group size, averaged over the trials.
     *
     * @param members the group size
     * @param crashes the number of crashes
     * @param failedProbePeriods the periods from a crash until the first failed probe of that member
     * @param expectedFailedProbePeriods its theoretical value for unsynchronized members
     * @param publishedPeriods the closed form from the SWIM paper
     * @param firstDetectionSeconds the time from a crash until the first member declares it
     * @param lastDetectionSeconds the time from a crash until the last member learns of it
     * @param lastDetectionMaxSeconds the maximum of that time over all crashes
     * @param messagesPerMemberAndPeriod the messages sent per member per period
     * @param expectedMessages the theoretical message rate
     * @param bytesPerMemberAndSecond the bytes sent per member per second
     * @param falseSuspicions how often a live member was suspected
     * @param expectedFalseSuspicions the theoretical number of false suspicions
     * @param falsePositives how often a live member was marked dead
     * @param cpuSeconds the CPU time per run
     */
    record Row(
            int members,
            double crashes,
            double failedProbePeriods,
            double expectedFailedProbePeriods,
            double publishedPeriods,
            double firstDetectionSeconds,
            double lastDetectionSeconds,
            double lastDetectionMaxSeconds,
            double messagesPerMemberAndPeriod,
            double expectedMessages,
            double bytesPerMemberAndSecond,
            double falseSuspicions,
            double expectedFalseSuspicions,
            double falsePositives,
            double cpuSeconds) {}
}
