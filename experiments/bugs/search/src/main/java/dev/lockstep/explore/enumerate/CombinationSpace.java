package dev.lockstep.explore.enumerate;

import com.google.common.base.CaseFormat;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.generate.FaultVariant;
import dev.lockstep.explore.generate.ShortRun.Setting;
import dev.lockstep.explore.generate.ShortRunGenerator;
import dev.lockstep.node.RecordClass;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The values that short runs combine. Only the protocol knows which options are safe together, so they are never set one by one: the
 * space has a fixed sample of generated clusters, and a combination can occur if one of those allows all of its values.
 */
final class CombinationSpace {

    /** A set of clusters fits in a {@code long}. */
    private static final int CLUSTERS = Long.SIZE;

    /** Bounds the set of triples to a few megabytes. */
    private static final int MAX_CLUSTER_VALUES = 400;

    private final List<ShortRunGenerator> clusters;
    private final List<Value> values;

    /** What determines whether a run has a value. */
    enum Source {
        FAULT,
        SETTING,
        CLUSTER
    }

    /**
     * One value of a dimension.
     *
     * @param dimension a run has at most one value with the same number
     * @param clusters the clusters that have or allow it, one bit each
     */
    record Value(String name, Source source, int dimension, long clusters) {

        boolean isIn(int cluster) {
            return (clusters >>> cluster & 1) != 0;
        }
    }

    private record Key(Source source, String dimension, String name) {}

    CombinationSpace(ClusterGenerator generator) {
        clusters = IntStream.range(0, CLUSTERS)
                .mapToObj(i -> ShortRunGenerator.ordinary(generator, new KeyedDraw(0, "explore", "cluster", i)))
                .toList();
        Map<Key, Long> found = new LinkedHashMap<>();
        SortedMap<String, Map<Object, Long>> fields = new TreeMap<>();
        for (int i = 0; i < CLUSTERS; i++) {
            long bit = 1L << i;
            choices(clusters.get(i)).forEach(key -> found.merge(key, bit, (a, b) -> a | b));
            fields(
                    clusters.get(i).cluster(),
                    (path, value) -> fields.computeIfAbsent(path, unseen -> new LinkedHashMap<>())
                            .merge(value, bit, (a, b) -> a | b));
        }
        int limit = found.size() + MAX_CLUSTER_VALUES;
        fields.forEach((path, seen) -> boundaries(seen.keySet())
                .forEach(value -> found.put(
                        new Key(
                                Source.CLUSTER,
                                path,
                                path + "=" + (value instanceof Duration time ? DurationText.format(time) : value)),
                        seen.getOrDefault(value, 0L))));
        List<String> dimensions =
                found.keySet().stream().map(Key::dimension).distinct().toList();
        values = found.entrySet().stream()
                .limit(limit)
                .map(entry -> new Value(
                        entry.getKey().name,
                        entry.getKey().source,
                        dimensions.indexOf(entry.getKey().dimension),
                        entry.getValue()))
                .toList();
    }

    List<ShortRunGenerator> clusters() {
        return clusters;
    }

    List<Value> values() {
        return values;
    }

    static String name(Setting setting, Object value) {
        return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.LOWER_CAMEL, setting.name()) + "=" + value;
    }

    private static List<Key> choices(ShortRunGenerator cluster) {
        List<Key> keys = new ArrayList<>();
        for (FaultVariant variant : cluster.variants()) {
            String dimension = variant.budget() == FaultVariant.Budget.NONE
                    ? variant.type().name()
                    : variant.budget().name();
            keys.add(new Key(Source.FAULT, dimension, variant.name()));
        }
        cluster.settings()
                .forEach((setting, possible) -> possible.forEach(
                        value -> keys.add(new Key(Source.SETTING, setting.name(), name(setting, value)))));
        return keys;
    }

    private static void fields(Scenario cluster, BiConsumer<String, Object> sink) {
        sink.accept("nodes", cluster.nodes());
        sink.accept("clients", cluster.clients());
        sink.accept("network.ordering", cluster.network().ordering());
        options("options", cluster.options(), sink);
    }

    private static void options(String path, @Nullable Object value, BiConsumer<String, Object> sink) {
        if (value instanceof Record group) {
            RecordClass.of(group.getClass()).components().stream()
                    .filter(part -> !UnsetFields.isTracker(part))
                    .forEach(part -> options(path + "." + part.getName(), RecordClass.value(group, part), sink));
        } else if (value instanceof Collection<?> items) {
            sink.accept(path, items.isEmpty() ? "[]" : "[...]");
        } else {
            sink.accept(path, value instanceof Number || value instanceof Duration ? value : String.valueOf(value));
        }
    }

    /** Returns the smallest and the largest quantity, and all other values. A field that never varies has none. */
    private static List<Object> boundaries(Set<Object> seen) {
        if (seen.size() < 2) {
            return List.of();
        }
        List<Object> quantities = seen.stream()
                .filter(value -> value instanceof Number || value instanceof Duration)
                .sorted(Comparator.comparingDouble(value -> value instanceof Number number
                        ? number.doubleValue()
                        : (double) TimeUnit.NANOSECONDS.convert((Duration) value)))
                .toList();
        List<Object> boundaries = new ArrayList<>(seen);
        if (quantities.size() > 2) {
            boundaries.removeAll(quantities.subList(1, quantities.size() - 1));
        }
        return boundaries;
    }
}
