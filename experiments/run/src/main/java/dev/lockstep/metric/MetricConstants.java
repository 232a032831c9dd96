package dev.lockstep.metric;

import dev.lockstep.check.FailedCode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.UserClasses;
import dev.lockstep.measure.latency.LatencyPercentile;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.MetricSelection;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Loads the metrics that options and files name by a static field, such as {@code com.acme.Slo.FAST}. */
@Internal
public final class MetricConstants {

    private static final Pattern CONSTANT = Pattern.compile("([\\w$]+\\.)*[A-Z][\\w$]*\\.[\\w$]+");

    private MetricConstants() {}

    /**
     * Selects metrics by name or by constant. Names are not validated.
     *
     * @throws InvalidInputException if a constant cannot be loaded
     */
    public static MetricSelection select(List<String> texts, Supplier<MetricRegistry> known) {
        MetricSelection selection = MetricSelection.NONE;
        for (String text : texts) {
            if (text.equals(Metrics.OFFERED.name()) && known.get().find(text).isEmpty()) {
                selection = with(selection, Metrics.class.getName() + ".OFFERED");
            } else if (onRequest(text).isPresent() && known.get().find(text).isEmpty()) {
                String name = onRequest(text).orElseThrow().name();
                selection = known.get().find(name).isPresent() ? selection.with(name) : with(selection, text);
            } else if (isConstant(text) && known.get().find(text).isEmpty()) {
                selection = with(selection, text);
            } else if (PercentileNames.parse(text).isPresent()) {
                Optional<Metric> percentile = known.get()
                        .withPercentile(text)
                        .findWritten(text)
                        .filter(metric -> LatencyPercentile.of(metric).isPresent());
                selection = percentile.isPresent() ? selection.with(percentile.get()) : selection.with(text);
            } else {
                selection = selection.with(text);
            }
        }
        return selection;
    }

    /** Returns the built-in metric of a name, among the costs and delivery percentiles that a run measures only on request. */
    static Optional<Metric> onRequest(String name) {
        return ProtocolCost.named(name).or(() -> DeliveryStatistic.named(name));
    }

    /** Returns whether a string has the form of a class name followed by a field name. */
    public static boolean isConstant(String text) {
        return CONSTANT.matcher(text).matches() && !ResourceMetrics.isResource(text);
    }

    /** Adds a percentile, or the value of a constant, to a selection. Its class is initialized only if it has such a field. */
    public static MetricSelection with(MetricSelection selection, String constant) {
        Optional<LatencyPercentile> percentile = LatencyPercentile.named(constant);
        if (percentile.isPresent()) {
            return selection.with(percentile.get().metric());
        }
        return selection.with(onRequest(constant).orElseGet(() -> load("metric", constant, Metric.class)), constant);
    }

    /**
     * Returns the value of a static field.
     *
     * @param subject what error messages call it
     */
    public static <T> T load(String subject, String constant, Class<T> type) {
        String named = subject + "=" + constant;
        int dot = constant.lastIndexOf('.');
        List<Field> fields = Stream.of(
                        owner(named, constant.substring(0, Math.max(0, dot))).getDeclaredFields())
                .filter(field -> field.getType() == type && Modifier.isStatic(field.getModifiers()))
                .toList();
        String others = fields.stream().map(Field::getName).sorted().collect(Collectors.joining(", "));
        Field field = fields.stream()
                .filter(candidate -> candidate.getName().equals(constant.substring(dot + 1)))
                .findFirst()
                .orElseThrow(() -> new InvalidInputException(named + " must be a static field of type "
                        + type.getSimpleName() + "; its class has " + (fields.isEmpty() ? "none" : others)));
        try {
            field.setAccessible(true);
            return Optional.ofNullable(type.cast(field.get(null)))
                    .orElseThrow(() -> new InvalidInputException(named + " must not be null"));
        } catch (IllegalAccessException | ExceptionInInitializerError e) {
            throw new InvalidInputException(
                    named + " cannot be created: its class threw "
                            + FailedCode.describe(Objects.requireNonNullElse(e.getCause(), e)),
                    e);
        }
    }

    private static Class<?> owner(String named, String name) {
        try {
            return Class.forName(name, false, UserClasses.contextLoader());
        } catch (ClassNotFoundException e) {
            int dot = name.lastIndexOf('.');
            if (dot < 0) {
                throw new InvalidInputException(
                        named
                                + " must be a constant of a class on the class path; add its jar or directory with --with",
                        e);
            }
            // the class may be nested
            return owner(named, name.substring(0, dot) + "$" + name.substring(dot + 1));
        }
    }
}
