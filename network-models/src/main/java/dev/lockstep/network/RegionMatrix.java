package dev.lockstep.network;

import dev.lockstep.data.Comparators;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NamedText;
import dev.lockstep.data.ParsedTexts;
import dev.lockstep.data.Table;
import dev.lockstep.data.TextFiles;
import dev.lockstep.node.TimeUnits;
import dev.lockstep.protocol.Places;
import dev.lockstep.random.Distribution;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.IntBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
    private final Map<String, Integer> indexes = new LinkedHashMap<>();
    private final List<String> notes;

    /** Whether the table has one-way delays. Each direction is then stored as a round trip of twice its delay. */
    private final boolean isOneWay;

    /** The measurements by {@link #pair}; null for a direction that was not measured. */
    private final @Nullable RoundTrip[] roundTrips;

    // These take time for each pair of regions, and every validation and run of a scenario needs them.
    private final RecentValues<IntBuffer, Places> places = new RecentValues<>();
    private final RecentValues<IntBuffer, Delays> delays = new RecentValues<>();
    private final RecentValues<List<String>, Duration> longestRoundTrips = new RecentValues<>();

    RegionMatrix(String source, RegionNames names, List<RoundTrip> trips, List<String> notes, boolean isOneWay) {
        this.isOneWay = isOneWay;
        this.notes = notes;
        this.source = source;
        this.names = names;
        this.regions = trips.stream()
                .flatMap(trip -> Stream.of(trip.from(), trip.to()))
                .distinct()
                .sorted()
                .toList();
        regions.forEach(region -> indexes.put(region, indexes.size()));
        this.roundTrips = new RoundTrip[regions.size() * regions.size()];
        trips.forEach(trip -> roundTrips[pair(indexOf(trip.from()), indexOf(trip.to()))] = trip);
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
     * symmetric, and an unmeasured intra-region round trip is assumed to take 1 ms. A grid whose corner cell says
     * {@code one-way} has one-way delays, each of which counts as a round trip of twice its length.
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

    /** Returns the places of replicas in the regions with these indexes, numbered in order of first use. */
    Places places(int[] regionByReplica) {
        return places.get(IntBuffer.wrap(regionByReplica), () -> {
            int[] used = Arrays.stream(regionByReplica).distinct().toArray();
            int[] placeOf = new int[regions.size()];
            double[][] distances = new double[used.length][used.length];
            for (int from = 0; from < used.length; from++) {
                placeOf[used[from]] = from;
                for (int to = 0; to < used.length; to++) {
                    distances[from][to] = oneWayNanos(used[from], used[to]).mean();
                }
            }
            return Places.of(
                    Arrays.stream(regionByReplica)
                            .map(region -> placeOf[region])
                            .toArray(),
                    distances);
        });
    }

    /** Returns the delays between nodes in the regions with these indexes. */
    Delays delays(int[] regionByNode) {
        // a node never sends to itself, so only a region with two or more nodes needs an intra-region delay
        int[] members = new int[regions.size()];
        for (int region : regionByNode) {
            members[region] = Math.min(2, members[region] + 1);
        }
        return delays.get(IntBuffer.wrap(members), () -> {
            Delays fitted = new Delays(roundTrips.length);
            for (int from = 0; from < members.length; from++) {
                for (int to = 0; to < members.length; to++) {
                    if (members[from] > 0 && members[to] > (from == to ? 1 : 0)) {
                        int pair = pair(from, to);
                        fitted.byPair[pair] = oneWayNanos(from, to);
                        fitted.meanByPair[pair] = fitted.byPair[pair].mean();
                    }
                }
            }
            return fitted;
        });
    }

    /** Returns the longest median round trip within and between the regions with these indexes. */
    Duration longestRoundTrip(int[] regionByNode) {
        List<String> used =
                Arrays.stream(regionByNode).distinct().mapToObj(regions::get).toList();
        return longestRoundTrips.get(
                used,
                () -> used.stream()
                        .flatMap(from -> used.stream().map(to -> thereAndBack(from, to)))
                        .reduce(Duration.ZERO, Comparators::max));
    }

    private Duration thereAndBack(String from, String to) {
        Duration there = medianRoundTrip(from, to);
        return isOneWay ? there.plus(medianRoundTrip(to, from)).dividedBy(2) : there;
    }

    private Distribution oneWayNanos(int from, int to) {
        return oneWay(regions.get(from), regions.get(to)).nanos();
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
                if (from.equals(to) || isMeasured(indexOf(from), indexOf(to))) {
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
        Integer index = indexes.get(region);
        return index != null ? index : indexOf(nameOf("region", region));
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
    boolean isMeasured(int from, int to) {
        return roundTrips[pair(from, to)] != null;
    }

    private String nameOf(String path, String region) {
        if (indexes.containsKey(region)) {
            return region;
        }
        String name = names.find(region);
        if (name == null || !indexes.containsKey(name)) {
            throw new InvalidInputException(path + "=" + region + (name == null ? "" : " has no measurements, and")
                    + " must be one of " + String.join(", ", regions) + " (" + description() + ")");
        }
        return name;
    }

    private RoundTrip roundTrip(String from, String to) {
        int first = indexOf(from);
        int second = indexOf(to);
        RoundTrip trip = roundTrips[pair(first, second)];
        if (trip == null) {
            trip = roundTrips[pair(second, first)];
        }
        if (trip == null && first == second) {
            return new RoundTrip(from, to, DEFAULT_INTRA_REGION_RTT, DEFAULT_INTRA_REGION_RTT);
        } else if (trip == null) {
            throw new InvalidInputException(
                    "region=" + from + " must have a round-trip time to " + to + " in " + source);
        }
        return trip;
    }

    private int pair(int from, int to) {
        return from * regions.size() + to;
    }

    /** One-way delays in nanoseconds by {@link #pair}, for the pairs in use. Runs share the arrays, and only read them. */
    static final class Delays {
        final Distribution[] byPair;
        final double[] meanByPair;

        private Delays(int pairs) {
            this.byPair = new Distribution[pairs];
            this.meanByPair = new double[pairs];
        }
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
