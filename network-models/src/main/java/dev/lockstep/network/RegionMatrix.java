package dev.lockstep.network;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NamedText;
import dev.lockstep.data.ParsedTexts;
import dev.lockstep.data.Table;
import dev.lockstep.data.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Measured round-trip times between regions, and one-way delays fitted to them.
 *
 * <p>What is measured is the round trip, which is two ways. The one-way delays are log-normal, equal for both ways and
 * independent, such that their sum has the measured median and 90th percentile: see {@link RoundTripFit}.
 */
public final class RegionMatrix {

    /** The columns of a file with measurements. */
    static final String COLUMNS = "from,to,rtt_p50_ms,rtt_p90_ms";

    /** What a round trip takes within a region of which nobody measured that. */
    static final Duration WITHIN = Duration.ofMillis(1);

    private static final ParsedTexts<RegionMatrix> PARSED = new ParsedTexts<>(RegionTable::parse);

    private final String source;
    private final RegionNames names;
    private final List<String> regions;
    private final SortedMap<String, RoundTrip> roundTrips;
    private final List<String> notes;

    RegionMatrix(String source, RegionNames names, SortedMap<String, RoundTrip> roundTrips, List<String> notes) {
        this.notes = notes;
        this.source = source;
        this.names = names;
        this.roundTrips = roundTrips;
        TreeSet<String> all = new TreeSet<>();
        roundTrips.values().forEach(trip -> {
            all.add(trip.from());
            all.add(trip.to());
        });
        this.regions = List.copyOf(all);
    }

    /** The measurements between AWS regions that come with Lockstep; source: cloudping.co. */
    public static RegionMatrix aws() {
        return Resource.AWS;
    }

    /**
     * Reads measurements from a file.
     *
     * @throws InvalidInputException if the file cannot be read, or a line is not as it should be
     */
    public static RegionMatrix read(String csv) {
        return parse(TextFiles.linesOrFile("csv", csv, csv));
    }

    /**
     * Reads measurements from a text: lines of {@code from,to,rtt_p50_ms,rtt_p90_ms} below a line that says so, or a grid
     * with a row and a column for each region. See {@link Table} for the forms that a table may have. Without a 90th
     * percentile all round trips take the median. A pair that was measured one way only takes as long the other way, and
     * a round trip within a region of which nothing is known 1 ms.
     *
     * @param source named in messages
     * @throws InvalidInputException if a line is not as it should be
     */
    public static RegionMatrix parse(String source, String text) {
        return parse(new NamedText(source, text));
    }

    /** The same, once for each text. */
    static RegionMatrix parse(NamedText text) {
        return PARSED.get(text);
    }

    /** The regions, sorted by name. */
    public List<String> regions() {
        return regions;
    }

    /**
     * The delay from one region to another.
     *
     * @throws IllegalArgumentException if a region is unknown or the pair was not measured
     */
    public DurationDistribution oneWay(String from, String to) {
        return RoundTripFit.oneWay(roundTrip(from, to));
    }

    /** The median of the measured round-trip time, errors as {@link #oneWay}. */
    public Duration medianRoundTrip(String from, String to) {
        return roundTrip(from, to).median();
    }

    /** The 90th percentile of the measured round-trip time, errors as {@link #oneWay}. */
    public Duration p90RoundTrip(String from, String to) {
        return roundTrip(from, to).p90();
    }

    /** The position of a region in {@link #regions()}. */
    int indexOf(String region) {
        return Collections.binarySearch(regions, nameOf("region", region));
    }

    /** Checks that there are measurements for a region; {@code path} says where it was named. */
    void requireKnown(String path, String region) {
        nameOf(path, region);
    }

    /** What was ignored or assumed in reading the table, and in finding these regions in it. */
    List<String> notes(List<String> spellings) {
        List<String> all = new ArrayList<>(notes);
        for (String spelling : new TreeSet<>(spellings)) {
            String name = names.find(spelling);
            if (name != null && names.isNew(spelling)) {
                all.add("region " + spelling + " is read as " + name + " (" + description() + ")");
            }
        }
        return all;
    }

    private String description() {
        return source.equals(Resource.NAME) ? "built-in AWS measurements; set csv for other regions" : source;
    }

    /** Whether this way was measured, and not only the way back, or nothing. */
    boolean isMeasured(String from, String to) {
        return roundTrips.containsKey(key(nameOf("region", from), nameOf("region", to)));
    }

    private String nameOf(String path, String region) {
        if (Collections.binarySearch(regions, region) >= 0) {
            return region;
        }
        String name = names.find(region);
        if (name == null || Collections.binarySearch(regions, name) < 0) {
            throw new InvalidInputException(path + "=" + region + (name == null ? "" : " has no measurements, and")
                    + " must be one of " + String.join(", ", regions) + " (" + description() + ")");
        }
        return name;
    }

    private RoundTrip roundTrip(String from, String to) {
        String first = nameOf("region", from);
        String second = nameOf("region", to);
        RoundTrip trip = roundTrips.get(key(first, second));
        if (trip == null) {
            trip = roundTrips.get(key(second, first));
        }
        if (trip == null && first.equals(second)) {
            return new RoundTrip(first, first, WITHIN, WITHIN);
        } else if (trip == null) {
            throw new InvalidInputException(
                    "region=" + from + " must have a round-trip time to " + to + " in " + source);
        }
        return trip;
    }

    static String key(String from, String to) {
        return from + "," + to;
    }

    /** Read once, when it is first asked for: the matrix is immutable. */
    private static final class Resource {

        private static final String NAME = "aws-region-rtt-ms.csv";
        private static final RegionMatrix AWS = load();

        private static RegionMatrix load() {
            try (InputStream stream = RegionMatrix.class.getResourceAsStream(NAME)) {
                if (stream == null) {
                    throw new IllegalStateException("the resource " + NAME + " is missing");
                }
                return parse(NAME, new String(stream.readAllBytes(), StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** One measurement. */
    record RoundTrip(String from, String to, Duration median, Duration p90) {}
}
