package dev.lockstep.catalog;

import dev.lockstep.data.DurationText;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.Faults;
import dev.lockstep.gossip.swim.SwimOptions;
import dev.lockstep.gossip.swim.SwimOptions.Lifeguard;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameBuilder;
import dev.lockstep.scenario.ExperimentSession;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The pause table of {@link GossipSwim}: some members pause repeatedly and simultaneously, with and without Lifeguard's
 * extensions.
 */
final class SwimPauses {

    /** The time without pauses at the start and at the end of a run. */
    private static final Duration MARGIN = Duration.ofSeconds(10);

    /** A healthy member crashes this long before the end, to measure detection time. */
    private static final Duration CRASH_BEFORE_END = Duration.ofMinutes(2);

    private SwimPauses() {}

    /** Returns the variants by name: plain SWIM, each extension alone, and all extensions together. */
    static Map<String, Lifeguard> variants() {
        Lifeguard all = Lifeguard.ALL;
        Map<String, Lifeguard> variants = new LinkedHashMap<>();
        variants.put("plain SWIM", Lifeguard.NONE);
        variants.put("local health", with(true, false, false));
        variants.put("dynamic suspicion", with(false, true, false));
        variants.put("buddies", with(false, false, true));
        variants.put("Lifeguard, all three", all);
        return variants;
    }

    private static Lifeguard with(boolean localHealth, boolean dynamicSuspicion, boolean buddies) {
        Lifeguard all = Lifeguard.ALL;
        return new Lifeguard(
                localHealth, dynamicSuspicion, buddies, all.maxHealth(), all.maxFactor(), all.confirmations());
    }

    /** Runs the trials and returns one row per variant. */
    static List<Row> run(ExperimentSession session, SwimSetup setup) {
        List<Row> rows = new ArrayList<>();
        SwimOptions options = GossipSwim.options(session.scenario());
        variants().forEach((name, lifeguard) -> {
            Scenario scenario = session.scenario()
                    .edit()
                    .nodes(setup.members())
                    .options(options.withLifeguard(lifeguard))
                    .faults(faults(session.scenario().duration(), setup))
                    .build();
            TrialMeans trials = new TrialMeans(session.runTrials(session.trials(), number -> Trial.of(scenario)));
            rows.add(new Row(
                    name,
                    trials.mean("falsePositives"),
                    trials.mean("falsePositivesAtHealthy"),
                    trials.mean("falseDeclarations"),
                    trials.mean("falseSuspicions"),
                    trials.mean("firstDetectionMeanSeconds"),
                    trials.mean("lastDetectionMeanSeconds"),
                    trials.messages() / setup.members() / (scenario.duration().toNanos() / 1e9)));
        });
        return rows;
    }

    private static FaultPlan faults(Duration duration, SwimSetup setup) {
        List<Fault> faults = new ArrayList<>();
        Duration last = duration.minus(MARGIN);
        for (Duration at = MARGIN;
                at.compareTo(last) < 0;
                at = at.plus(setup.pauseLasts()).plus(setup.awakeFor())) {
            for (int i = 0; i < setup.paused(); i++) {
                int node = (int) ((long) i * setup.members() / setup.paused());
                faults.add(Faults.at(at).node(node).pause(setup.pauseLasts()));
                faults.add(backlog(node, at, setup.pauseLasts()));
            }
        }
        Duration crash = duration.minus(CRASH_BEFORE_END);
        if (!crash.isNegative()) {
            faults.add(Faults.at(crash).node(setup.members() - 1).crash());
        }
        return new FaultPlan(faults);
    }

    /**
     * Returns a fault that delays incoming messages, so that they arrive after the pause at their original rate, once
     * the timers have expired.
     */
    private static Fault backlog(int node, Duration at, Duration lasts) {
        return Faults.at(at).delay(lasts).onlyTo(node).lasting(lasts);
    }

    static FrameBuilder<Row> table(int trials, SwimSetup setup, List<Row> rows) {
        return Frame.rowsOf(rows)
                .label("extensions", Row::extensions)
                .number("falsePositives", "false positives", Row::falsePositives)
                .number("falsePositivesAtHealthy", "at healthy members", Row::falsePositivesAtHealthy)
                .number("falseDeclarations", "raised locally", Row::falseDeclarations)
                .number("falseSuspicions", "false suspicions", Row::falseSuspicions)
                .number("firstDetectionSeconds", "first detection (s)", Row::firstDetectionSeconds)
                .number("lastDetectionSeconds", "last (s)", Row::lastDetectionSeconds)
                .number("messagesPerMemberAndSecond", "messages/s per member", Row::messagesPerMemberAndSecond)
                .note(String.format(
                        Locale.ROOT,
                        "%d members, of which %d repeatedly pause for %s and run for %s; means of %d trials",
                        setup.members(),
                        setup.paused(),
                        DurationText.format(setup.pauseLasts()),
                        DurationText.format(setup.awakeFor()),
                        trials))
                .note("false positives and suspicions concern live members that never pause");
    }

    /**
     * The results for one variant, averaged over the trials.
     *
     * @param extensions the enabled extensions
     * @param falsePositives how often a live member that never paused was marked dead
     * @param falsePositivesAtHealthy the false positives at members that never paused themselves
     * @param falseDeclarations the false positives that a member raised itself rather than learned by gossip
     * @param falseSuspicions how often a failed probe caused a healthy member to be suspected
     * @param firstDetectionSeconds the time from the crash until the first member declares it
     * @param lastDetectionSeconds the time from the crash until the last member learns of it
     * @param messagesPerMemberAndSecond the mean send rate of a member
     */
    record Row(
            String extensions,
            double falsePositives,
            double falsePositivesAtHealthy,
            double falseDeclarations,
            double falseSuspicions,
            double firstDetectionSeconds,
            double lastDetectionSeconds,
            double messagesPerMemberAndSecond) {}
}
