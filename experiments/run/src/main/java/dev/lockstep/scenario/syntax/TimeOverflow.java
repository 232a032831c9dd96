package dev.lockstep.scenario.syntax;

import com.google.common.base.Throwables;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Reports an overflow of virtual time as an error in the scenario. Durations have no common limit: one that is only
 * compared can be 292 years, to mean never, whereas checks and faults use multiples of others.
 */
@Internal
public final class TimeOverflow {
    /** Matches a canonical duration of at least 100 days. Without one, an overflow is an internal error. */
    private static final Pattern HUGE = Pattern.compile("\\d{3,}d([\\d.]+[a-z]{1,2})*");

    private TimeOverflow() {}

    /**
     * Computes something from a scenario.
     *
     * @throws InvalidInputException naming the scenario's huge durations, if the computation overflows
     */
    public static <T> T guard(Record scenario, Supplier<T> computation) {
        try {
            return computation.get();
        } catch (RuntimeException e) {
            List<String> huge = new ArrayList<>();
            if (!(e instanceof InvalidInputException) && Throwables.getRootCause(e) instanceof ArithmeticException) {
                addHuge("", LockstepMapper.json().toTree(scenario), huge);
            }
            if (huge.isEmpty()) {
                throw e;
            }
            throw new InvalidInputException(
                    String.join(" or ", huge) + " must be shorter: the times that are derived from it exceed 292 years",
                    e);
        }
    }

    private static void addHuge(String path, JsonNode node, List<String> huge) {
        if (node.isString() && HUGE.matcher(JsonNodes.text(node)).matches()) {
            huge.add(path + "=" + JsonNodes.text(node));
        }
        node.properties()
                .forEach(field -> addHuge((path.isEmpty() ? "" : path + ".") + field.getKey(), field.getValue(), huge));
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            addHuge(path + "[" + i + "]", node.get(i), huge);
        }
    }
}
