package dev.lockstep.gossip.swim;

import dev.lockstep.gossip.SpreadTimes;
import dev.lockstep.gossip.swim.UserEventTracker.Spread;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.SpreadMeasure;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Measures the time until a user event has reached all members. An event is right-censored if the run ends or the last member
 * that lacks it goes down. Fractions cover the events before the oldest one in flight, as in a {@link dev.lockstep.gossip.Cohort}.
 */
final class UserEventMeasure implements SpreadMeasure {
    private final UserEventTracker tracker = new UserEventTracker(this::finish);
    private final SpreadTimes times = new SpreadTimes();

    // the finished events of the window, by index
    private final BitSet finished = new BitSet();
    private final BitSet repaired = new BitSet();
    private final BitSet interrupted = new BitSet();

    private LongPredicate window = startNanos -> true;
    private long lastFinishNanos;

    @Override
    public void restrictTo(LongPredicate window) {
        this.window = window;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        tracker.observe(timeNanos, node, event);
    }

    private void finish(Spread spread, long timeNanos) {
        if (window.test(spread.startNanos)) {
            finished.set(spread.index);
            repaired.set(spread.index, spread.isRepaired);
            interrupted.set(spread.index, spread.isInterrupted);
            times.add(SpreadTimes.rounded(timeNanos - spread.startNanos), !spread.isInterrupted, 1);
            lastFinishNanos = timeNanos;
        }
    }

    private List<Spread> pending() {
        return tracker.pending().stream()
                .filter(spread -> window.test(spread.startNanos))
                .toList();
    }

    private SpreadTimes timesAt(long endNanos) {
        SpreadTimes all = times.copy();
        pending().forEach(spread -> all.add(SpreadTimes.rounded(endNanos - spread.startNanos), false, 1));
        return all;
    }

    @Override
    public Work work(long endNanos) {
        return timesAt(endNanos).work(pending().isEmpty() ? lastFinishNanos : UNKNOWN);
    }

    @Override
    public void report(long endNanos, Report report) {
        report.put("userEvents", tracker.accepted());
        SpreadTimes all = timesAt(endNanos);
        if (all.isEmpty()) {
            return;
        }
        report.put("userEventMedianSeconds", all.quantileSeconds(0.5));
        report.put("userEventP99Seconds", all.quantileSeconds(0.99));
        List<Spread> pending = pending();
        List<Spread> overdue = pending.stream()
                .takeWhile(spread -> times.isOverdue(endNanos - spread.startNanos))
                .toList();
        int until = overdue.size() < pending.size() ? pending.get(overdue.size()).index : finished.length();
        int events = finished.get(0, until).cardinality() + overdue.size();
        long allRepaired = repaired.get(0, until).cardinality()
                + overdue.stream().filter(spread -> spread.isRepaired).count();
        report.putRatio("userEventsIncomplete", overdue.size(), events);
        report.putRatio("userEventsInterrupted", interrupted.get(0, until).cardinality(), events);
        report.putRatio("userEventsRepaired", (double) allRepaired, events);
    }
}
