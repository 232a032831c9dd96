package dev.lockstep.views;

import com.google.common.base.Strings;
import com.google.common.collect.Lists;
import dev.lockstep.data.ExtendedObject;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Banner;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameText;
import dev.lockstep.results.Outcome;
import dev.lockstep.sweep.Estimate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Shows an {@link Outcome} as JSON: {@code status}, {@code verdicts}, {@code checks}, {@code notes}, {@code tables}, and its own fields. */
@Internal
public final class OutcomeJson {

    private record Table(List<String> labels, List<Column> columns, List<Row> rows, List<String> notes) {}

    private record Column(String name, String title) {}

    private record Row(Map<String, String> labels, Map<String, Object> values, String verdict, String caveat) {}

    private record Value(
            @Nullable Double value,
            @Nullable Double low95,
            @Nullable Double high95,
            @Nullable String mark,
            @Nullable String remark) {}

    private OutcomeJson() {}

    /** Returns a value that serializes as the JSON object. */
    public static Object of(Outcome outcome) {
        Map<String, Object> shared = new LinkedHashMap<>();
        shared.put("status", outcome.status().name());
        if (!outcome.isOfOneRun()) {
            Map<String, Object> tables = new LinkedHashMap<>();
            outcome.tables().forEach(table -> tables.put(table.name(), of(table.frame())));
            shared.put("verdicts", Lists.transform(outcome.summary().verdicts(), Banner::text));
            shared.put("checks", outcome.log().checks());
            shared.put("notes", outcome.summary().notes());
            shared.put("tables", tables);
        }
        return outcome.log().thresholds().inJson(new ExtendedObject(outcome.ownJson(), shared));
    }

    /** Returns a value that serializes as one of the {@code tables}. */
    public static Object of(Frame frame) {
        return new Table(
                frame.labels(),
                Lists.transform(frame.metrics(), metric -> new Column(metric.name(), FrameText.title(frame, metric))),
                Lists.transform(frame.rows(), row -> row(frame, row)),
                frame.notes());
    }

    private static Row row(Frame frame, Frame.Row row) {
        Map<String, String> labels = new LinkedHashMap<>();
        for (int i = 0; i < frame.labels().size(); i++) {
            labels.put(frame.labels().get(i), row.labels().get(i));
        }
        Map<String, Object> values = new LinkedHashMap<>();
        for (int i = 0; i < frame.metrics().size(); i++) {
            Metric metric = frame.metrics().get(i);
            Estimate number = row.estimate(i, metric);
            if (row.values().get(i) instanceof Frame.Text text) {
                values.put(metric.name(), text.text());
            } else if (number != null) {
                values.put(
                        metric.name(),
                        new Value(
                                number.bound() == Estimate.Bound.UNKNOWN ? null : (Double) number.mean(),
                                number.low(),
                                number.high(),
                                Strings.emptyToNull(FrameFiles.mark(number)),
                                row.values().get(i) instanceof Frame.Remarked one
                                        ? Strings.emptyToNull(one.remark())
                                        : null));
            }
        }
        return new Row(labels, values, row.verdict(), row.caveat());
    }
}
