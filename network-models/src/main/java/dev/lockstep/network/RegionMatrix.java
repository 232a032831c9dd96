package dev.lockstep.network;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NamedText;
import dev.lockstep.data.ParsedTexts;
import dev.lockstep.data.Table;
import dev.lockstep.data.TextFiles;
import dev.lockstep.node.TimeUnits;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Measured round-trip times between regions, and the one-way delays fitted to them.
 *
 * <p>The delays of the two directions are independent and identically log-normal, chosen so that their sum matches the
 * measured median and 90th percentile; see {@link RoundTripFit}.
 */
public final class RegionMatrix {

    /** The header of a measurements file. */
    static final String COLUMNS = "from,to,rtt_p50_ms,rtt_p90_ms";

    /** The round-trip time assumed within a region that has no measurement for it. */
    static final Duration DEFAULT_INTRA_REGION_RTT = Duration.ofMillis(1);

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

    /** Returns the bundled measurements between AWS regions (source: cloudping.co). */
    public static RegionMatrix aws() {
        return Resource.AWS;
    }

    /**
     * Reads measurements from a file.
     *
     * @throws InvalidInputException if the file is unreadable or a line is malformed
     */
    public static RegionMatrix read(String csv) {
        return parse(TextFiles.linesOrFile("csv", csv, csv));
    }

    /**
     * Parses measurements from a string: either lines of {@code from,to,rtt_p50_ms,rtt_p90_ms} under that header, or a
     * grid with a row and a column for each region. See {@link Table} for the accepted table formats. Without a 90th
     * percentile, the round-trip time is constant at the median. A pair measured in only one direction is assumed to be
     * symmetric, and an unmeasured intra-region round trip is assumed to take 1 ms.
     *
     * @param source the name to use in error messages
     * @throws InvalidInputException if a line is malformed
     */
    public static RegionMatrix parse(String source, String text) {
        return parse(new NamedText(source, text));
    }

    /** Parses measurements, caching the result for each input. */
    static RegionMatrix parse(NamedText text) {
        return PARSED.get(text);
    }

    /** Returns the region names in sorted order. */
    public List<String> regions() {
        return regions;
    }

    /**
     * Returns the distribution of the one-way delay from one region to another.
     *
     * @throws IllegalArgumentException if a region is unknown or the pair was not measured
     */
    public DurationDistribution oneWay(String from, String to) {
        return RoundTripFit.oneWay(roundTrip(from, to));
    }

    /** Returns the measured median round-trip time. Throws in the same cases as {@link #oneWay}. */
    public Duration medianRoundTrip(String from, String to) {
        return roundTrip(from, to).median();
    }

    /** Returns the measured 90th percentile of the round-trip time. Throws in the same cases as {@link #oneWay}. */
    public Duration p90RoundTrip(String from, String to) {
        return roundTrip(from, to).p90();
    }

    /** Returns a measurements file with the round trips within and between some regions, multiplied by a factor. */
    String scaledCsv(List<String> spellings, double factor) {
        List<String> used = spellings.stream()
                .map(spelling -> nameOf("region", spelling))
                .distinct()
                .toList();
        StringBuilder csv = new StringBuilder(COLUMNS);
        for (String from : used) {
            for (String to : used) {
                if (from.equals(to) || isMeasured(from, to)) {
                    csv.append(String.format(
                            Locale.ROOT,
                            "\n\"%s\",\"%s\",%.6f,%.6f",
                            from.replace("\"", "\"\""),
                            to.replace("\"", "\"\""),
                            factor * medianRoundTrip(from, to).toNanos() / TimeUnits.NANOS_PER_MILLI,
                            factor * p90RoundTrip(from, to).toNanos() / TimeUnits.NANOS_PER_MILLI));
                }
            }
        }
        return csv.toString();
    }

    /** Returns the index of a region in {@link #regions()}. */
    int indexOf(String region) {
        return Collections.binarySearch(regions, nameOf("region", region));
    }

    /** Checks that a region has measurements. {@code path} identifies the setting in the error message. */
    void requireKnown(String path, String region) {
        nameOf(path, region);
    }

    /** Returns notes on what was ignored or assumed while parsing the table and resolving these region names. */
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

    /** Returns whether this direction was measured. A measurement of the reverse direction does not count. */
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
            return new RoundTrip(first, first, DEFAULT_INTRA_REGION_RTT, DEFAULT_INTRA_REGION_RTT);
        } else if (trip == null) {
            throw new InvalidInputException(
                    "region=" + from + " must have a round-trip time to " + to + " in " + source);
        }
        return trip;
    }

    static String key(String from, String to) {
        return from + "," + to;
    }

    /** Lazily loads the bundled matrix, which is immutable and therefore shared. */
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

    /** The measured round-trip time of one pair of regions. */
    record RoundTrip(String from, String to, Duration median, Duration p90) {}
}
