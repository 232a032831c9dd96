package dev.lockstep.calibration.fit;

import dev.lockstep.calibration.Rounded;
import dev.lockstep.calibration.input.BenchmarkPoint;
import dev.lockstep.calibration.input.BenchmarkPoint.Operation;
import dev.lockstep.calibration.input.BenchmarkPoint.Target;
import dev.lockstep.calibration.input.Measurements;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.network.Topology;
import dev.lockstep.scenario.FittedCosts;
import dev.lockstep.scenario.MeasuredSizes;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Validates measurements, and separates what is fitted from what is predicted. */
final class FitInput {

    private static final int MIN_POINTS = 3;
    private static final double MIN_CYCLE_NANOS = 1e3;
    private static final double MAX_CYCLE_NANOS = 30e9;

    final List<BenchmarkPoint> fitted;
    final List<BenchmarkPoint> heldOut;

    /** The results of ping and fio. They omit the system's own overhead, so they are lower bounds. */
    final Parameters floors;

    final MeasuredSizes sizes;
    final List<String> warnings;

    FitInput(Scenario base, BenchmarkScenarios scenarios, Measurements measurements) {
        fitted = measurements.points().stream()
                .filter(point -> !point.isHeldOut())
                .toList();
        heldOut =
                measurements.points().stream().filter(BenchmarkPoint::isHeldOut).toList();
        warnings = new ArrayList<>(measurements.warnings());
        measurements.points().forEach(point -> requireSimulable(point, base, scenarios));
        double roundTrip = floor("round trip", roundTrip(base, measurements), point -> point.members() > 1, 0);
        double fsync = floor("fsync", measurements.fsync(), point -> true, roundTrip);
        floors = Parameters.of(parameter -> switch (parameter) {
            case MEMBER_DELAY -> roundTrip / 2;
            case FSYNC -> fsync;
            default -> 0;
        });
        requireEnough(roundTrip > 0 && fsync > 0 ? MIN_POINTS - 1 : MIN_POINTS);
        sizes = measuredSizes();
        for (BenchmarkPoint point : heldOut) {
            if (!sizes.contains(point.valueBytes())) {
                warnings.add(point.source() + ": this prediction is a guess, because " + sizes.caveat());
            }
            if (fitted.stream()
                    .anyMatch(other ->
                            !other.isLowerBound() && Benchmark.of(other).equals(Benchmark.of(point)))) {
                warnings.add(
                        point.source() + ": this held-out point repeats a fitted benchmark, so it tests no prediction");
            }
        }
        if (!scenarios.attachesClients()
                && measurements.points().stream().anyMatch(point -> point.target() == Target.ALL)) {
            warnings.add("the clients of " + base.protocol()
                    + " choose their member, so the targets leader and all are simulated alike");
        }
    }

    /** Spans the written sizes. Small and large values together separate bytes from requests, and so cover smaller ones. */
    private MeasuredSizes measuredSizes() {
        IntSummaryStatistics written = fitted.stream()
                .filter(point -> !point.isLowerBound() && Benchmark.of(point).writes())
                .mapToInt(BenchmarkPoint::valueBytes)
                .summaryStatistics();
        boolean hasBoth = written.getMin() < Benchmark.MIN_LARGE_BYTES && written.getMax() >= Benchmark.MIN_LARGE_BYTES;
        return new MeasuredSizes(hasBoth ? 0 : written.getMin(), written.getMax());
    }

    private static void requireSimulable(BenchmarkPoint point, Scenario base, BenchmarkScenarios scenarios) {
        String benchmark = Benchmark.of(point).description();
        Optional<String> obstacle = scenarios.obstacle(Benchmark.of(point));
        if (obstacle.isPresent()) {
            throw new InvalidInputException(point.source() + ": protocol " + base.protocol() + " cannot simulate "
                    + benchmark + ": " + obstacle.get());
        }
        if (Estimates.cycle(point) < MIN_CYCLE_NANOS || Estimates.cycle(point) > MAX_CYCLE_NANOS) {
            throw new InvalidInputException(point.source() + ": throughput=" + point.throughput()
                    + " must imply between 1us and 30s per request for " + benchmark);
        }
    }

    private @Nullable Duration roundTrip(Scenario base, Measurements measurements) {
        if (!(base.network().topology() instanceof Topology.Mesh mesh)) {
            warnings.add(
                    "the delays of the scenario's regions apply, and are not fitted; ping is not used. Raft's leader is member 0");
            return null;
        }
        boolean isInherited = mesh.equals(NetworkConfig.defaults().topology())
                || FittedCosts.of(base)
                        .filter(earlier -> earlier.topology().equals(mesh))
                        .isPresent();
        if (!isInherited) {
            warnings.add(
                    "the model has its own delays; a scenario that also sets rtt or network.topology replaces them");
        }
        if (measurements.roundTrip() != null || isInherited) {
            return measurements.roundTrip();
        }
        return Rounded.duration(2 * mesh.delay().nanos().mean());
    }

    /** Returns a lower bound, or 0 if a measured write leaves no time for it. */
    private double floor(String name, @Nullable Duration bound, Predicate<BenchmarkPoint> applies, double roundTrip) {
        if (bound == null) {
            return 0;
        }
        for (BenchmarkPoint point : fitted) {
            double least = bound.toNanos() + (point.members() > 1 ? roundTrip : 0);
            if (point.operation() == Operation.WRITE && applies.test(point) && Estimates.cycle(point) < least) {
                warnings.add("the " + name + " of " + DurationText.format(bound)
                        + " is ignored: a write would take at least " + DurationText.format(Rounded.duration(least))
                        + ", but those of " + point.source() + " took "
                        + DurationText.format(Rounded.duration(Estimates.cycle(point))));
                return 0;
            }
        }
        return (double) bound.toNanos();
    }

    private void requireEnough(int needed) {
        List<Benchmark> exact = fitted.stream()
                .filter(point -> !point.isLowerBound())
                .map(Benchmark::of)
                .distinct()
                .toList();
        if (exact.size() < needed) {
            throw tooFew(
                    "delay, fsync and CPU time need 3 different benchmarks, or 2 with ping and fio, but the input has "
                            + exact.size() + ". Lower bounds, repeats and held-out rows do not count");
        }
        if (exact.stream().noneMatch(Benchmark::writes)) {
            throw tooFew("no benchmark determines the cost of a write; add one with a single writer");
        }
        if (fitted.stream().map(Benchmark::of).noneMatch(Benchmark::isConcurrent)) {
            throw tooFew("benchmarks with fewer than " + Benchmark.MIN_CONCURRENT_CLIENTS
                    + " clients do not determine capacity; add one with hundreds of writers");
        }
    }

    /** The warnings may explain why a point does not count. */
    private InvalidInputException tooFew(String reason) {
        return new InvalidInputException("too few points: " + reason
                + warnings.stream().map(warning -> ".\nWarning: " + warning).collect(Collectors.joining()));
    }
}
