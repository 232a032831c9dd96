package dev.lockstep.cluster;

import dev.lockstep.kernel.Arrival;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.engine.SteppedRun;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Describes the state of a cluster for failure messages. */
final class ClusterState {

    private static final int MAX_ROWS = 12;
    private static final int LABEL_WIDTH = 9;

    private final List<String> lines = new ArrayList<>();

    private ClusterState() {}

    static String of(SteppedRun stepped, List<String> roles, MessageRules rules, Requests requests) {
        Run run = stepped.run();
        Simulation simulation = run.simulation();
        Cluster cluster = run.scenario().cluster();
        ClusterState state = new ClusterState();
        state.add("nodes", List.of(upAndDown(simulation, cluster, 0, cluster.replicas())));
        if (cluster.clients() > 0) {
            state.add("clients", List.of(upAndDown(simulation, cluster, cluster.replicas(), cluster.size())));
        }
        state.add("roles", roles);
        state.add(
                "faults",
                stepped.activeFaults().stream()
                        .map(fault -> fault.text(cluster))
                        .toList());
        state.add(
                "rules",
                rules.active().stream()
                        .map(rule -> rule + " (" + rule.matched() + " matched)")
                        .toList());
        state.add("held", counted(rules.held()));
        state.add("pending", requests.pending().stream().map(Object::toString).toList());
        return String.join("\n", state.lines);
    }

    private static String upAndDown(Simulation simulation, Cluster cluster, int from, int until) {
        List<Integer> up =
                IntStream.range(from, until).filter(simulation::isUp).boxed().toList();
        List<Integer> down = IntStream.range(from, until)
                .filter(node -> !simulation.isUp(node))
                .boxed()
                .toList();
        return "up " + shortened(up, cluster) + (down.isEmpty() ? "" : ", down " + shortened(down, cluster));
    }

    private static String shortened(List<Integer> nodes, Cluster cluster) {
        return nodes.size() <= MAX_ROWS
                ? cluster.namesOf(nodes)
                : cluster.namesOf(nodes.subList(0, MAX_ROWS)) + " and " + (nodes.size() - MAX_ROWS) + " more";
    }

    private static List<String> counted(List<Arrival> held) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        held.forEach(arrival -> counts.merge(
                arrival.message().kindName() + " from " + arrival.from() + " to " + arrival.to(), 1, Integer::sum));
        return counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .toList();
    }

    private void add(String label, List<String> rows) {
        List<String> shown = new ArrayList<>(rows.isEmpty() ? List.of("none") : rows);
        if (shown.size() > MAX_ROWS) {
            shown.subList(MAX_ROWS, shown.size()).clear();
            shown.add("and " + (rows.size() - MAX_ROWS) + " more");
        }
        for (int i = 0; i < shown.size(); i++) {
            String head = i == 0 ? label : "";
            lines.add("  " + head + " ".repeat(LABEL_WIDTH - head.length()) + shown.get(i));
        }
    }
}
