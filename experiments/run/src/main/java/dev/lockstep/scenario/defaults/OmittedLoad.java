package dev.lockstep.scenario.defaults;

import dev.lockstep.data.UnsetFields;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Rate;
import dev.lockstep.workload.Renewals;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.Trace;
import dev.lockstep.workload.Workload;
import dev.lockstep.workload.Workloads;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The parts of a written workload that follow the cluster until they are set: the rate and arrivals of each open loop, and the kinds of
 * operations of each loop. They are {@link UnsetFields} with paths such as {@code workload.phases.1.openLoop.rate}.
 */
public final class OmittedLoad {
    static final String RATE = ".rate";
    static final String ARRIVALS = ".arrivals";

    private static final String OPEN_LOOP = "openLoop";
    private static final String CLOSED_LOOP = "closedLoop";
    private static final String OPERATIONS = "operations";
    private static final List<String> KINDS = List.of("readShare", "writes");

    private OmittedLoad() {}

    /** Returns the paths of the parts that the fields of a scenario omit. */
    public static List<String> in(JsonNode fields) {
        List<String> paths = new ArrayList<>();
        loops(fields).forEach((path, loop) -> {
            if (path.endsWith(OPEN_LOOP) && !loop.hasNonNull("rate")) {
                paths.add(path + RATE);
                if (!loop.has("arrivals") && !loop.hasNonNull("gaps")) {
                    paths.add(path + ARRIVALS);
                }
            }
            JsonNode mix = loop.path(OPERATIONS);
            KINDS.stream()
                    .filter(part -> !mix.isString() && !mix.has(part))
                    .forEach(part -> paths.add(ofMix(path, part)));
        });
        return paths;
    }

    /** Returns the paths of the parts that Java code has omitted: the kinds of operations in a loop such as {@code openLoop(50)}. */
    public static List<String> in(Workload workload) {
        return in(workload, DefaultWorkload.FIELD).toList();
    }

    private static Stream<String> in(Workload workload, String path) {
        return switch (workload) {
            case Phases all ->
                IntStream.range(0, all.phases().size())
                        .boxed()
                        .flatMap(i -> in(all.phases().get(i), path + ".phases." + i));
            case Renewals renewals ->
                Stream.ofNullable(renewals.load()).flatMap(load -> in(load, path + ".renewals.load"));
            case ClosedLoop closed when Workloads.isUnset(closed.operations()) -> kindsOf(path + "." + CLOSED_LOOP);
            case OpenLoop open when Workloads.isUnset(open.operations()) -> kindsOf(path + "." + OPEN_LOOP);
            case OpenLoop _, ClosedLoop _, Trace _, Script _ -> Stream.empty();
        };
    }

    /** Returns the workload of a scenario's fields as a file has it. The fields are modified. */
    public static JsonNode asInFile(JsonNode fields, UnsetFields unset) {
        loops(fields).forEach((path, loop) -> {
            loop.properties().removeIf(part -> unset.contains(path + "." + part.getKey()));
            if (loop.get(OPERATIONS) instanceof ObjectNode mix) {
                mix.properties().removeIf(part -> unset.contains(ofMix(path, part.getKey())));
            }
        });
        return fields.path(DefaultWorkload.FIELD);
    }

    /** Returns the paths of the open loops that omit their rate. */
    static List<String> loopsWithoutRate(UnsetFields unset) {
        return unset.partsOf(DefaultWorkload.FIELD).stream()
                .filter(path -> path.endsWith(RATE))
                .map(path -> path.substring(0, path.length() - RATE.length()))
                .toList();
    }

    /** Gives the omitted parts of a workload the defaults of its cluster. */
    static Workload complete(Workload workload, UnsetFields unset, DefaultRate own, OperationMix mix) {
        return own.groups() < 1 || unset.partsOf(DefaultWorkload.FIELD).isEmpty()
                ? workload
                : new Completion(unset, own.orShared(unset), mix).of(workload, DefaultWorkload.FIELD);
    }

    private record Completion(UnsetFields unset, DefaultRate rate, OperationMix mix) {

        Workload of(Workload workload, String path) {
            return switch (workload) {
                case Phases all ->
                    new Phases(IntStream.range(0, all.phases().size())
                            .mapToObj(i -> of(all.phases().get(i), path + ".phases." + i))
                            .toList());
                case Renewals renewals
                when renewals.load() != null -> renewals.withLoad(of(renewals.load(), path + ".renewals.load"));
                case ClosedLoop closed ->
                    closed.withOperations(operations(closed.operations(), path + "." + CLOSED_LOOP));
                case OpenLoop open -> openLoop(open, path + "." + OPEN_LOOP);
                case Trace _, Script _, Renewals _ -> workload;
            };
        }

        private OpenLoop openLoop(OpenLoop open, String path) {
            OpenLoop load = open.withOperations(operations(open.operations(), path));
            if (unset.contains(path + RATE)) {
                load = load.withRate(Rate.steady(rate.perSecond()));
            }
            return unset.contains(path + ARRIVALS) ? load.withArrivals(rate.arrivals()) : load;
        }

        private OperationMix operations(OperationMix own, String path) {
            OperationMix adapted = new OperationMix(
                    own.keys(),
                    (unset.contains(ofMix(path, "readShare")) ? mix : own).readShare(),
                    (unset.contains(ofMix(path, "writes")) ? mix : own).writes(),
                    own.valueSize(),
                    own.preloaded());
            // an unset mix is known by its identity
            return adapted.equals(own) ? own : adapted;
        }
    }

    /** Returns the paths of the parts of a loop that select its kinds of operations. */
    private static Stream<String> kindsOf(String loop) {
        return KINDS.stream().map(part -> ofMix(loop, part));
    }

    private static String ofMix(String loop, String part) {
        return loop + "." + OPERATIONS + "." + part;
    }

    /** Returns the open and closed loops of a scenario by path. Malformed parts are left for the binding to report. */
    private static Map<String, ObjectNode> loops(JsonNode fields) {
        Map<String, ObjectNode> loops = new LinkedHashMap<>();
        addLoops(fields.path(DefaultWorkload.FIELD), DefaultWorkload.FIELD, loops);
        return loops;
    }

    private static void addLoops(JsonNode workload, String path, Map<String, ObjectNode> loops) {
        if (!workload.isObject()) {
            return;
        }
        for (String kind : List.of(OPEN_LOOP, CLOSED_LOOP)) {
            if (workload.get(kind) instanceof ObjectNode loop) {
                loops.put(path + "." + kind, loop);
            }
        }
        for (int i = 0; i < workload.path("phases").size(); i++) {
            addLoops(workload.path("phases").path(i), path + ".phases." + i, loops);
        }
        addLoops(workload.at("/renewals/load"), path + ".renewals.load", loops);
    }
}
