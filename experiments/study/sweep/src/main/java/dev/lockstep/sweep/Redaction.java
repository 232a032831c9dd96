package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import dev.lockstep.node.RecordClass;
import dev.lockstep.preset.AssignedSettings;
import dev.lockstep.scenario.Scenario;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Keeps the values of ignored settings, which may be secrets, out of the labels of cells and out of stored commands. */
@Internal
public final class Redaction {
    private static final Pattern FIRST = Pattern.compile("(?<![^=:,\\s])(" + AssignedSettings.PATH + ")\\s*=(?!=)");

    /** Only a field of a scenario begins an assignment, because a value such as {@code jwt,key=x} looks like one too. */
    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)((?:preset|settings|rtt|"
            + RecordClass.of(Scenario.class).components().stream()
                    .map(RecordComponent::getName)
                    .collect(Collectors.joining("|"))
            + ")(?:[.\\[][^=]+)?)\\s*=(.*)");

    private static final Pattern NEW_VALUE = Pattern.compile("[\\[{\"']|--|etcd |ETCD_");

    private Redaction() {}

    /** Redacts the assignments in the arguments of a command. */
    public static List<String> ofArguments(List<String> arguments) {
        return arguments.stream().map(Redaction::ofText).toList();
    }

    /** Redacts assigned values, by path. */
    public static Map<String, String> ofParameters(Map<String, String> parameters) {
        Map<String, String> redacted = new LinkedHashMap<>(parameters);
        redacted.replaceAll(AssignedSettings::redacted);
        return redacted;
    }

    /** Redacts a text that ends in assignments, which are separated by commas and may have several values each. */
    public static String ofText(String text) {
        Matcher first = FIRST.matcher(text);
        if (!first.find()) {
            return text;
        }
        String path = first.group(1);
        List<String> items = items(text.substring(first.end()));
        List<String> redacted = new ArrayList<>();
        for (String item : items) {
            Matcher next = ASSIGNMENT.matcher(item);
            int start = !redacted.isEmpty() && next.matches() ? next.start(2) : 0;
            path = start > 0 ? next.group(1) : path;
            redacted.add(item.substring(0, start) + AssignedSettings.redacted(path.strip(), item.substring(start)));
        }
        return redacted.equals(items) ? text : text.substring(0, first.end()) + String.join(",", redacted);
    }

    /** Splits at the commas that cannot be part of an unquoted value. */
    private static List<String> items(String text) {
        List<String> items = new ArrayList<>();
        try {
            for (String item : ValueList.split(text)) {
                int last = items.size() - 1;
                boolean isNew = last < 0
                        || items.get(last).matches("(?s)[\\[{\"'].*")
                        || NEW_VALUE.matcher(item).lookingAt()
                        || ASSIGNMENT.matcher(item).matches();
                items.add(isNew ? item : items.remove(last) + "," + item);
            }
            return items;
        } catch (IllegalArgumentException unbalanced) {
            return List.of(text);
        }
    }

    /** Returns the label of each value of an axis. A YAML comment separates those that differ only in what is removed. */
    public static Map<String, String> labels(Axis axis) {
        Map<String, String> labels = new LinkedHashMap<>();
        Set<String> used = new LinkedHashSet<>();
        for (String value : axis.values()) {
            String label =
                    axis.path().equals(ArmGrid.ARM) ? ofText(value) : AssignedSettings.redacted(axis.path(), value);
            labels.put(value, used.add(label) ? label : label + " #" + (labels.size() + 1));
        }
        return labels;
    }

    static List<Axis> ofAxes(List<Axis> axes) {
        return axes.stream()
                .map(axis -> new Axis(axis.path(), List.copyOf(labels(axis).values())))
                .toList();
    }

    /** Relabels cells. Their scenarios have only the names of ignored settings. */
    static List<Cell> ofCells(List<Cell> cells, List<Axis> axes) {
        Map<String, Map<String, String>> labels = new LinkedHashMap<>();
        axes.forEach(axis -> labels.put(axis.path(), labels(axis)));
        List<Cell> relabeled = new ArrayList<>();
        for (Cell cell : cells) {
            Map<String, String> parameters = new LinkedHashMap<>(cell.parameters());
            parameters.replaceAll(
                    (path, value) -> labels.getOrDefault(path, Map.of()).getOrDefault(value, value));
            relabeled.add(new Cell(cell.index(), parameters, cell.scenario(), cell.scenarioHash()));
        }
        return relabeled;
    }

    static CellChoice ofChoice(CellChoice choice) {
        return new CellChoice(
                choice.design(),
                ofArguments(choice.parameters()),
                choice.constraints(),
                choice.experiment(),
                choice.until());
    }
}
