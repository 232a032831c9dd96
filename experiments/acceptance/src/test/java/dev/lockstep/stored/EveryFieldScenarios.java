package dev.lockstep.stored;

import dev.lockstep.check.Invariant;
import dev.lockstep.control.Controller;
import dev.lockstep.control.Controls;
import dev.lockstep.control.Window;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.TextFiles;
import dev.lockstep.network.LinkModel;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.ProjectPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates short, valid scenarios that together use every field, option, fault and action. They may fail their checks.
 *
 * <p>Each is a template from {@code every-field.yaml} whose values are varied, defaults included. A new field that is absent or
 * empty by default needs a line in that file, and {@link EveryFieldScenariosTest} fails until it has one.
 */
public final class EveryFieldScenarios {

    /** The seed that leaves a template as it is written. */
    public static final long UNVARIED = 0;

    /** The seed that varies every value. Other seeds vary a random half, and borrow fields from other templates. */
    public static final long FULLY_VARIED = -1;

    private static final String DEFAULTS = "{nodes: 4, clients: 2, duration: 6s, workload: {openLoop: {rate: 20}}}";
    private static final JsonNode TEMPLATES = LockstepMapper.yaml()
            .readTree(TextFiles.read(
                    "templates", Project.SOURCES.resolve("every-field.yaml").toString()));
    private static final Pattern QUANTITY = Pattern.compile("([\\d.]+)([a-zA-Z]+)");
    private static final List<String> BORROWED =
            List.of("network", "workload", "faults", "checks", "disk", "pauses", "controllers");

    private final Path directory;
    private final FieldCensus types = census();

    /** A custom controller with settings. */
    public record IdleController(int limit) implements Controller {
        @Override
        public void control(Window window, Controls controls) {}
    }

    /** A link model with settings. */
    public record IdleLinks(int limit) implements LinkModel {}

    /** A custom invariant with settings. */
    public record IdleInvariant(int limit) implements Invariant {
        @Override
        public String name() {
            return "idle";
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {}
    }

    /** Writes the files that the scenarios name to a directory. */
    public EveryFieldScenarios(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        Files.writeString(directory.resolve("trace.csv"), "at_s,kind\n1,put\n1,get\n3,get\n");
        Files.writeString(
                directory.resolve("regions.csv"), "from,to,rtt_p50_ms\neast,west,20\neast,east,1\nwest,west,1\n");
        Files.writeString(directory.resolve("costs.yaml"), "costs: {handle: {AppendEntries: 2us}}\n");
    }

    /** Returns the names of the templates. */
    public static List<String> templates() {
        return TEMPLATES.properties().stream().map(Map.Entry::getKey).toList();
    }

    /** Returns an empty census of scenarios, with the options and actions of the templates' protocols. */
    static FieldCensus census() {
        List<Class<?>> roots = new ArrayList<>(List.of(Scenario.class));
        for (String name : TEMPLATES.findValuesAsString("protocol")) {
            roots.add(Protocols.named(name).defaultOptions().getClass());
            Optional.ofNullable(Protocols.named(name).actions()).ifPresent(roots::add);
        }
        return new FieldCensus(roots);
    }

    /** Generates a scenario. */
    public Scenario scenario(String template, long seed) throws IOException {
        return bind(fields(template, seed));
    }

    /** Generates the contents of a scenario file in the directory. */
    public JsonNode fields(String template, long seed) throws IOException {
        ObjectNode written = (ObjectNode) LockstepMapper.yaml().readTree(DEFAULTS);
        written.put("name", template).setAll(TEMPLATES.get(template).deepCopy().asObject());
        if (written.path("options").has("jars") && !Files.exists(directory.resolve("classes"))) {
            Project.compileServer(directory, source -> source);
        }
        if (seed == UNVARIED) {
            return written;
        }
        Random random = new Random(seed * 1_000_003 + template.hashCode());
        for (String field : BORROWED) {
            JsonNode other = TEMPLATES.get(templates().get(random.nextInt(TEMPLATES.size())));
            if (seed != FULLY_VARIED && other.has(field)) {
                setFirstValid(written, written, field, List.of(other.get(field)));
            }
        }
        JsonNode all = ScenarioTree.of(bind(written)).toJson();
        vary(all, all, random, seed == FULLY_VARIED ? 1 : 0.5);
        if (written.path("options").has("jars")) {
            ProjectPaths.forScenarioFile(all, directory);
        }
        return all;
    }

    private void vary(JsonNode root, JsonNode node, Random random, double probability) {
        if (node instanceof ObjectNode object) {
            for (Map.Entry<String, JsonNode> field : List.copyOf(object.properties())) {
                if (random.nextDouble() < probability) {
                    List<Object> candidates = new ArrayList<>(
                            // a limit next to 0, which is none, would refuse every write
                            List.of("maxRequestBytes", "quotaBytes").contains(field.getKey())
                                    ? List.of(1 << 30)
                                    : neighbours(field.getValue()));
                    Collections.shuffle(candidates, random);
                    setFirstValid(root, object, field.getKey(), candidates);
                }
            }
        }
        node.forEach(child -> vary(root, child, random, probability));
    }

    private List<?> neighbours(JsonNode value) {
        Matcher quantity = QUANTITY.matcher(value.asString(""));
        if (value.isBoolean()) {
            return List.of(!value.asBoolean(false));
        } else if (value.isIntegralNumber()) {
            return List.of(value.asLong(0) + 1, value.asLong(0) - 1);
        } else if (value.isNumber()) {
            return List.of(value.asDouble(0) + 0.01, value.asDouble(0) - 0.01);
        } else if (quantity.matches()) {
            double number = Double.parseDouble(quantity.group(1));
            return Stream.of(Math.ceil(number * 11) / 10, Math.floor(number * 9) / 10, Math.floor(number) + 1)
                    .filter(other -> other != number)
                    .map(other -> other + quantity.group(2))
                    .toList();
        }
        return types.alternativesTo(value.asString(""));
    }

    private void setFirstValid(JsonNode root, ObjectNode owner, String field, List<Object> candidates) {
        JsonNode before = owner.get(field);
        for (Object candidate : candidates) {
            owner.set(
                    field, LockstepMapper.json().readTree(LockstepMapper.json().write(candidate)));
            if (isValid(root)) {
                return;
            }
        }
        if (before == null) {
            owner.remove(field);
        } else {
            owner.set(field, before);
        }
    }

    private boolean isValid(JsonNode fields) {
        try {
            bind(fields);
            // only a run shows that the nodes have no threads
            return fields.path("options").has("jars") || fields.findValue("slowThreads") == null;
        } catch (IllegalArgumentException rejected) {
            return false;
        }
    }

    private Scenario bind(JsonNode fields) {
        return ScenarioTree.of(fields)
                .readFrom(directory.resolve("scenario.yaml"))
                .bind();
    }
}
