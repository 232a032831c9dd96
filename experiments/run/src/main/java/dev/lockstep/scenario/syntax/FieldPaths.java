package dev.lockstep.scenario.syntax;

import java.util.List;
import tools.jackson.core.JsonPointer;

/** The dotted paths of a scenario's fields, such as {@code options.replication.batchDelay}. */
public final class FieldPaths {
    public static final String PROTOCOL = "protocol";
    public static final String OPTIONS = "options";
    public static final String NETWORK = "network";
    public static final String COSTS = "costs";
    public static final String DISK = "disk";
    public static final String FAULTS = "faults";
    public static final String OVERRIDES = "overrides";
    public static final String ADMINISTRATION = "administration";
    public static final String RANDOM_ADMINISTRATION = "randomAdministration";

    private FieldPaths() {}

    /** Returns whether a path is that of a field, or of a part of it. */
    public static boolean isWithin(String path, String field) {
        return path.equals(field) || path.startsWith(field + ".");
    }

    /** Returns whether a path lies within one of the others, or contains it. */
    public static boolean overlaps(String path, List<String> others) {
        return others.stream().anyMatch(other -> isWithin(path, other) || isWithin(other, path));
    }

    /** Returns the paths that are neither that of a field nor of a part of it. */
    public static List<String> outside(String field, List<String> paths) {
        return paths.stream().filter(path -> !isWithin(path, field)).toList();
    }

    public static JsonPointer pointer(String path) {
        return JsonPointer.compile("/" + path.replace('.', '/'));
    }
}
