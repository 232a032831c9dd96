package dev.lockstep.calibration.input;

import dev.lockstep.calibration.input.BenchmarkPoint.Target;
import dev.lockstep.calibration.input.Command.Tool;
import dev.lockstep.data.ByteSize;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tracks what no benchmark report contains: the size of the cluster, its leader and the sizes of stored values. */
final class ClusterState {

    /** Matches a row of {@code etcdctl endpoint status}: the address, the minor version, whether it is the leader, and whether a learner. */
    private static final Pattern STATUS = Pattern.compile(
            "^(?:\\| )?(\\S+:\\d+) ?[,|] \\p{XDigit}+ ?[,|] \\d+\\.(\\d{1,3}).*?[,|] (true|false) ?[,|] (true)?");

    private static final String YCSB_ENDPOINTS = "etcd.endpoints";
    private static final int ASSUMED_VALUE_BYTES = 256;

    private final @Nullable Integer defaultMembers;
    private final int mostEndpoints;
    private final MeasurementCollector collector;
    private final Map<String, Target> roles = new LinkedHashMap<>();
    private final Map<String, Integer> valueBytes = new LinkedHashMap<>();
    private boolean hasAllRoles;

    /** Whether each connection uses all endpoints, as from etcd 3.7. No report has a version, so the cluster's decides. */
    private boolean sharesEndpoints;

    ClusterState(List<Command> commands, @Nullable Integer defaultMembers, MeasurementCollector collector) {
        this.defaultMembers = defaultMembers;
        this.mostEndpoints = commands.stream()
                .mapToInt(command -> endpoints(command).size())
                .max()
                .orElse(1);
        this.collector = collector;
    }

    /** Records the effects of {@code etcdctl put} and the output of {@code etcdctl endpoint status}. */
    void observe(Command command) {
        List<String> operands = command.tool() == Tool.ETCDCTL ? command.operands() : List.of();
        if (operands.equals(List.of("endpoint", "status"))) {
            roles.clear();
            hasAllRoles = command.isSet("--cluster");
        } else if (operands.size() >= 2 && operands.get(0).equals("put")) {
            valueBytes.remove(operands.get(1));
            if (operands.size() == 3 && operands.get(2).matches("[^$`<]*")) {
                valueBytes.put(operands.get(1), operands.get(2).getBytes(StandardCharsets.UTF_8).length);
            }
        }
        for (Line line : command.output()) {
            Matcher row = STATUS.matcher(line.text());
            if (row.find() && row.group(4) == null) {
                roles.put(address(row.group(1)), row.group(3).equals("true") ? Target.LEADER : Target.FOLLOWER);
                sharesEndpoints = Integer.parseInt(row.group(2)) >= 7;
            }
            hasAllRoles &= !line.text().startsWith("Failed to get the status");
        }
    }

    int members(Command command) {
        int members = statedOrAssumedMembers(command);
        int seen = Math.max(endpoints(command).size(), roles.size());
        if (seen > members || (hasAllRoles && !roles.isEmpty() && seen < members)) {
            collector.warn(
                    command.line().source(),
                    "using members=" + members + ", although " + seen + " endpoints are listed");
        }
        return members;
    }

    private int statedOrAssumedMembers(Command command) {
        String annotated = command.annotations().get("members");
        if (annotated != null) {
            return command.line().integer("members", annotated);
        } else if (hasAllRoles && !roles.isEmpty()) {
            return roles.size();
        } else if (defaultMembers != null) {
            return defaultMembers;
        }
        int own = endpoints(command).size();
        int listed = own > 1 ? own : Math.max(mostEndpoints, roles.size());
        if (listed <= 1) {
            throw command.line()
                    .invalid("the number of members must be stated: add a line such as '# members=3' above");
        }
        assume(command, "members=" + listed + ", one per endpoint", "members=N");
        return listed;
    }

    /** Returns the members that receive the requests of a command. */
    Target target(Command command, int connections) {
        String annotated = command.annotations().get("target");
        if (annotated != null) {
            return Stream.of(Target.values())
                    .filter(target -> target.name().equalsIgnoreCase(annotated))
                    .findFirst()
                    .orElseThrow(
                            () -> command.line().invalid("target=" + annotated + " must be leader, follower or all"));
        }
        int members = members(command);
        List<String> endpoints = endpoints(command);
        if (members == 1 || command.isSet("--target-leader") || endpoints.equals(List.of(BenchmarkCommands.LEADER))) {
            return Target.LEADER;
        }
        int used = sharesEndpoints ? endpoints.size() : Math.min(connections, endpoints.size());
        if (connections < endpoints.size()) {
            String tool = sharesEndpoints ? "3.7 or later, with all endpoints" : "3.6 or earlier, with one endpoint";
            assume(command, "the benchmark of etcd " + tool + " per connection", "target=leader|follower|all");
        }
        boolean isUnlisted = command.tool() == Tool.YCSB && !command.isSet(YCSB_ENDPOINTS);
        Target role = isUnlisted ? null : roles.get(endpoints.get(0));
        if (used >= members) {
            return Target.ALL;
        } else if (used == 1 && role != null) {
            return role;
        }
        boolean isSpread = used > 1 || isUnlisted;
        boolean namesFollower = command.line().text().toLowerCase(Locale.ROOT).contains("follower");
        Target assumed = isSpread ? Target.ALL : namesFollower ? Target.FOLLOWER : Target.LEADER;
        assume(command, "target=" + assumed.name().toLowerCase(Locale.ROOT), "target=leader|follower|all");
        return assumed;
    }

    /** Returns the size of the value that a read of a key returns. */
    int storedBytes(Command command, String key) {
        Integer stored = valueBytes.get(key);
        return stored == null ? valueBytes(command, ASSUMED_VALUE_BYTES, true) : valueBytes(command, stored, false);
    }

    /** Returns the annotated value size, or else the fallback. */
    int valueBytes(Command command, int fallback, boolean isAssumed) {
        String annotated = command.annotations().get("value_bytes");
        if (annotated != null) {
            return command.line()
                    .integer(
                            "value_bytes",
                            Long.toString(ByteSize.parse(annotated).bytes()));
        } else if (isAssumed) {
            assume(command, "value_bytes=" + fallback, "value_bytes=N");
        }
        return fallback;
    }

    private void assume(Command command, String assumption, String annotation) {
        collector.warn(
                command.line().source(),
                "assumed " + assumption + "; to state it, add the line '# " + annotation + "' above");
    }

    private static List<String> endpoints(Command command) {
        String listed = String.join(",", command.values(command.tool() == Tool.YCSB ? YCSB_ENDPOINTS : "--endpoints"));
        return Stream.of((listed.isEmpty() ? "127.0.0.1:2379" : listed).split(",", -1))
                .map(ClusterState::address)
                .distinct()
                .toList();
    }

    private static String address(String endpoint) {
        return endpoint.replaceFirst("^https?://", "");
    }
}
