package dev.lockstep.server;

import dev.lockstep.data.ClassPathEntries;
import dev.lockstep.data.Unquoted;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.NodeKinds;
import dev.lockstep.protocol.OptionChecks;
import dev.lockstep.threads.JvmOptions;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * The options of the protocol {@code server}.
 *
 * @param jars the class path of servers and clients: jars, directories, globs and Maven coordinates. It must be
 *     complete, because a node sees none of Lockstep's libraries. Relative paths are tried next to the scenario file,
 *     then in the working directory
 * @param variables the values of the user's own placeholders. Quote decimals such as {@code "3.10"}
 * @param mainClass the class that starts a server; required
 * @param arguments the arguments of {@code mainClass}
 * @param properties the system properties of each server and client
 * @param files the text of each file that is written before a server starts, by path. An existing file is replaced only
 *     if an override changes it
 * @param resources binary files for every server and client. Each path maps to a resource within {@code jars}, as in
 *     {@code {keys.jks: "${host}.jks"}}
 * @param client the clients, which must have a {@code className}
 * @param log regular expressions that are searched for in each log line
 * @param quorum the number of voters needed for progress; 0 means a majority
 * @param finalReads the length of the phase in which every server is read; zero disables it
 * @param preemption the inverse of the probability of a thread switch at each opportunity; 0 for never
 * @param socketBufferBytes the size of each TCP send and receive buffer
 * @param shortTransfers the inverse of the probability that a read or non-blocking write transfers only a part; 0 for
 *     never
 * @param durableNewFiles whether the sync of a new file also guarantees its directory entry
 * @param voters the servers of each group that count towards a quorum; empty means all. They must match the servers'
 *     own configuration, which is why {@code explore} does not vary the number of nodes
 * @param jvmOptions the options of the JVM of each server and client; null for none
 * @param environment the environment variables of each server and client; null for none. {@code JAVA_TOOL_OPTIONS} and
 *     its relatives are rejected
 * @param spinLimit how long a thread may run without waiting. Default: 1 s
 * @param kinds the kinds of node by name, in the order of their ids; null if all servers are alike. A kind can override
 *     the options of the same name: a list replaces the option, and a map adds to it
 * @param service the kind that clients connect to and that votes; null for the first with an address, or else the first
 */
