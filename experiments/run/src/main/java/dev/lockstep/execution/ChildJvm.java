package dev.lockstep.execution;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.regex.Pattern;

/** Launches a child JVM whose garbage collector and heap size are set on its command line. */
@Internal
public final class ChildJvm {

    private static final List<String> VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
    private static final Pattern CONFLICTING = Pattern.compile("(?<!\\S)(-Xm[nsx]\\S+"
            + "|-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC|-XX:\\w*(Heap|New)Size=\\S+)(?!\\S)");

    private ChildJvm() {}

    /** Returns a process builder whose environment has no JVM options that would conflict with those of the command. */
    public static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        for (String variable : VARIABLES) {
            builder.environment().computeIfPresent(variable, (name, options) -> {
                String others = withoutConflicts(options);
                return others.isEmpty() ? null : others;
            });
        }
        return builder;
    }

    static String withoutConflicts(String options) {
        return CONFLICTING.matcher(options).replaceAll("").strip();
    }
}
