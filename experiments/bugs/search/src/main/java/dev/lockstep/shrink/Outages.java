package dev.lockstep.shrink;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import dev.lockstep.data.Comparators;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.scenario.faults.FaultEnds;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** How long the steps of a scenario disturb it. */
final class Outages {

    /** The faults that end. Overlapping ones merge into one outage. */
    private final RangeSet<Duration> windows = TreeRangeSet.create();

    private Duration total = Duration.ZERO;
    private Duration lastChange;
    private int permanent;
    private int endlessTriggers;

    Outages(Scenario scenario) {
        lastChange =
                scenario.administration().stream().map(ScheduledAction::at).reduce(Duration.ZERO, Comparators::max);
        FaultEnds ends = new FaultEnds(scenario.faults());
        for (Fault fault : scenario.faults().faults()) {
            Duration end = ends.of(fault);
            if (FaultType.of(fault).injectsFaults()) {
                addTrigger(fault, end);
            } else if (FaultType.of(fault) != FaultType.HEAL) {
                add(fault, fault.at(), end);
            }
        }
    }

    /** The time at which a trigger fires is unknown, so the lengths of its faults are counted from its start. */
    private void addTrigger(Fault trigger, @Nullable Duration end) {
        if (end == null) {
            endlessTriggers++;
        } else {
            lastChange = Comparators.max(lastChange, end);
        }
        for (Fault injected : FaultType.handler(trigger).mayInject(trigger)) {
            Duration span = FaultType.span(injected);
            add(injected, trigger.at(), span == null ? end : trigger.at().plus(span));
        }
    }

    private void add(Fault fault, Duration start, @Nullable Duration end) {
        lastChange = Comparators.max(lastChange, end == null ? start : end);
        if (end != null) {
            windows.add(Range.closed(start, end));
            total = total.plus(end.minus(start));
        } else if (FaultType.of(fault).end() != FaultType.End.INSTANT) {
            permanent++;
        }
    }

    /** Returns the last time at which a step begins or ends; zero if there is none. */
    Duration lastChange() {
        return lastChange;
    }

    boolean hasPermanentFault() {
        return permanent > 0;
    }

    /** Returns whether a fault may begin at any time until the end of the run. */
    boolean hasEndlessTrigger() {
        return endlessTriggers > 0;
    }

    boolean areNoLongerThan(Outages others) {
        return permanent <= others.permanent
                && endlessTriggers <= others.endlessTriggers
                && total.compareTo(others.total) <= 0
                && longest().compareTo(others.longest()) <= 0;
    }

    private Duration longest() {
        return windows.asRanges().stream()
                .map(window -> window.upperEndpoint().minus(window.lowerEndpoint()))
                .reduce(Duration.ZERO, Comparators::max);
    }
}
