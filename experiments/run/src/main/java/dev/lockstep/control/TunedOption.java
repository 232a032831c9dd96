package dev.lockstep.control;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.control.search.Domain;
import dev.lockstep.control.search.ValueKind;
import dev.lockstep.data.Suggestions;
import dev.lockstep.protocol.Tunable;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An option that the tuner varies.
 *
 * @param isCapacity whether it limits a batch or a window, so that much larger values are rarely harmful
 */
record TunedOption(String path, Domain domain, boolean isCapacity) {

    private static final MathContext READABLE = new MathContext(3);

    /** A duration below this fraction of its range counts as zero. */
    private static final double NEGLIGIBLE = 1.0 / 1024;

    /**
     * Resolves the entries of {@code over}, or all live options if there are none.
     *
     * @throws IllegalArgumentException if an entry is not a live option or has an invalid range
     */
    static List<TunedOption> of(List<String> over, List<Tunable> live) {
        List<String> names = live.stream().map(Tunable::option).toList();
        List<TunedOption> options = new ArrayList<>();
        for (String entry : over.isEmpty() ? names : over) {
            String[] parts = entry.split("=", 2);
            String path = parts[0].strip().replaceFirst("^options\\.", "");
            if (!names.contains(path)) {
                throw new IllegalArgumentException("over=" + entry + " must be an option that changes without a restart"
                        + Suggestions.closest(path, names)
                                .map(similar -> ", did you mean " + similar + "?")
                                .orElse("")
                        + " (live options: " + String.join(", ", names) + ")");
            } else if (options.stream().anyMatch(earlier -> earlier.path.equals(path))) {
                throw new IllegalArgumentException("over=" + entry + " must not repeat an option");
            }
            Tunable tunable = live.get(names.indexOf(path));
            boolean isCapacity = tunable.limits() == Tunable.Limit.BATCH || tunable.limits() == Tunable.Limit.WINDOW;
            options.add(
                    new TunedOption(path, domain(path, parts.length > 1 ? parts[1] : tunable.values()), isCapacity));
        }
        return options;
    }

    private static Domain domain(String path, String values) {
        try {
            Optional<Domain.Range> range = Domain.Range.parse("options." + path, values);
            List<String> choices =
                    Arrays.stream(values.split(",", -1)).map(String::strip).toList();
            if (range.isEmpty() && (choices.size() < 2 || choices.contains(""))) {
                throw new IllegalArgumentException("must have the form path=low..high or path=value,value");
            }
            return range.isPresent() ? range.get() : new Domain.Choices(choices);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("over=" + path + "=" + values + " " + e.getMessage(), e);
        }
    }

    /**
     * Throws {@link IllegalArgumentException} unless a range has the type of the option's current value, or the protocol
     * accepts every value of a list.
     */
    void requireUsable(String value, Predicate<Map<String, String>> accepts) {
        if (domain instanceof Domain.Choices choices) {
            for (String choice : choices.values()) {
                if (!accepts.test(ImmutableMap.of(path, choice))) {
                    throw new IllegalArgumentException("over=" + path + "=" + choice + " must be a valid value");
                }
            }
        }
        if (domain instanceof Domain.Range range && range.scale().parse(value).isEmpty()) {
            throw new IllegalArgumentException("over=" + path + " must have values like its current one, " + value
                    + ", but has a range of " + range.scale().description());
        }
    }

    /** Returns a value 4 times as large, or 16 times for a capacity; in a list, the next one. */
    Optional<String> up(String value) {
        if (domain instanceof Domain.Choices choices) {
            return choices.values().stream()
                    .skip(choices.values().indexOf(value) + 1L)
                    .findFirst();
        }
        return scaled(value, isCapacity ? 16 : 4);
    }

    /**
     * Returns a multiple of a value, limited to the range; empty if the value is at that end. Requires a range. Zero
     * counts as a quarter of the range's geometric middle when it is raised.
     */
    Optional<String> scaled(String value, double factor) {
        Domain.Range range = (Domain.Range) domain;
        long current = range.scale().parse(value).orElseThrow();
        double target = current * factor;
        if (current == 0 && factor > 1) {
            target = Math.max(1, range.scale().parse(range.raised(value).get(0)).orElseThrow() * factor / 4);
        }
        if (range.scale() == ValueKind.DURATION) {
            boolean isNegligible = factor < 1 && target < NEGLIGIBLE * range.high() && range.low() == 0;
            target = isNegligible
                    ? 0
                    : BigDecimal.valueOf(target).round(READABLE).doubleValue();
        }
        long next = Math.max(range.low(), Math.min(range.high(), (long) target));
        boolean moves = factor > 1 ? next > current : next < current;
        return moves ? Optional.of(range.scale().format(next)) : Optional.empty();
    }
}
