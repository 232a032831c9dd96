package dev.lockstep.serve;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import dev.lockstep.scenario.syntax.ShortFields;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Names the fields of the form in words, and selects those that it leads with. */
final class FieldLabels {

    /** The labels of the most common fields by their shortest spelling, in the order of the form. */
    private static final Map<String, String> LEADING = ImmutableMap.<String, String>builder()
            .put("protocol", "Protocol")
            .put("nodes", "Nodes")
            .put("network.latency", "Network latency, one way")
            .put("network.loss", "Packet loss, such as 1%")
            .put("workload.rate", "Operations per second")
            .put("workload.valueSize", "Value size")
            .put("workload.readShare", "Share of reads")
            .put("clients", "Clients")
            .put("duration", "Duration")
            .build();

    private FieldLabels() {}

    /**
     * The label of a field.
     *
     * @param path the shortest path that {@code --set} takes for it
     */
    record Label(String text, String path) {}

    /** Returns the paths that the form leads with. */
    static List<String> leading(Collection<String> paths) {
        return LEADING.keySet().stream()
                .flatMap(name -> paths.stream()
                        .filter(path -> ShortFields.shortened(path).equals(name)))
                .toList();
    }

    static boolean isLeading(String path) {
        return LEADING.containsKey(ShortFields.shortened(path));
    }

    /** Returns a label such as "Elections: pre vote" for {@code options.elections.preVote}, whose group names the rest. */
    static Label of(String path) {
        String brief = ShortFields.shortened(path);
        String text = LEADING.get(brief);
        if (text != null) {
            return new Label(text, brief);
        }
        List<String> names = new ArrayList<>(Splitter.on('.').splitToList(path));
        if (names.size() > 1) {
            names.remove(0);
        }
        String words = names.stream().map(FieldLabels::words).collect(Collectors.joining(": "));
        return new Label(words.isEmpty() ? path : Ascii.toUpperCase(words.charAt(0)) + words.substring(1), path);
    }

    private static String words(String name) {
        return Ascii.toLowerCase(name.replaceAll("(?<=[a-z\\d])(?=[A-Z])", " "));
    }
}
