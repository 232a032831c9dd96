package dev.lockstep.bottleneck;

import dev.lockstep.protocol.Tunable;
import dev.lockstep.protocol.Tunable.Limit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Rules for bottlenecks caused by protocol options that the protocol declares as {@link Tunable}. */
final class SettingRules {

    // Per-batch rates above which a limit counts as frequently reached.
    private static final double FREQUENT_SPLITS = 0.5;
    private static final double FREQUENT_STALLS = 0.2;
    /** The ratio of retries to successful operations above which retries count as frequent. */
    private static final double FREQUENT_RETRIES = 0.01;

    private static final double PERCENT = 100;

    private SettingRules() {}

    /** Detects batches that reach their size limit while a backlog remains. */
    static Optional<Finding> batchSize(ObservedRuns observed) {
        List<Tunable> tunables = observed.tunables(Limit.BATCH);
        if (tunables.isEmpty()) {
            return Optional.empty();
        }
        Tunable tunable = tunables.get(0);
        double cuts = observed.measure(tunable.evidence()).orElse(0);
        if (cuts < FREQUENT_SPLITS) {
            return Optional.empty();
        }
        String evidence = String.format(
                Locale.ROOT,
                "the backlog exceeded %s an average of %.2f times per batch",
                TunableChanges.value(observed, tunable),
                cuts);
        return Optional.of(new Finding("batch size", true, evidence, TunableChanges.up(observed, Limit.BATCH)));
    }

    /** Detects a batch delay that could be shorter. */
    static Optional<Finding> batchDelay(ObservedRuns observed) {
        List<String> delays = new ArrayList<>();
        List<Proposal> proposals = new ArrayList<>(TunableChanges.down(observed, Limit.COLLECTING));
        for (Tunable tunable : observed.tunables(Limit.COLLECTING)) {
            delays.add(TunableChanges.value(observed, tunable));
            TunableChanges.parameter(observed, tunable)
                    .lowest()
                    .map(Proposal::change)
                    .ifPresent(proposals::add);
        }
        String evidence = "operations wait for their batch with " + String.join(", ", delays);
        return proposals.isEmpty()
                ? Optional.empty()
                : Optional.of(new Finding("batch delay", false, evidence, proposals));
    }

    /** Detects batches that are delayed by the in-flight limit. */
    static Optional<Finding> window(ObservedRuns observed) {
        List<Tunable> tunables = observed.tunables(Limit.WINDOW);
        if (tunables.isEmpty()) {
            return Optional.empty();
        }
        Tunable tunable = tunables.get(0);
        double fraction = observed.measure(tunable.evidence()).orElse(0);
        if (fraction < FREQUENT_STALLS) {
            return Optional.empty();
        }
        String evidence = String.format(
                Locale.ROOT,
                "%.1f %% of batches were delayed by the in-flight limit %s",
                PERCENT * fraction,
                TunableChanges.value(observed, tunable));
        return Optional.of(new Finding("window", true, evidence, TunableChanges.up(observed, Limit.WINDOW)));
    }

    /** Detects false suspicions of healthy replicas, which leave the cluster without a leader for a while. */
    static Optional<Finding> timeouts(ObservedRuns observed) {
        List<Tunable> tunables = observed.tunables(Limit.TRUST);
        // With injected faults, some suspicions are correct.
        if (tunables.isEmpty() || observed.hasFaults()) {
            return Optional.empty();
        }
        String evidence = tunables.get(0).evidence();
        double times = observed.measure(evidence).orElse(0);
        if (times < 1) {
            return Optional.empty();
        }
        String text = String.format(
                Locale.ROOT,
                "no faults were injected, but %s averages %,.1f with %s",
                evidence,
                times,
                TunableChanges.value(observed, tunables.get(0)));
        List<String> all = TunableChanges.allUp(observed, tunables);
        return Optional.of(new Finding(
                "timeouts",
                true,
                text,
                all.isEmpty() ? List.of() : List.of(Proposal.change(all.toArray(String[]::new)))));
    }

    /** Detects clients that retry before a response can arrive, which causes redundant work. */
    static Optional<Finding> clientTimeout(ObservedRuns observed) {
        List<Tunable> tunables = observed.tunables(Limit.PATIENCE);
        double succeeded = observed.mean(run -> run.operations().succeeded());
        if (tunables.isEmpty() || succeeded == 0) {
            return Optional.empty();
        }
        double retries = observed.measure(tunables.get(0).evidence()).orElse(0);
        if (retries < FREQUENT_RETRIES * succeeded) {
            return Optional.empty();
        }
        String evidence = String.format(
                Locale.ROOT,
                "clients retried %,.0f times (%.1f %% of successful operations) with %s",
                retries,
                PERCENT * retries / succeeded,
                TunableChanges.value(observed, tunables.get(0)));
        return Optional.of(new Finding("client timeout", true, evidence, TunableChanges.up(observed, Limit.PATIENCE)));
    }
}
