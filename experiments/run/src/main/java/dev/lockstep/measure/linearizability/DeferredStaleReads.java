package dev.lockstep.measure.linearizability;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.Measure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Computes {@link StaleReads} from a file after a run on real threads, so that its state is not in the measured heap. */
@Internal
public final class DeferredStaleReads implements Measure {

    private final StaleReads measure;

    /** Null once the measure has read it, which is during the run if the file is full. */
    private @Nullable HistoryFile file;

    public DeferredStaleReads(InitialRecords records, HistoryFile file) {
        this.file = file;
        this.measure = StaleReads.inRealTime(records);
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return measure.interests();
    }

    @Override
    public boolean isDeferrable() {
        return measure.isDeferrable();
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (file == null) {
            measure.observe(timeNanos, node, event);
        } else if (!file.add(timeNanos, node, event)) {
            catchUp();
        }
    }

    @Override
    public void report(long endNanos, Report report) {
        catchUp();
        measure.report(endNanos, report);
    }

    private void catchUp() {
        HistoryFile missed = file;
        if (missed != null) {
            file = null;
            try {
                missed.replay(measure);
            } finally {
                missed.close();
            }
        }
    }
}
