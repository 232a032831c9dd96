package dev.lockstep.scenario;

import dev.lockstep.data.InputFiles;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.TextFiles;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.syntax.FieldPaths;
import dev.lockstep.scenario.syntax.FormatHeader;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Resolves the scenario fields that can name a file of measurements instead of containing a value. The field of the
 * same name in that file replaces the name. A {@linkplain FittedCosts fitted file} is embedded as a whole.
 */
@Internal
public final class MeasuredParts {

    public static final List<String> FIELDS = List.of("costs", "disk", "process", "pauses");

    private MeasuredParts() {}

    /**
     * Returns the path for a name: the name itself if it ends in {@code .yaml}, and otherwise {@code costs/NAME.yaml}.
     */
    public static String file(String name) {
        return name.endsWith(".yaml") ? name : "costs/" + name + ".yaml";
    }

    /**
     * Replaces a field that names a file by the value from that file. Does nothing if the field is not a string.
     *
     * @param document the scenario file, next to which the file is searched if it is not in the working directory; may
     *     be null
     */
    public static void resolve(ObjectNode scenario, String field, @Nullable Path document) {
        String name = scenario.path(field).stringValue(null);
        if (name == null) {
            return;
        }
        String file = find(file(name), document);
        try {
            JsonNode tree = LockstepMapper.yaml().readTree(TextFiles.read(InputFiles.MODEL, file));
            // users may add one kind of measurement to a file of the other kind
            boolean isPauses = JsonNodes.text(tree.path("format")).equals(FormatHeader.PAUSES.name());
            JsonNode part = (isPauses ? FormatHeader.PAUSES : FormatHeader.COSTS)
                    .removeFrom(file, tree)
                    .path(field);
            if (!part.isObject()) {
                throw new InvalidInputException(file + " has no " + field);
            }
            if (field.equals(FieldPaths.COSTS) && FittedCosts.isIn(tree)) {
                // validated here, where an error can name the file
                LockstepMapper.yaml().bind(tree, FittedCosts.class);
                scenario.putObject(field).set(FitExpansion.FIT, tree);
            } else {
                scenario.set(field, part);
            }
        } catch (InvalidInputException e) {
            String writer = field.equals("pauses") ? "real --out" : "calibrate";
            throw new InvalidInputException(
                    field + "=" + name + " must be an object, or a file written by 'lockstep " + writer + "': "
                            + e.getMessage(),
                    e);
        }
    }

    private static String find(String file, @Nullable Path document) {
        try {
            return document != null
                            && !TextFiles.exists(Path.of(file))
                            && TextFiles.exists(document.resolveSibling(file))
                    ? document.resolveSibling(file).toString()
                    : file;
        } catch (InvalidPathException reportedWhenRead) {
            return file;
        }
    }
}
