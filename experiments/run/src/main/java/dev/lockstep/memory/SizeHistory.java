package dev.lockstep.memory;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** The sizes of the fields of one state over time. */
public final class SizeHistory {

    /** Growth by less than this is not reported. */
    private static final long RESOLUTION_BYTES = 2048;

    /** Smaller fields are not recorded, and count as empty. */
    private static final long SMALLEST_FIELD_BYTES = 128;

    private final List<Long> times = new ArrayList<>();
    private final Series root = new Series();
    private final List<String> prefilled = new ArrayList<>();

    /**
     * A field that grows.
     *
     * @param field its path
     * @param elementClass the simple name of the class that accumulates
     * @param itemsPerMinute the growth in elements or objects
     * @param lastBytes its size in the last sample
     * @param isSmooth whether it grows all the time, rather than in a few steps
     */
    public record Growth(
            String field,
            String elementClass,
            double bytesPerMinute,
            double itemsPerMinute,
            long lastBytes,
            boolean isSmooth) {

        public String text() {
            return field + " (" + elementClass + ") grows by " + SizeText.of(bytesPerMinute) + " per minute, to "
                    + SizeText.of((double) lastBytes);
        }
    }

    private record Point(int sample, long ownBytes, long items, long totalBytes) {}

    private static final class Series {
        final List<Point> points = new ArrayList<>();
        final Map<String, Series> children = new LinkedHashMap<>(0);
        String field = "";
        String elementClass = "";
        boolean isData;
        boolean holdsRecords;
    }

    public void add(long timeNanos, FieldSize sizes) {
        record(sizes, root);
        times.add(timeNanos);
    }

    private void record(FieldSize size, Series series) {
        if (series.points.isEmpty() && size.acceptsKeys() && size.totalBytes() >= RESOLUTION_BYTES) {
            prefilled.add(size.field());
        }
        series.points.add(new Point(times.size(), size.ownBytes(), size.items(), size.totalBytes()));
        series.field = size.field();
        series.elementClass = size.elementClass();
        series.isData = size.isData();
        series.holdsRecords = size.holdsRecords();
        for (FieldSize child : size.children()) {
            if (child.totalBytes() >= SMALLEST_FIELD_BYTES) {
                record(child, series.children.computeIfAbsent(child.key(), key -> new Series()));
            }
        }
    }

    /** Drops every second sample. */
    void thin() {
        for (int index = times.size() / 2 * 2 - 1; index > 0; index -= 2) {
            times.remove(index);
        }
        thin(root);
    }

    private static void thin(Series series) {
        series.points.removeIf(point -> point.sample % 2 == 1);
        series.points.replaceAll(point -> new Point(point.sample / 2, point.ownBytes, point.items, point.totalBytes));
        series.children.values().forEach(SizeHistory::thin);
        series.children.values().removeIf(child -> child.points.isEmpty());
    }

    /** Returns a map or set that was already filled when it was first seen. Adding the same keys again shows no growth. */
    public Optional<String> prefilledField() {
        return prefilled.stream().findFirst();
    }

    public int samples() {
        return times.size();
    }

    /** Returns the time of each sample. */
    public long[] nanos() {
        return times.stream().mapToLong(Long::longValue).toArray();
    }

    /** Returns the trend of the whole state. This and the following methods require three samples. */
    public Trend total() {
        return trend(root, Point::totalBytes);
    }

    /** Returns the fields that grow at a steady rate, fastest first, except for those that grow by design. */
    public List<Growth> steadyGrowth() {
        return find(series -> !series.isData
                && (trend(series, Point::items).endsInSteadyRise()
                        || trend(series, Point::ownBytes).endsInSteadyRise()));
    }

    /** Returns the fields that grow from block to block, at any rate. */
    List<Growth> risingFields() {
        return find(series -> !series.isData
                && (trend(series, Point::items).rises()
                        || trend(series, Point::ownBytes).rises()));
    }

    /** Returns the other fields that still grow at the end, in steps, ever more slowly or only lately. Requires {@link Trend#MIN_VALUES}. */
    public List<Growth> unsettledGrowth() {
        return find(series -> !series.isData && isUnsettled(series));
    }

    private boolean isUnsettled(Series series) {
        Trend own = trend(series, Point::ownBytes);
        return own.isUnsettled()
                || own.rises()
                || own.risesLately()
                || (own.lateGain() >= RESOLUTION_BYTES && own.gainsRepeatedly());
    }

    /** Returns the fields that end larger than they were in the first half, even by one step, except for the workload's data. */
    public List<Growth> lateGrowth() {
        return find(this::gainsLate);
    }

    /** Returns those of the {@link #lateGrowth} that still grow in the last samples. */
    public List<Growth> ongoingGrowth() {
        return find(
                series -> gainsLate(series) && trend(series, Point::ownBytes).endsAtNewHigh());
    }

    private boolean gainsLate(Series series) {
        return (!series.isData || series.holdsRecords)
                && trend(series, Point::ownBytes).lateGain() >= RESOLUTION_BYTES;
    }

    /** Returns the workload's data that grows. */
    public List<Growth> growthByDesign() {
        return find(series -> series.isData
                && !series.holdsRecords
                && trend(series, Point::ownBytes).rises());
    }

    /** Returns the fields that grow by objects which are also in storage. */
    public List<Growth> storedGrowth() {
        return find(series -> series.holdsRecords && isUnsettled(series));
    }

    /** Returns the slowest leak that shows in a field whose size is otherwise constant, in bytes per minute. */
    public double resolutionPerMinute() {
        return RESOLUTION_BYTES / total().minutes();
    }

    /** Returns the field whose size varies most, with the rate of the leak that this could hide. */
    public Optional<Growth> noisiest() {
        List<Growth> all = new ArrayList<>();
        addNoise(root, all);
        return all.stream().max(Comparator.comparingDouble(Growth::bytesPerMinute));
    }

    private void addNoise(Series series, List<Growth> all) {
        Trend own = trend(series, Point::ownBytes);
        if ((!series.isData || series.holdsRecords) && own.range() > RESOLUTION_BYTES) {
            // floors must rise from block to block, so a leak has to outgrow the range in about half of the time
            all.add(new Growth(
                    series.field, series.elementClass, 2.0 * own.range() / own.minutes(), 0, own.last(), false));
        }
        series.children.values().forEach(child -> addNoise(child, all));
    }

    /** Returns the outermost paths that match, since what they hold grows with them. */
    private List<Growth> find(Predicate<Series> matches) {
        List<Growth> found = new ArrayList<>();
        find(root, matches, found);
        found.sort(Comparator.comparingDouble(Growth::bytesPerMinute).reversed());
        return found;
    }

    private void find(Series series, Predicate<Series> matches, List<Growth> found) {
        Trend total = trend(series, Point::totalBytes);
        if (Math.max(total.growth(), total.lateGain()) >= RESOLUTION_BYTES && matches.test(series)) {
            found.add(new Growth(
                    series.field.isEmpty() ? "the node itself" : series.field,
                    series.elementClass,
                    total.growth() >= RESOLUTION_BYTES ? total.growthPerMinute() : total.lateGain() / total.minutes(),
                    trend(series, Point::items).growthPerMinute(),
                    total.last(),
                    total.rises()));
        } else {
            series.children.values().forEach(child -> find(child, matches, found));
        }
    }

    private Trend trend(Series series, ToLongFunction<Point> value) {
        long[] values = new long[times.size()];
        series.points.forEach(point -> values[point.sample] += value.applyAsLong(point));
        return new Trend(nanos(), values);
    }
}