@Internal
public record ServerOptions(
        List<String> jars,
        @Unquoted Map<String, String> variables,
        String mainClass,
        @Unquoted List<String> arguments,
        @Unquoted Map<String, String> properties,
        @Unquoted Map<String, String> files,
        @Unquoted Map<String, String> resources,
        Client client,
        Log log,
        int quorum,
        Duration finalReads,
        int preemption,
        int socketBufferBytes,
        int shortTransfers,
        boolean durableNewFiles,
        List<Integer> voters,
        @Nullable List<String> jvmOptions,
        @Unquoted @Nullable Map<String, String> environment,
        @Nullable Duration spinLimit,
        @Nullable Map<String, KindOptions> kinds,
        @Nullable String service)
        implements NodeKinds.Source {

    static final ServerOptions DEFAULTS = new ServerOptions(
            List.of(),
            new TreeMap<>(),
            "",
            List.of(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            new Client("", new TreeMap<>(), false, Duration.ofSeconds(2), 4),
            Log.defaults(),
            0,
            Duration.ofSeconds(10),
            0,
            256 * 1024,
            0,
            true,
            List.of(),
            null,
            null,
            null,
            null,
            null);

    /**
     * The clients.
     *
     * @param className a class that implements {@link ServerClient}
     * @param settings strings for that class
     * @param bound whether client {@code i} uses only server {@code i mod nodes}
     * @param timeout the time after which an operation is abandoned. {@code explore} scales faults and deadlines to it,
     *     so set it above the failover time
     * @param connections the maximum number of connections, and so of concurrent operations, of each client. A further
     *     operation waits up to {@code timeout} for a free connection, and its own timeout begins only then
     */
    public record Client(
            String className,
            @Unquoted Map<String, String> settings,
            boolean bound,
            Duration timeout,
            int connections) {
        /** Validates the ranges. */
        public Client {
            settings = sorted(settings);
            OptionChecks.requirePositive("timeout", timeout);
            OptionChecks.requireAtLeast("connections", connections, 1);
        }
    }

    /**
     * Regular expressions that are searched for in each log line.
     *
     * @param leader a pattern for what a server logs when it becomes the leader; empty if there is no leader. The
     *     server that last logged a match is the {@code leader} of faults
     * @param forbidden patterns that no log line may match
     * @param events patterns for the lines that become events, by name; named groups become fields; null for none
     */
    public record Log(
            String leader, List<String> forbidden, @Nullable Map<String, String> events) {
        /** Validates the patterns. */
        public Log {
            forbidden = List.copyOf(forbidden);
            requirePattern("leader", leader);
            forbidden.forEach(pattern -> requirePattern("forbidden", pattern));
            events = sortedOrNull(events);
            if (events != null) {
                events.forEach((name, pattern) -> {
                    if (name.isBlank() || pattern.isBlank()) {
                        throw new IllegalArgumentException(
                                "events." + name + "=" + pattern + " must have a name and a pattern");
                    }
                    requirePattern("events." + name, pattern);
                });
            }
        }

        /** Returns new matchers for the events, by name. */
        Map<String, LogPattern> eventPatterns() {
            Map<String, LogPattern> patterns = new TreeMap<>();
            if (events != null) {
                events.forEach((name, pattern) -> patterns.put(name, new LogPattern(pattern)));
            }
            return patterns;
        }

        /** Returns no patterns. */
        public static Log defaults() {
            return new Log("", List.of(), null);
        }

        private static void requirePattern(String name, String pattern) {
            try {
                var _ = Pattern.compile(pattern);
            } catch (PatternSyntaxException e) {
                throw new IllegalArgumentException(
                        name + "=" + pattern + " must be a regular expression (" + e.getDescription() + ")", e);
            }
        }
    }

    /** Validates the ranges, and makes paths absolute so that a capsule replays from any directory. */
    public ServerOptions {
        jars = ClassPathEntries.absolute(ClassPathEntries.OPTION, jars);
        variables = sorted(variables);
        arguments = List.copyOf(arguments);
        properties = sorted(properties);
        files = sorted(files);
        resources = sorted(resources);
        voters = List.copyOf(voters);
        // null is not written, so a scenario without these options keeps its hash
        jvmOptions = jvmOptions == null || jvmOptions.isEmpty() ? null : List.copyOf(jvmOptions);
        environment = sortedOrNull(environment);
        kinds = kinds == null || kinds.isEmpty() ? null : Collections.unmodifiableMap(new LinkedHashMap<>(kinds));
        Kinds.validate(kinds, service);
        if (spinLimit != null) {
            OptionChecks.requirePositive("spinLimit", spinLimit);
        }
        OptionChecks.requireAtLeast("quorum", quorum, 0);
        OptionChecks.requireNotNegative("finalReads", finalReads);
        OptionChecks.requireAtLeast("preemption", preemption, 0);
        OptionChecks.requireAtLeast("shortTransfers", shortTransfers, 0);
        if (socketBufferBytes < 1 || socketBufferBytes > 1 << 28) {
            throw new IllegalArgumentException(
                    "socketBufferBytes=" + socketBufferBytes + " must be between 1 and " + (1 << 28));
        }
    }

    /** Returns a copy with other settings of the runtime, which never change what a correct server guarantees. */
    ServerOptions withRuntime(int preemption, int socketBufferBytes, int shortTransfers) {
        return new ServerOptions(
                jars,
                variables,
                mainClass,
                arguments,
                properties,
                files,
                resources,
                client,
                log,
                quorum,
                finalReads,
                preemption,
                socketBufferBytes,
                shortTransfers,
                durableNewFiles,
                voters,
                jvmOptions,
                environment,
                spinLimit,
                kinds,
                service);
    }

    @Override
    public NodeKinds nodeKinds() {
        return new Kinds(this).ids();
    }

    @Override
    public boolean declaresService() {
        return service != null
                || !client.className().isEmpty()
                || (kinds != null && kinds.values().stream().anyMatch(kind -> kind.address() != null));
    }

    /** Returns the JVM options of a node. */
    public JvmOptions jvmOptionsOf(int node, int servers) {
        return JvmOptions.parse(jvmOptions(Placeholders.of(this, node, servers)));
    }

    List<String> jvmOptions(Placeholders placeholders) {
        return jvmOptions == null ? List.of() : placeholders.expand("jvmOptions", JvmOptions.linesOf(jvmOptions));
    }

    Map<String, String> environment(Placeholders placeholders) {
        return environment == null ? Collections.emptyMap() : placeholders.expand("environment", environment);
    }

    static @Nullable Map<String, String> sortedOrNull(@Nullable Map<String, String> map) {
        return map == null || map.isEmpty() ? null : sorted(map);
    }

    private static Map<String, String> sorted(Map<String, String> map) {
        return Collections.unmodifiableMap(new TreeMap<>(map));
    }
}
