package dev.lockstep.history;

import dev.lockstep.data.NameOrder;
import dev.lockstep.sweep.RunFigures;
import java.util.Comparator;

/** The order of metrics in tables: the common ones as listed in {@link RunFigures}, then the rest by name. */
final class MetricOrder {

    static final Comparator<String> ORDER =
            Comparator.comparingInt(MetricOrder::place).thenComparing(NameOrder.INSTANCE);

    private MetricOrder() {}

    private static int place(String name) {
        int place = RunFigures.COMMON.indexOf(name);
        return place < 0 ? RunFigures.COMMON.size() : place;
    }
}
