package dev.lockstep.scenario;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import dev.lockstep.node.Internal;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Collects what the notes on multiple runs report. Runs with a failed check are excluded. Not thread-safe. */
@Internal
public final class NoteCounts {

    private final IneffectiveFaults faults = new IneffectiveFaults();
    private final Multiset<CrossedLimit> crossedLimits = EnumMultiset.create(CrossedLimit.class);
    private final DoubleSummaryStatistics tcpRateExcess = new DoubleSummaryStatistics();

    /** Adds a run of the cell with this label, unless one of its checks failed. */
    public void add(String cell, RunResult result) {
        if (result.held()) {
            add(cell, result.faults(), result.measures()::get);
        }
    }

    /** Adds the faults and metrics of a run in which no check failed. */
    public void add(String cell, List<FaultWindow> windows, Function<String, @Nullable Number> metrics) {
        faults.add(cell, windows);
        crossedLimits.addAll(CrossedLimit.in(metrics));
        Number excess = metrics.apply("tcpRateExcess");
        if (excess != null) {
            tcpRateExcess.accept(excess.doubleValue());
        }
    }

    public List<IneffectiveFaults.Count> ineffectiveFaults() {
        return faults.counts();
    }

    /** Returns the number of runs that exceeded a limit without its effect. */
    public int runsBeyond(CrossedLimit limit) {
        return crossedLimits.count(limit);
    }

    /** Summarizes the metric {@code tcpRateExcess} over the runs that have it. */
    public DoubleSummaryStatistics tcpRateExcess() {
        return tcpRateExcess;
    }
}
