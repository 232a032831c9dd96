package dev.lockstep.control;

import dev.lockstep.control.ControllerConfig.LeaderBalancing;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The machines that should lead no group, because they are slow or about to stop. */
final class DrainedMachines {

    /** Sync latencies are random, while the time to receive a message is not. */
    private static final int SYNCS_PER_ROUND = 5;

    private final Duration notice;
    private final SlowMachines slowDisks;
    private final SlowMachines slowCpus;
    private final SortedMap<Integer, String> reasons = new TreeMap<>();

    DrainedMachines(LeaderBalancing config, Window first) {
        // one window for each batch of transfers, and one for those that fail
        notice = config.every().multipliedBy(2L + first.groups() / first.machines() / config.maxTransfers());
        slowDisks = new SlowMachines(first.machines(), SYNCS_PER_ROUND);
        slowCpus = new SlowMachines(first.machines(), 1);
    }

    void update(Window window) {
        for (int machine = 0; machine < window.machines(); machine++) {
            slowDisks.add(machine, window.syncLatency(machine), window.syncs(machine));
            slowCpus.add(machine, window.receiveTime(machine), 1);
        }
        Duration length = window.end().minus(window.start());
        slowDisks.endWindow(length);
        slowCpus.endWindow(length);
        Duration horizon = window.end().plus(notice);
        reasons.clear();
        for (int machine = 0; machine < window.machines(); machine++) {
            if (window.plannedStop(machine)
                    .filter(at -> at.compareTo(horizon) <= 0)
                    .isPresent()) {
                reasons.put(machine, "is stopping");
            } else if (slowDisks.contains(machine)) {
                reasons.put(machine, "has a slow disk");
            } else if (slowCpus.contains(machine)) {
                reasons.put(machine, "has a slow CPU");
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
