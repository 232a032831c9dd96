package dev.lockstep.calibration;

import dev.lockstep.host.CostModel;
import dev.lockstep.scenario.defaults.TypicalCosts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Fits a cost coefficient to each message kind and each callback action, using individually timed callbacks. */
final class CallbackFit {

    /** For a run that applied nothing. The default is the cost of a storage engine, which the measured replicas do not have. */
    private static final Duration IN_MEMORY_APPLY = Duration.ofNanos(1_000);

    /** The message kinds. Their coefficients follow the shared coefficients in the solution vector. */
    private final List<String> kinds;

    private final Set<String> localKinds = new TreeSet<>();
    private final LeastSquares all;
    private final double[] coefficients;

    CallbackFit(List<NodeProbe> timed) {
        kinds = timed.stream()
                .flatMap(probe -> probe.kinds().keySet().stream())
                .distinct()
                .sorted()
                .toList();
        all = new LeastSquares(NodeProbe.CALLBACKS + kinds.size());
        int[] indexes = IntStream.range(0, NodeProbe.REGRESSORS).toArray();
        for (NodeProbe probe : timed) {
            probe.kinds().forEach((name, kind) -> {
                indexes[NodeProbe.CALLBACKS] = NodeProbe.CALLBACKS + kinds.indexOf(name);
                all.addAll(kind.timed, indexes);
                if (kind.isOwn) {
                    localKinds.add(name);
                }
            });
        }
        coefficients = all.solve();
    }

    /** Returns the predicted cost of all work that a probe has counted. */
    double nanosOf(NodeProbe probe) {
        double nanos = 0;
        for (Map.Entry<String, NodeProbe.Kind> kind : probe.kinds().entrySet()) {
            double[] totals = kind.getValue().totals;
            nanos += totals[NodeProbe.CALLBACKS] * coefficient(kind.getKey());
            for (int i = 0; i < NodeProbe.CALLBACKS; i++) {
                nanos += totals[i] * coefficients[i];
            }
        }
        return nanos;
    }

    /**
     * Converts the coefficients to a cost model. The cheapest message kind defines the base cost of receiving a
     * message.
     *
     * @param scale the factor applied to all coefficients
     * @param rest supplies the costs of cryptography and of work that was never observed
     */
    CostModel model(double scale, CostModel rest) {
        double receive = kinds.stream()
                .filter(kind -> !localKinds.contains(kind))
                .mapToDouble(this::coefficient)
                .min()
                .orElse(0);
        Map<String, Duration> handle = new TreeMap<>();
        kinds.forEach(kind -> handle.put(
                kind, Rounded.duration(scale * (coefficient(kind) - (localKinds.contains(kind) ? 0 : receive)))));
        Duration apply = rest.apply().equals(TypicalCosts.SERVER.apply()) ? IN_MEMORY_APPLY : rest.apply();
        Duration timeout = Objects.requireNonNullElse(handle.remove(NodeProbe.TIMER), rest.timeout());
        return new CostModel(
                Rounded.duration(scale * receive),
                Rounded.number(scale * coefficients[NodeProbe.RECEIVED_BYTES]),
                coefficientOr(NodeProbe.SENT, scale, rest.sendMessage()),
                Rounded.number(scale * coefficients[NodeProbe.SENT_BYTES]),
                timeout,
                coefficientOr(NodeProbe.APPLIED, scale, apply),
                coefficientOr(NodeProbe.SNAPSHOT_KIB, scale, rest.snapshotKib()),
                rest.digest(),
                rest.makeMac(),
                rest.checkMac(),
                rest.sign(),
                rest.checkSignature(),
                handle);
    }

    private Duration coefficientOr(int index, double scale, Duration unseen) {
        return all.hasSeen(index) ? Rounded.duration(scale * coefficients[index]) : unseen;
    }

    private double coefficient(String kind) {
        return kinds.contains(kind) ? coefficients[NodeProbe.CALLBACKS + kinds.indexOf(kind)] : 0;
    }
}
