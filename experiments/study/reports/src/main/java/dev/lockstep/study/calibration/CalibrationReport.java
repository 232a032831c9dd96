package dev.lockstep.study.calibration;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MICRO;

import dev.lockstep.calibration.Calibration;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.host.CostModel;
import dev.lockstep.node.Internal;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** Formats the results of a calibration. */
@Internal
public final class CalibrationReport {

    private static final int KIBIBYTE = 1 << 10;

    private final Map<String, Double> nanosByCost = new LinkedHashMap<>();

    private CalibrationReport() {}

    /** Returns a table of the cost coefficients. */
    public static Outcome of(Calibration calibration) {
        CalibrationReport report = new CalibrationReport();
        report.addCosts(calibration.costs());
        report.addSpread("fsync", calibration.disk().fsync());
        report.add("fsync, CPU time", calibration.fsyncCpu());
        report.add("KiB written to disk", calibration.disk().writeByteNanos() * KIBIBYTE);
        report.add("wake-up of a replica, CPU time", calibration.process().replicaWakeUp());
        report.addSpread("wake-up delay", calibration.process().wakesLate());
        Outcome outcome = new Outcome("Measured costs").json(() -> calibration);
        outcome.answer(
                "costs",
                Frame.rowsOf(report.nanosByCost.entrySet())
                        .label("cost per", Map.Entry::getKey)
                        .number("micros", "us", cost -> cost.getValue() / NANOS_PER_MICRO)
                        .build());
        if (calibration.isDisturbed()) {
            return outcome.reservation(
                    "Other processes competed for the CPU. Calibrate again when the machine is idle.");
        }
        return outcome.passed("measured the costs on this machine");
    }

    private void addCosts(CostModel costs) {
        add("message received", costs.receiveMessage());
        if (costs.handle() != null) {
            costs.handle().forEach((kind, cost) -> add("  extra for " + kind, cost));
        }
        add("KiB received", costs.receiveByteNanos() * KIBIBYTE);
        add("message sent", costs.sendMessage());
        add("KiB sent", costs.sendByteNanos() * KIBIBYTE);
        add("timer", costs.timeout());
        add("operation applied", costs.apply());
        add("KiB of a snapshot", costs.snapshotKib());
        add("digest (SHA-256)", costs.digest());
        add("MAC (HMAC-SHA-256)", costs.makeMac());
        add("signature created (Ed25519)", costs.sign());
        add("signature verified", costs.checkSignature());
    }

    private void addSpread(String name, DurationDistribution spread) {
        if (spread instanceof DurationDistribution.Quantiles quantiles) {
            quantiles.points().stream()
                    .filter(point -> point.probability() == 0.5 || point.probability() == 0.99)
                    .forEach(point -> add(name + " p" + Math.round(100 * point.probability()), point.value()));
        }
    }

    private void add(String name, Duration cost) {
        add(name, (double) cost.toNanos());
    }

    private void add(String name, double nanos) {
        nanosByCost.put(name, nanos);
    }
}
