package dev.lockstep.measure.latency;

import com.google.common.collect.Maps;
import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.measure.WindowRequests;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes and reads {@link WindowRequests#histograms}. The served writes are not stored, since they are the served requests that are no
 * reads.
 */
public final class StoredLatencies {
    /** Present even if there was no read, which distinguishes a result from that of an earlier release. */
    private static final String READS = "read";

    private static final String UNSERVED = "Unserved";
    private static final String IN_FLIGHT = "InFlight";

    private StoredLatencies() {}

    public static SortedMap<String, String> write(Map<Access, CensoredLatency> latencies) {
        SortedMap<String, String> histograms = new TreeMap<>();
        histograms.put(READS, "");
        latencies.forEach((access, latency) -> {
            if (access == Access.READ) {
                put(READS, latency.served(), histograms);
            }
            put(access.word() + UNSERVED, latency.unserved(), histograms);
            put(access.word() + IN_FLIGHT, latency.inFlight(), histograms);
        });
        return histograms;
    }

    private static void put(String key, RecordedLatencies latencies, Map<String, String> histograms) {
        if (latencies.count() > 0) {
            histograms.put(key, LatencyHistogram.text(latencies));
        }
    }

    /** Returns the latencies of the reads and of the writes, unless an earlier release stored the requests. */
    static Optional<Map<Access, CensoredLatency>> read(WindowRequests requests) {
        Map<String, String> histograms = requests.histograms();
        if (!histograms.containsKey(READS)) {
            return Optional.empty();
        }
        RecordedLatencies reads = parse(histograms.get(READS));
        RecordedLatencies writes = difference(parse(requests.latencyHistogram()), reads);
        return Optional.of(Maps.toMap(
                EnumSet.allOf(Access.class),
                access -> CensoredLatency.of(
                        access == Access.READ ? reads : writes,
                        parse(histograms.getOrDefault(access.word() + UNSERVED, "")),
                        parse(histograms.getOrDefault(access.word() + IN_FLIGHT, "")))));
    }

    private static RecordedLatencies parse(String text) {
        return text.isEmpty()
                ? new LatencySample().recorded()
                : LatencyHistogram.parse(text).recorded();
    }

    private static RecordedLatencies difference(RecordedLatencies all, RecordedLatencies part) {
        Map<Long, Long> removed = new TreeMap<>();
        part.forEach(removed::put);
        LatencySample rest = new LatencySample();
        all.forEach((nanos, count) -> rest.add(nanos, count - removed.getOrDefault(nanos, 0L)));
        return rest.recorded();
    }
}
