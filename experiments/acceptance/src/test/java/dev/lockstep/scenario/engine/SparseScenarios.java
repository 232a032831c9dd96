package dev.lockstep.scenario.engine;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.TextFiles;
import dev.lockstep.stored.Project;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Generates scenario files as users write them, with most fields omitted. Some are invalid. */
final class SparseScenarios {
    private static final JsonNode FRAGMENTS = LockstepMapper.yaml()
            .readTree(TextFiles.read("fragments", "src/test/resources/dev/lockstep/scenario/engine/fragments.yaml"));
    private static final String VARIANTS = "oneOf";
    private static final double PART_PROBABILITY = 0.6;
    private static final int MAX_FAULTS = 3;

    private SparseScenarios() {}

    /** Compiles the server that some scenarios run into the subdirectory {@code classes}. */
    static void compileServer(Path directory) throws IOException {
        // the values of lease renewals contain a space
        Project.compileServer(directory, source -> source.replace("split(\" \", -1)", "split(\" \", 3)"));
    }

    static ObjectNode generate(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        ObjectNode system = pick(FRAGMENTS.path("systems"), random);
        JsonNode variants = system.remove(VARIANTS);
        ObjectNode scenario = system.objectNode().put("name", "generated").put("duration", "6s");
        for (JsonNode alternatives : FRAGMENTS.path("parts")) {
            if (random.nextDouble() < PART_PROBABILITY) {
                merge(scenario, pick(alternatives, random));
            }
        }
        merge(scenario, system);
        for (int round = 0; round < 2; round++) {
            if (random.nextDouble() < PART_PROBABILITY) {
                merge(scenario, pick(variants, random));
            }
        }
        for (int left = random.nextInt(MAX_FAULTS + 1); left > 0; left--) {
            scenario.withArrayProperty("faults").add(pick(FRAGMENTS.path("faults"), random));
        }
        return scenario;
    }

    private static ObjectNode pick(JsonNode alternatives, SplittableRandom random) {
        return alternatives.get(random.nextInt(alternatives.size())).deepCopy().asObject();
    }

    private static void merge(ObjectNode base, ObjectNode part) {
        part.properties().forEach(field -> {
            if (base.get(field.getKey()) instanceof ObjectNode before && field.getValue() instanceof ObjectNode after) {
                merge(before, after);
            } else {
                base.set(field.getKey(), field.getValue());
            }
        });
    }
}
