package dev.lockstep.metric;

import com.google.common.base.Strings;
import dev.lockstep.gossip.SpreadTimes;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.ResultRecorder;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A percentile or the mean of the time until an item reaches a node.
 *
 * @param percent NaN for the mean
 */
record DeliveryStatistic(double percent) implements ResultRecorder.Source {
    private static final Pattern ALIAS = Pattern.compile("delivery\\.p(\\d{1,2})(?:\\.(\\d{0,5}[1-9]))?");

    /** Returns the statistic of a built-in metric, or of one from {@link #named}. */
    static @Nullable DeliveryStatistic of(Metric metric) {
        if (metric.recipe() != null || YieldingMetrics.takes(metric, metric.name())) {
            return metric.recipe() instanceof DeliveryStatistic statistic ? statistic : null;
        }
        return switch (metric.name()) {
            case "deliveryP50Seconds" -> new DeliveryStatistic(50);
            case "deliveryP95Seconds" -> new DeliveryStatistic(95);
            case "deliveryP99Seconds" -> new DeliveryStatistic(99);
            case "deliveryMeanSeconds" -> new DeliveryStatistic(Double.NaN);
            default -> null;
        };
    }

    /** Returns the metric of an alias such as {@code delivery.p99.9}. Like a latency's, its name has two digits before the decimals. */
    static Optional<Metric> named(String alias) {
        Matcher parts = ALIAS.matcher(alias);
        double percent = parts.matches() ? Double.parseDouble(alias.substring("delivery.p".length())) : 0;
        if (percent == 0) {
            return Optional.empty();
        }
        String digits = Strings.padStart(parts.group(1), 2, '0') + Strings.nullToEmpty(parts.group(2));
        return Optional.of(Metric.seconds(
                        "deliveryP" + digits + "Seconds",
                        "Percentile " + percent
                                + " of the time until an item reaches a node, including the nodes that it misses.")
                .alsoNamed(alias)
                .lowerIsBetter()
                .absentWhen("no item had another node to reach")
                .revised(1)
                .computedBy(new DeliveryStatistic(percent)));
    }

    Number of(SpreadTimes times, boolean hasBacklog) {
        return Double.isNaN(percent) ? times.meanSeconds(hasBacklog) : times.secondsUntil(percent / 100, hasBacklog);
    }

    @Override
    public Class<? extends ProtocolEvent> type() {
        return ProtocolEvent.class;
    }

    @Override
    public ResultRecorder recorderOf(List<Metric> metrics) {
        return new MetricRecorder(Split.NONE, metrics);
    }
}
