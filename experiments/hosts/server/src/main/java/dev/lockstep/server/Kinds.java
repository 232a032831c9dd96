package dev.lockstep.server;

import static java.util.Objects.requireNonNullElse;

import dev.lockstep.data.Suggestions;
import dev.lockstep.protocol.NodeKinds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Interprets {@link ServerOptions#kinds}: assigns the ids, and combines the options of a kind with the common ones. */
final class Kinds {
    /** Every part begins with a letter, so that the name of a kind is never that of a node. */
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(-[a-z][a-z0-9]*)*");

    private static final List<String> RESERVED =
            List.of("all", "any", "clients", "each", "follower", "leader", "node", "peer", "previous", "self");

    /** Each node holds the names of all others, which at this size take over 100 GB. */
    private static final int MAX_NODES = 50_000;

    private final ServerOptions options;
    private final Map<String, KindOptions> byName;
    private final NodeKinds ids;

    Kinds(ServerOptions options) {
        this.options = options;
        this.byName = requireNonNullElse(options.kinds(), Collections.emptyMap());
        Map<String, Integer> sizes = new LinkedHashMap<>();
        byName.keySet().stream().filter(name -> name.equals(service())).forEach(name -> sizes.put(name, 0));
        byName.forEach((name, kind) -> sizes.put(name, kind.nodes()));
        this.ids = NodeKinds.of(sizes);
    }

    /** Rejects invalid names and sizes. */
    static void validate(@Nullable Map<String, KindOptions> kinds, @Nullable String service) {
        List<String> names = kinds == null ? List.of() : List.copyOf(kinds.keySet());
        for (String name : names) {
            if (!NAME.matcher(name).matches() || RESERVED.contains(name)) {
                throw new IllegalArgumentException("kinds." + name + " must be a name such as worker or order-store,"
                        + " which can be part of a host name, and none of " + String.join(", ", RESERVED));
            }
        }
        if (service != null && !names.contains(service)) {
            throw new IllegalArgumentException("service=" + service + " must be one of the kinds of node"
                    + (names.isEmpty() ? ", but there are none" : ": " + String.join(", ", names))
                    + Suggestions.didYouMean(service, names));
        }
        if (kinds != null) {
            requireSizes(kinds);
        }
    }

    private static void requireSizes(Map<String, KindOptions> kinds) {
        if (kinds.values().stream().mapToLong(KindOptions::nodes).sum() > MAX_NODES) {
            Map.Entry<String, KindOptions> largest = Collections.max(
                    kinds.entrySet(),
                    Comparator.comparingInt(kind -> kind.getValue().nodes()));
            throw new IllegalArgumentException(
                    "kinds." + largest.getKey() + ".nodes=" + largest.getValue().nodes()
                            + " must be smaller: all kinds together can have at most " + MAX_NODES + " nodes");
        }
    }

    private String service() {
        return options.service() != null
                ? options.service()
                : byName.keySet().stream()
                        .filter(name -> get(name).address() != null)
                        .findFirst()
                        .orElseGet(() -> byName.keySet().iterator().next());
    }

    NodeKinds ids() {
        return ids;
    }

    KindOptions get(String name) {
        return Objects.requireNonNull(byName.get(name));
    }

    /** Returns the {@link #optionsOf} each kind, or the options themselves if there are no kinds. */
    List<ServerOptions> ofEachKind() {
        return ids.isEmpty()
                ? List.of(options)
                : ids.all().stream().map(kind -> optionsOf(kind.first())).toList();
    }

    /**
     * Returns the options of a node, whose kinds are only {@linkplain KindOptions#summary summaries}. Applying this
     * method to them changes nothing, so an override can modify them. A client also gets the jars of the service.
     */
    ServerOptions optionsOf(int node) {
        if (ids.isEmpty()) {
            return options;
        }
        KindOptions own = ids.of(node).map(kind -> get(kind.name())).orElse(null);
        if (own == null) {
            ServerOptions service = optionsOf(0);
            List<String> jars = new ArrayList<>(options.jars());
            if (!service.jars().equals(options.jars())) {
                jars.addAll(Placeholders.of(service.variables()).expand("jars", service.jars()));
            }
            return combined(get(service()).summary(null), jars, options.log());
        }
        return combined(own, requireNonNullElse(own.jars(), options.jars()), logOf(node));
    }

    /** Returns the patterns that apply to a replica. The common pattern for the leader is that of the service. */
    ServerOptions.Log logOf(int node) {
        ServerOptions.Log common = options.log();
        NodeKinds.Kind kind = ids.of(node).orElse(null);
        if (kind == null) {
            return common;
        }
        ServerOptions.Log own = requireNonNullElse(get(kind.name()).log(), ServerOptions.Log.defaults());
        return new ServerOptions.Log(
                kind.first() == 0 && !common.leader().isEmpty() ? common.leader() : own.leader(),
                Stream.concat(common.forbidden().stream(), own.forbidden().stream())
                        .distinct()
                        .toList(),
                merged(common.events(), own.events()));
    }

    /** Returns the address of a kind with its placeholders replaced, or null if it has none. */
    @Nullable
    String addressOf(NodeKinds.Kind kind) {
        KindOptions own = get(kind.name());
        return own.address() == null
                ? null
                : Placeholders.within(kind, merged(options.variables(), own.variables()))
                        .expand("kinds." + kind.name() + ".address", own.address());
    }

    private ServerOptions combined(KindOptions own, List<String> jars, ServerOptions.Log log) {
        Map<String, KindOptions> summaries = new LinkedHashMap<>();
        ids.all().forEach(kind -> summaries.put(kind.name(), get(kind.name()).summary(addressOf(kind))));
        return new ServerOptions(
                jars,
                merged(options.variables(), own.variables()),
                requireNonNullElse(own.mainClass(), options.mainClass()),
                requireNonNullElse(own.arguments(), options.arguments()),
                merged(options.properties(), own.properties()),
                merged(options.files(), own.files()),
                merged(options.resources(), own.resources()),
                options.client(),
                log,
                options.quorum(),
                options.finalReads(),
                options.preemption(),
                options.socketBufferBytes(),
                options.shortTransfers(),
                options.durableNewFiles(),
                options.voters(),
                own.jvmOptions() == null ? options.jvmOptions() : own.jvmOptions(),
                merged(options.environment(), own.environment()),
                options.spinLimit(),
                summaries,
                service());
    }

    private static Map<String, String> merged(@Nullable Map<String, String> common, @Nullable Map<String, String> own) {
        Map<String, String> merged = new TreeMap<>();
        Stream.of(common, own).filter(Objects::nonNull).forEach(merged::putAll);
        return merged;
    }
}
