package dev.lockstep.metric;

import dev.lockstep.measure.latency.LatencyPercentile;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the ways in which users write a percentile of latency. */
final class PercentileNames {
    private static final Pattern WRITTEN = Pattern.compile("((?:\\w+\\.)*)p(\\d+(?:\\.\\d+)?)");
    private static final Pattern OF_LATENCY = Pattern.compile("((?:(?:read|write)\\.)?latency\\.)?p([-+.,\\d]+)");
    private static final Pattern FIXED_ONLY = Pattern.compile("(steady\\.|wholeRun\\.latency\\.)p[.\\d]+");

    private PercentileNames() {}

    /** Returns whether a name is a percentile alone, such as {@code p99}. */
    static boolean isBare(String name) {
        return name.matches("p\\d+(\\.\\d+)?");
    }

    /** Removes the zeros that do not change a percentile: {@code latency.p99.0} becomes {@code latency.p99}. */
    static String shortest(String name) {
        Matcher form = WRITTEN.matcher(name);
        return form.matches()
                ? form.group(1) + "p"
                        + new BigDecimal(form.group(2)).stripTrailingZeros().toPlainString()
                : name;
    }

    /** Like {@link LatencyPercentile#named}, but also for a bare percentile. */
    static Optional<LatencyPercentile> parse(String name) {
        return LatencyPercentile.named(isBare(name) ? "latency." + name : name);
    }

    /** Explains why a registry lacks a name, if it is that of a percentile. */
    static Optional<String> whyUnknown(String name, Collection<String> known) {
        Optional<LatencyPercentile> valid = parse(name);
        Matcher invalid = OF_LATENCY.matcher(name);
        if (valid.isPresent()) {
            return Optional.of("it is measured only on request: select "
                    + valid.get().alias() + " with --measure, or with measure in Java, when the runs are made");
        } else if (invalid.matches() && !shortest(name).matches(".*p(50|75|9[05]|99(\\.99?)?)")) {
            String family = invalid.group(1) == null ? "latency." : invalid.group(1);
            return Optional.of(
                    LatencyPercentile.RANGE + ", as in " + family + "p99.9; the highest latency is " + family + "max");
        }
        Matcher fixed = FIXED_ONLY.matcher(name);
        return fixed.matches()
                ? Optional.of(known.stream()
                        .filter(one -> one.startsWith(fixed.group(1))
                                && FIXED_ONLY.matcher(one).matches())
                        .collect(Collectors.joining(", ", "choose one of ", ", or any percentile as latency.pN")))
                : Optional.empty();
    }
}
