package dev.lockstep.story;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.state.StateHistory;
import dev.lockstep.state.StateHistory.Section;
import dev.lockstep.state.StateHistory.Variable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the few fields that best summarize a replica. Those that its author marked come first. The others are scalars that
 * change, but rarely, are near the root of the object graph, and have a name that protocols use for their control state.
 */
final class KeyFields {

    private static final Pattern CONTROL_STATE = Pattern.compile(
            "(?i)(current|highest)?(term|view(Number)?|round|height|locked\\w*|ballot|epoch|role|status|promised?\\w*|votedFor)");
    private static final Pattern POSITION =
            Pattern.compile("(?i).*(commit|appl|execut|leader|primary|config|members|lastIndex|lastTerm|slot).*");
    private static final Pattern BOOKKEEPING = Pattern.compile(".*(Nanos|Millis|Ms|Time|[dD]eadline|[mM]etrics.*)");
    private static final Pattern NUMBERS = Pattern.compile("[\\[{][-\\d, ]+[\\]}]");
    private static final int MAX_PER_NODE = 5;
    private static final int MAX_VALUE_LENGTH = 40;

    private final List<String> best;
    private final Map<Integer, List<Variable>> byNode = new HashMap<>();

    KeyFields(StateHistory state, Cluster cluster) {
        List<Variable> scalars = state.variables().stream()
                .filter(variable ->
                        (variable.section() == Section.FIELD || variable.isKey()) && cluster.isReplica(variable.node()))
                .filter(variable -> variable.path().indexOf('[') < 0)
                .toList();
        Map<String, Double> scores = new LinkedHashMap<>();
        for (Variable variable : scalars) {
            Set<String> values = variable.writes().stream()
                    .map(StateHistory.Write::text)
                    .filter(Objects::nonNull)
                    .collect(Collectors.toSet());
            // a lock usually holds a whole block
            boolean fits = name(variable.path()).startsWith("locked")
                    || values.stream().allMatch(value -> value.length() <= MAX_VALUE_LENGTH);
            if (fits && ((values.size() > 1 && !variable.isReference()) || isControlState(variable.path()))) {
                scores.merge(variable.path(), score(variable.path(), values.size()), Math::max);
            }
        }
        Set<String> names = new HashSet<>();
        List<String> marked = scalars.stream()
                .filter(Variable::isKey)
                .map(Variable::path)
                .distinct()
                .toList();
        marked.forEach(path -> names.add(name(path)));
        Stream<String> guessed = scores.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .filter(path -> names.add(name(path)))
                .limit(Math.max(0, MAX_PER_NODE - marked.size()));
        best = Stream.concat(marked.stream(), guessed).toList();
        scalars.stream()
                .filter(variable -> best.contains(variable.path()))
                .sorted(Comparator.comparingInt(variable -> best.indexOf(variable.path())))
                .forEach(variable -> byNode.computeIfAbsent(variable.node(), first -> new ArrayList<>())
                        .add(variable));
    }

    /** Returns the paths of the key fields, best first. */
    List<String> paths() {
        return best;
    }

    /** Returns the key fields of a node. */
    List<Variable> of(int node) {
        return byNode.getOrDefault(node, List.of());
    }

    /** Returns whether a field is named like a term, a promise or a role. */
    static boolean isControlState(String path) {
        return CONTROL_STATE.matcher(name(path)).matches();
    }

    /** Returns whether a write is to a set or array of numbers, such as votes or match indexes. */
    static boolean isTally(StateHistory.Write write) {
        return write.text() != null
                && NUMBERS.matcher(write.text()).matches()
                && !isBookkeeping(write.variable().path());
    }

    static boolean isBookkeeping(String path) {
        return BOOKKEEPING.matcher(path).matches();
    }

    /** Returns the last component of a path. */
    static String name(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }

    private static double score(String path, int values) {
        String name = name(path);
        double forName = isBookkeeping(path)
                ? -8
                : isControlState(path) ? 10 : POSITION.matcher(name).matches() ? 5 : 0;
        return forName
                - path.chars().filter(letter -> letter == '.').count()
                - (values == 1 ? 4 : StrictMath.log10(values));
    }
}
