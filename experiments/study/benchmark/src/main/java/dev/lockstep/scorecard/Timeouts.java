package dev.lockstep.scorecard;

import dev.lockstep.data.Comparators;
import dev.lockstep.data.DurationText;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The times that a protocol declares, divided into the timeouts that detect a failure and the periods of background work. */
@Internal
public final class Timeouts {

    public static final Pattern NAME = Pattern.compile("(?i)timeout\\w*$");

    private static final Pattern UPPER_END = Pattern.compile("(?i)(timeoutMax|max\\w*timeout)$");
    private static final Pattern PERIOD = Pattern.compile("(?i)(period|interval)$");
    private static final Pattern DURATION = Pattern.compile("(\\d[\\d.]*(ns|us|ms|s|m|h|d))+");
    private static final Duration USUAL_PERIOD = Duration.ofSeconds(1);

    private final Scenario scenario;
    private final NamedOptions options;
    private final List<Duration> declared;

    public Timeouts(Scenario scenario) {
        this.scenario = scenario;
        this.options = new NamedOptions(scenario);
        this.declared = scenario.deployment().timeouts();
    }

    /** Returns the distinct timeouts in ascending order. One that is randomized up to its double counts by its lower end. */
    public List<Duration> values() {
        List<Duration> timeouts = new ArrayList<>(declared);
        List<Duration> named = durations(options.matching(NAME).values());
        durations(options.matching(PERIOD).values()).stream()
                .distinct()
                .filter(period -> !named.contains(period))
                .forEach(timeouts::remove);
        for (Duration upper : durations(options.matching(UPPER_END).values())) {
            if (timeouts.size() > 1 && upper.compareTo(Collections.min(timeouts).multipliedBy(2)) <= 0) {
                timeouts.remove(upper);
            }
        }
        return timeouts.stream().distinct().sorted().toList();
    }

    /** Returns the longest period of the protocol's background work. Its longest timeout stands in if no option names one. */
    Duration period() {
        List<Duration> periods = durations(options.matching(PERIOD).values());
        return (periods.isEmpty() ? declared : periods)
                .stream().reduce(Comparators::max).orElse(USUAL_PERIOD);
    }

    /**
     * Gives all columns the same shortest timeout, unless the user has set a timeout of any. It is the longest of theirs, because
     * a protocol may need its own, whereas a longer one only delays its recovery.
     */
    static List<Contender> equalize(List<Contender> columns) {
        List<Timeouts> all =
                columns.stream().map(column -> new Timeouts(column.scenario())).toList();
        if (all.stream().anyMatch(Timeouts::areSet)) {
            return columns;
        }
        Duration shared =
                all.stream().flatMap(own -> own.values().stream().limit(1)).reduce(Duration.ZERO, Comparators::max);
        return all.stream().map(own -> new Contender(own.raisedTo(shared))).toList();
    }

    private boolean areSet() {
        Scenario plain = scenario.edit()
                .options(Protocols.named(scenario.protocol()).defaultOptions())
                .toScenario();
        return scenario.deployment().capabilities().isDefinedByOptions()
                || !new NamedOptions(plain).stated(NAME).equals(options.stated(NAME));
    }

    /** Stretches all timeouts in proportion. */
    private Scenario raisedTo(Duration shortest) {
        List<Duration> own = values();
        if (own.isEmpty() || own.get(0).isZero() || own.get(0).equals(shortest)) {
            return scenario;
        }
        double factor = (double) shortest.toNanos() / own.get(0).toNanos();
        List<String> assignments = new ArrayList<>();
        for (Map.Entry<String, String> option : options.matching(NAME).entrySet()) {
            boolean followsShortest = options.isAutomatic(option.getKey())
                    && !UPPER_END.matcher(option.getKey()).find();
            List<Duration> values = followsShortest ? List.of(own.get(0)) : durations(List.of(option.getValue()));
            values.stream()
                    .filter(declared::contains)
                    .map(value -> DurationText.formatNanos(Math.round(factor * value.toNanos())))
                    .forEach(text -> assignments.add("options." + option.getKey() + "=" + text));
        }
        try {
            return assignments.isEmpty()
                    ? scenario
                    : scenario.toBuilder()
                            .options(ScenarioTree.options(scenario.options(), assignments))
                            .build();
        } catch (IllegalArgumentException boundedByAnotherOption) {
            return scenario; // the table then lists the timeouts of each column
        }
    }

    private static List<Duration> durations(Collection<String> values) {
        return values.stream()
                .filter(DURATION.asMatchPredicate())
                .map(DurationText::parse)
                .toList();
    }
}
