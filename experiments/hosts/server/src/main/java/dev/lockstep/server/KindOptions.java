package dev.lockstep.server;

import dev.lockstep.data.ClassPathEntries;
import dev.lockstep.data.Default;
import dev.lockstep.data.Unquoted;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.OptionChecks;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One entry of {@link ServerOptions#kinds}. A null component stands for the option of the same name. A list replaces
 * that option, and a map adds to it.
 *
 * @param nodes the number of nodes of this kind in each group
 * @param jars the option of that name for this kind
 * @param variables the option of that name for this kind
 * @param mainClass the option of that name for this kind
 * @param arguments the option of that name for this kind
 * @param jvmOptions the option of that name for this kind
 * @param environment the option of that name for this kind
 * @param properties the option of that name for this kind
 * @param files the option of that name for this kind
 * @param resources the option of that name for this kind
 * @param log patterns that apply only to this kind
 * @param address the value of the placeholder {@code ${KIND.address}}
 * @param timeout the time that this kind needs to detect a failure and to recover from it
 */
@Internal
public record KindOptions(
        @Default("1") int nodes,
        @Nullable List<String> jars,
        @Unquoted @Nullable Map<String, String> variables,
        @Nullable String mainClass,
        @Unquoted @Nullable List<String> arguments,
        @Nullable List<String> jvmOptions,
        @Unquoted @Nullable Map<String, String> environment,
        @Unquoted @Nullable Map<String, String> properties,
        @Unquoted @Nullable Map<String, String> files,
        @Unquoted @Nullable Map<String, String> resources,
        ServerOptions.@Nullable Log log,
        @Nullable String address,
        @Nullable Duration timeout) {

    /** Validates the ranges, and makes paths absolute so that a capsule replays from any directory. */
    public KindOptions {
        OptionChecks.requireAtLeast("nodes", nodes, 1);
        jars = jars == null ? null : ClassPathEntries.absolute(ClassPathEntries.OPTION, jars);
        variables = ServerOptions.sortedOrNull(variables);
        arguments = arguments == null ? null : List.copyOf(arguments);
        jvmOptions = jvmOptions == null ? null : List.copyOf(jvmOptions);
        environment = ServerOptions.sortedOrNull(environment);
        properties = ServerOptions.sortedOrNull(properties);
        files = ServerOptions.sortedOrNull(files);
        resources = ServerOptions.sortedOrNull(resources);
        if (timeout != null) {
            OptionChecks.requirePositive("timeout", timeout);
        }
    }

    /** Returns only what the nodes of other kinds can know of this one. */
    KindOptions summary(@Nullable String expandedAddress) {
        return new KindOptions(
                nodes, null, null, null, null, null, null, null, null, null, null, expandedAddress, timeout);
    }
}
