package dev.lockstep.threshold;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The windowed thresholds of one run. {@link Thresholds#watch} creates it, and {@code Thresholds.add} reads it. */
public final class WindowWatch {

    static final WindowWatch NONE = new WindowWatch(List.of());

    private final List<WindowMonitor> monitors;

    WindowWatch(List<WindowMonitor> monitors) {
        this.monitors = List.copyOf(monitors);
    }

    /** Returns, for each windowed threshold, whether its latest window crossed it. May be called from any thread. */
    public Map<String, Boolean> crossedNow() {
        Map<String, Boolean> states = new LinkedHashMap<>();
        monitors.forEach(monitor -> states.put(monitor.rule().text(), monitor.isCrossed()));
        return states;
    }

    boolean hasEnded() {
        return monitors.stream().allMatch(WindowMonitor::hasEnded);
    }

    WindowMonitor monitorOf(WindowRule rule) {
        return monitors.stream()
                .filter(monitor -> monitor.rule().equals(rule))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("threshold=" + rule.text()
                        + " must watch the run: call Thresholds.watch before it, and pass what that returns to add"));
    }
}
