package dev.lockstep.control;

import dev.lockstep.control.ControllerConfig.LeaderBalancing;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The machines that should lead no group, because they are slow or about to stop. */
final class DrainedMachines {

    /** Relative to the median machine, so that nothing moves if all are slow. */
    private static final double SLOW_FACTOR = 3;

    /** The windows for which a machine must be fast again, so that intermittent slowness moves its leaders only once. */
    private static final int RECOVERY_WINDOWS = 3;

    private final Duration notice;
    private final int[] slowWindowsLeft;
    private final SortedMap<Integer, String> reasons = new TreeMap<>();

    DrainedMachines(LeaderBalancing config, Window first) {
        // one window for each batch of transfers, and one for those that fail
        notice = config.every().multipliedBy(2L + first.groups() / first.machines() / config.maxTransfers());
        slowWindowsLeft = new int[first.machines()];
    }

    void update(Window window) {
        double[] slowdowns = IntStream.range(0, window.machines())
                .mapToDouble(window::slowdown)
                .sorted()
                .toArray();
        double limit = SLOW_FACTOR * slowdowns[(slowdowns.length - 1) / 2];
        Duration horizon = window.end().plus(notice);
        reasons.clear();
        for (int machine = 0; machine < window.machines(); machine++) {
            slowWindowsLeft[machine] =
                    window.slowdown(machine) >= limit ? RECOVERY_WINDOWS : Math.max(0, slowWindowsLeft[machine] - 1);
            if (window.plannedStop(machine)
                    .filter(at -> at.compareTo(horizon) <= 0)
                    .isPresent()) {
                reasons.put(machine, "is stopping");
            } else if (slowWindowsLeft[machine] > 0) {
                reasons.put(machine, "is slow");
            }
        }
    }

    boolean contains(int machine) {
        return reasons.containsKey(machine);
    }

    String describe() {
        return reasons.entrySet().stream()
                .map(entry -> "machine " + entry.getKey() + " " + entry.getValue())
                .collect(Collectors.joining(", "));
    }
}
