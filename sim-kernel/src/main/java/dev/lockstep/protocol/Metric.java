package dev.lockstep.protocol;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Describes a value that a {@link Measure} reports. Thresholds take its unit from here; baselines, trends, tuning and Pareto
 * fronts take the direction in which it improves. Instances are immutable.
 *
 * <pre>{@code
 * Metric.seconds("failoverSecondsMax", "Longest time from a crash of the primary to the next takeover.")
 *         .lowerIsBetter()
 *         .absentWhen("no backup took over")
 *         .acrossGroups(Metric.Aggregation.MAX)
 * }</pre>
 *
 * @see Protocol#metrics
 */
public final class Metric {

    /** The unit of a metric's values. */
    public enum Unit {
        /** Milliseconds. */
        MILLIS,
        /** Seconds. */
        SECONDS,
        /** A fraction from 0 to 1. */
        FRACTION,
        /** A quotient that is shown as a percentage, and may be negative or above 1. */
        RATIO,
        /** A number of events or things. */
        COUNT,
        /** Bytes. */
        BYTES,
        /** Events per second. */
        PER_SECOND,
        /** Any other number. */
        NUMBER
    }

    /** The direction in which a metric improves. */
    public enum Direction {
        /** Higher values are better. */
        HIGHER,
        /** Lower values are better. */
        LOWER,
        /** The metric describes a run without rating it: a change is no regression. */
        NEITHER,
        /** No direction was declared: any change may be a regression. */
        UNKNOWN
    }

    /** How the values of several groups become the value of the run. */
    public enum Aggregation {
        /** The sum over the groups that have a value. */
        SUM,
        /** The unweighted mean over the groups that have a value. */
        MEAN,
        /** The minimum over the groups that have a value. */
        MIN,
        /** The maximum over the groups that have a value. */
        MAX,
        /** The maximum, absent unless every group has a value: for the time until something that may never happen. */
        MAX_OF_ALL
    }

    private static final Pattern ALIAS = Pattern.compile("[A-Za-z][\\w.]*");

    private final String name;
    private final List<String> aliases;
    private final Unit unit;
    private final Direction direction;
    private final String definition;
    private final String absence;
    private final Aggregation aggregation;
    private final int revision;

    private Metric(
            String name,
            List<String> aliases,
            Unit unit,
            Direction direction,
            String definition,
            String absence,
            Aggregation aggregation,
            int revision) {
        this.name = name;
        this.aliases = aliases;
        this.unit = Objects.requireNonNull(unit, "unit");
        this.direction = direction;
        this.definition = Objects.requireNonNull(definition, "definition");
        this.absence = Objects.requireNonNull(absence, "absence");
        this.aggregation = Objects.requireNonNull(aggregation, "aggregation");
        this.revision = revision;
    }

    /**
     * A metric of unknown direction. Across groups, counts, bytes and rates are summed and other units averaged.
     *
     * @param name the name under which it is reported
     * @param definition a sentence or two for {@code lockstep list metrics}
     * @throws IllegalArgumentException if the name is blank
     */
    public static Metric of(String name, Unit unit, String definition) {
        if (name.isBlank()) {
            throw new IllegalArgumentException("name=" + name + " must not be blank");
        }
        boolean isAdditive = unit == Unit.COUNT || unit == Unit.BYTES || unit == Unit.PER_SECOND;
        Aggregation aggregation = isAdditive ? Aggregation.SUM : Aggregation.MEAN;
        return new Metric(name, List.of(), unit, Direction.UNKNOWN, definition, "", aggregation, 0);
    }

    /** {@link #of} with {@link Unit#COUNT}. */
    public static Metric count(String name, String definition) {
        return of(name, Unit.COUNT, definition);
    }

    /** {@link #of} with {@link Unit#SECONDS}. */
    public static Metric seconds(String name, String definition) {
        return of(name, Unit.SECONDS, definition);
    }

    /** {@link #of} with {@link Unit#MILLIS}. */
    public static Metric millis(String name, String definition) {
        return of(name, Unit.MILLIS, definition);
    }

    /** {@link #of} with {@link Unit#FRACTION}. */
    public static Metric fraction(String name, String definition) {
        return of(name, Unit.FRACTION, definition);
    }

    /** {@link #of} with {@link Unit#NUMBER}. */
    public static Metric number(String name, String definition) {
        return of(name, Unit.NUMBER, definition);
    }

    /** A copy with {@link Direction#HIGHER}. */
    public Metric higherIsBetter() {
        return with(Direction.HIGHER);
    }

    /** A copy with {@link Direction#LOWER}. */
    public Metric lowerIsBetter() {
        return with(Direction.LOWER);
    }

    /** A copy with {@link Direction#NEITHER}. */
    public Metric neutral() {
        return with(Direction.NEITHER);
    }

    private Metric with(Direction better) {
        return new Metric(name, aliases, unit, better, definition, absence, aggregation, revision);
    }

    /**
     * A copy with other names that are accepted wherever a metric is named.
     *
     * @throws IllegalArgumentException unless each is a letter followed by letters, digits, dots and underscores
     */
    public Metric alsoNamed(String... others) {
        for (String alias : others) {
            if (!ALIAS.matcher(alias).matches()) {
                throw new IllegalArgumentException(
                        "alias=" + alias + " must be a letter followed by letters, digits, dots and underscores");
            }
        }
        return new Metric(name, List.of(others), unit, direction, definition, absence, aggregation, revision);
    }

    /** A copy that documents when a run has no value, such as {@code "no operation succeeded"}. */
    public Metric absentWhen(String condition) {
        return new Metric(name, aliases, unit, direction, definition, condition, aggregation, revision);
    }

    /** A copy whose values are combined in another way when a scenario has several groups. */
    public Metric acrossGroups(Aggregation combined) {
        return new Metric(name, aliases, unit, direction, definition, absence, combined, revision);
    }

    /**
     * A copy with another revision. Raise it when the definition changes: stored values of another revision are then reported
     * as not comparable, instead of as a regression or an improvement.
     *
     * @throws IllegalArgumentException if it is negative
     */
    public Metric revised(int number) {
        if (number < 0) {
            throw new IllegalArgumentException("revision=" + number + " must be 0 or more");
        }
        return new Metric(name, aliases, unit, direction, definition, absence, aggregation, number);
    }

    /** The name in results and stored files. */
    public String name() {
        return name;
    }

    /** Other names that are accepted as input. */
    public List<String> aliases() {
        return aliases;
    }

    /** The unit of its values. */
    public Unit unit() {
        return unit;
    }

    /** The direction in which it improves. */
    public Direction direction() {
        return direction;
    }

    /** What it measures. */
    public String definition() {
        return definition;
    }

    /** The condition under which a run has no value, which is not the value zero; empty if every run has one. */
    public String absence() {
        return absence;
    }

    /** How the values of several groups are combined. */
    public Aggregation aggregation() {
        return aggregation;
    }

    /** The revision of its definition, 0 at first. */
    public int revision() {
        return revision;
    }

    private List<Object> components() {
        return List.of(name, aliases, unit, direction, definition, absence, aggregation, revision);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Metric metric && components().equals(metric.components());
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}
