package dev.lockstep.study.query;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import dev.lockstep.measure.recording.ReachGauge;
import dev.lockstep.measure.recording.RecordedRequest;
import dev.lockstep.measure.recording.RecordedRequest.Ending;
import dev.lockstep.metric.RowKey;
import dev.lockstep.metric.RowKeys;
import dev.lockstep.metric.Split;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.SpreadMeasure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Records each pair of an item and another node of one run for {@link RequestRows}. A node that never got the item ranks slowest.
 *
 * <p>The youngest items may still be spreading at the end. Omitting only their pending pairs would keep just the fast ones, so those
 * items are omitted whole: the ones younger than the slowest delivery, but at most those of the last half of the time.
 */
final class DeliveryRecorder extends WaitRecorder {
    private record Ended(SpreadMeasure.Pair pair, RowKey key) {}

    private final Split split;
    private final RequestRecorder.Requests waits;
    private final Interner<RowKey> distinctKeys = Interners.newStrongInterner();
    private List<Ended> pairs = new ArrayList<>();
    private ReachGauge gauge = ReachGauge.NONE;
    private @Nullable RowKeys keys;
    private long slowestNanos;
    private boolean lacksWindow;

    DeliveryRecorder(Split split, boolean hasRows) {
        this.split = split;
        this.waits = new RequestRecorder.Requests(hasRows);
    }

    @Override
    public void begin(Start run) {
        RowKeys ofRun = new RowKeys(split, run);
        keys = ofRun;
        gauge = run.deliveries().apply(pair -> {
            if (split.contains(pair.startNanos(), run.endNanos())) {
                RequestRows.requireRows(pairs.size() + 1L);
                pairs.add(new Ended(pair, distinctKeys.intern(ofRun.of(pair.node(), ""))));
                slowestNanos = Math.max(slowestNanos, pair.isDelivered() ? pair.ageNanos() : 0);
            }
        });
    }

    @Override
    public void event(long timeNanos, int node, ProtocolEvent event) {
        gauge.observer().observe(timeNanos, node, event);
        Objects.requireNonNull(keys).observe(timeNanos, node, event, replica -> {});
    }

    @Override
    public void end(long endNanos, long windowFromNanos) {
        var _ = gauge.endPairs(endNanos);
        lacksWindow = !split.isTimed() && !pairs.isEmpty() && pairs.stream().noneMatch(one -> one.pair.isInWindow());
        pairs.removeIf(one -> !(split.isTimed() || lacksWindow || one.pair.isInWindow()));
        long firstNanos =
                pairs.stream().mapToLong(one -> one.pair.startNanos()).min().orElse(0);
        long lastNanos = endNanos - Math.min(slowestNanos, (endNanos - firstNanos) / 2);
        long id = 0;
        for (Ended one : pairs) {
            SpreadMeasure.Pair pair = one.pair;
            if (pair.startNanos() > lastNanos) {
                waits.omit();
            } else {
                Ending ending = pair.isDelivered() ? Ending.SUCCEEDED : Ending.OVERDUE;
                long untilNanos = pair.startNanos() + pair.ageNanos();
                waits.add(
                        new RecordedRequest(id++, pair.node(), "", "", pair.startNanos(), untilNanos, ending, true),
                        one.key);
            }
        }
        pairs = List.of();
        gauge = ReachGauge.NONE;
        waits.end(endNanos);
    }

    @Override
    RequestRecorder.Requests requests() {
        return waits;
    }

    @Override
    boolean lacksWindow() {
        return lacksWindow;
    }

    @Override
    public boolean needsEvents() {
        return true;
    }

    @Override
    public void request(RecordedRequest request) {}
}
