package dev.lockstep.gossip.antientropy;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Measure;
import java.util.List;

/** Counts exchanges and the useful and obsolete entries that they transferred. */
final class ExchangeMeasure implements Measure {

    private long exchanges;
    private long foundEqual;
    private long writes;
    private long received;
    private long obsolete;

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(
                AntiEntropyEvent.Stored.class,
                AntiEntropyEvent.ExchangeBegun.class,
                AntiEntropyEvent.FoundEqual.class,
                AntiEntropyEvent.Obsolete.class,
                LogEvent.Recovered.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof AntiEntropyEvent.Stored stored) {
            if (!stored.isWrite()) {
                received++;
            } else if (!stored.isCertificate()) {
                writes++;
            }
        } else if (event instanceof AntiEntropyEvent.ExchangeBegun) {
            exchanges++;
        } else if (event instanceof AntiEntropyEvent.FoundEqual) {
            foundEqual++;
        } else if (event instanceof AntiEntropyEvent.Obsolete) {
            obsolete++;
        } else if (event instanceof LogEvent.Recovered recovered) {
            received -= recovered.entries();
        }
    }

    @Override
    public void report(long endNanos, Report report) {
        report.put("exchanges", exchanges);
        report.put("exchangesOfEqualMaps", foundEqual);
        report.put("writes", writes);
        report.put("entriesReceived", received);
        report.put("entriesObsolete", obsolete);
    }
}
