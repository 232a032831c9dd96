package dev.lockstep.laws;

import com.google.common.io.Resources;
import dev.lockstep.protocol.Metric;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The relations in {@code metric-laws.txt}, which explains their syntax, and the ranges that units imply. */
final class MetricLaws {

    private static final Pattern RELATION = Pattern.compile(" (<=|=|~) ");
    private static final Pattern EXEMPTION = Pattern.compile("no law for (.+?): \\S.+");
    private static final Pattern NUMBER = Pattern.compile("-?[\\d.]+");
    private static final double ROUNDING = 1e-9;
    private static final double HISTOGRAM_PRECISION = 2e-3;

    private final List<Law> laws = new ArrayList<>();
    private final Set<String> exempt = new TreeSet<>();

    /** One link of a chain. */
    record Law(String left, String relation, String right) {

        Stream<String> operands() {
            return Stream.of((left + " + " + right).split(" [+*] ", -1))
                    .filter(NUMBER.asMatchPredicate().negate());
        }

        boolean appliesTo(ToDoubleFunction<String> values) {
            return operands().mapToDouble(values).noneMatch(Double::isNaN);
        }

        Optional<String> violation(ToDoubleFunction<String> values) {
            double a = evaluate(left, values);
            double b = evaluate(right, values);
            double tolerance = ROUNDING + Math.abs(b) * (relation.equals("~") ? HISTOGRAM_PRECISION : ROUNDING);
            double excess = relation.equals("<=") ? a - b : Math.abs(a - b);
            return excess <= tolerance ? Optional.empty() : Optional.of(this + ": " + a + " and " + b);
        }

        private static double evaluate(String sum, ToDoubleFunction<String> values) {
            return Stream.of(sum.split(" \\+ ", -1))
                    .mapToDouble(product -> Stream.of(product.split(" \\* ", -1))
                            .mapToDouble(factor -> NUMBER.matcher(factor).matches()
                                    ? Double.parseDouble(factor)
                                    : values.applyAsDouble(factor))
                            .reduce(1, (a, b) -> a * b))
                    .sum();
        }

        @Override
        public String toString() {
            return left + " " + relation + " " + right;
        }
    }

    MetricLaws(String protocol) {
        boolean applies = true;
        for (String line : lines()) {
            if (line.startsWith("[")) {
                applies = List.of(line.split("[\\[\\] ]", -1)).contains(protocol);
            } else if (applies && !line.isEmpty() && !line.startsWith("//")) {
                parse(line);
            }
        }
    }

    private static List<String> lines() {
        try {
            return Resources.readLines(
                    Resources.getResource(MetricLaws.class, "metric-laws.txt"), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void parse(String line) {
        Matcher exemption = EXEMPTION.matcher(line);
        if (exemption.matches()) {
            exempt.addAll(List.of(exemption.group(1).split(" ", -1)));
            return;
        }
        String[] sides = RELATION.split(line, -1);
        if (sides.length < 2) {
            throw new IllegalArgumentException("line=" + line + " must be a law or an exemption");
        }
        Matcher relation = RELATION.matcher(line);
        for (int i = 0; relation.find(); i++) {
            laws.add(new Law(sides[i], relation.group(1), sides[i + 1]));
        }
    }

    List<Law> all() {
        return laws;
    }

    /** Returns the metrics that occur in a law or an exemption. */
    Set<String> covered() {
        Set<String> names = new TreeSet<>(exempt);
        laws.stream()
                .flatMap(Law::operands)
                .filter(name -> Character.isLetter(name.charAt(0)))
                .forEach(names::add);
        return names;
    }

    /** Returns the laws that follow from a metric's unit. They do not count as its own. */
    static Stream<Law> ofUnit(Metric metric) {
        Law notNegative = new Law("0", "<=", metric.name());
        return switch (metric.unit()) {
            case RATIO -> Stream.empty();
            case FRACTION -> Stream.of(notNegative, new Law(metric.name(), "<=", "1"));
            default -> Stream.of(notNegative);
        };
    }
}
