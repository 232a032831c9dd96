package dev.lockstep.threads;

import dev.lockstep.node.Internal;
import dev.lockstep.threads.loader.LoadSettings;
import dev.lockstep.threads.scheduler.PackageAccess;
import dev.lockstep.threads.scheduler.ProcessLaunch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The options of a guest's JVM. Each is honoured, known to have no effect on a simulated run, or refused. */
@Internal
public final class JvmOptions {
    static final JvmOptions NONE = new JvmOptions(List.of());

    private static final List<String> OPTION_VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
    private static final long MIN_HEAP_BYTES = 2 << 20;

    private final List<String> arguments;
    private final List<String> ineffective = new ArrayList<>();
    private final List<String> missingPackages = new ArrayList<>();
    private final List<PackageAccess> access = new ArrayList<>();
    private final List<LoadSettings.Assertions> assertions = new ArrayList<>();
    private final Map<String, String> properties = new TreeMap<>();

    // 0 if not given
    private long initialHeapBytes;
    private long maxHeapBytes;
    private int processors;

    private JvmOptions(List<String> arguments) {
        this.arguments = List.copyOf(arguments);
        arguments.forEach(this::read);
        if (maxHeapBytes > 0 && initialHeapBytes > maxHeapBytes) {
            throw new IllegalArgumentException("jvmOptions must not have an -Xms that is larger than its -Xmx");
        }
    }

    /**
     * Reads options as a start script or an options file has them: an entry may hold several, and comments.
     *
     * @throws IllegalArgumentException if an option cannot be honoured; the message names it
     */
    public static JvmOptions parse(List<String> entries) {
        return entries.isEmpty() ? NONE : new JvmOptions(JvmOptionSyntax.split(entries));
    }

    /** Returns the lines of such entries without their comments, in which placeholders must not be expanded. */
    public static List<String> linesOf(List<String> entries) {
        return JvmOptionSyntax.linesOf(entries);
    }

    /**
     * Checks an environment variable.
     *
     * @throws IllegalArgumentException if no process can have it, or if it would pass options to the JVM
     */
    public static void requireVariable(String name, String value) {
        if (name.isEmpty() || name.contains("=") || (name + value).contains("\0")) {
            throw new IllegalArgumentException(
                    "environment has the variable '" + name + "', which must have a name without '=', and no NUL");
        } else if (OPTION_VARIABLES.contains(name)) {
            throw new IllegalArgumentException(
                    "environment." + name + " must not be set: put its options into jvmOptions");
        }
    }

    /** Returns the options for a real JVM, without those that would write logs or dumps outside its directory. */
    public List<String> forRealProcess() {
        return arguments.stream()
                .filter(option -> !JvmOptionSyntax.isDiagnostic(option))
                .toList();
    }

    /** Returns a note on each kind of option that is accepted without effect. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (!ineffective.isEmpty()) {
            notes.add("no effect on a simulated run: " + String.join(" ", ineffective));
        }
        if (!missingPackages.isEmpty()) {
            notes.add(
                    "no effect, because this JDK has no such module or package: " + String.join(" ", missingPackages));
        }
        return notes;
    }

    /** Returns the settings of the guest's classes. */
    public LoadSettings loadSettings() {
        return new LoadSettings(access, assertions);
    }

    Map<String, String> properties() {
        return Collections.unmodifiableMap(properties);
    }

    ProcessLaunch launch(Map<String, String> environment) {
        ProcessLaunch usual = ProcessLaunch.DEFAULT;
        long maxBytes = maxHeapBytes > 0 ? maxHeapBytes : Math.max(initialHeapBytes, usual.maxHeapBytes());
        return new ProcessLaunch(
                arguments,
                environment,
                initialHeapBytes > 0 ? initialHeapBytes : maxBytes,
                maxBytes,
                processors > 0 ? processors : usual.processors());
    }

    private void read(String option) {
        String value = option.substring(option.indexOf('=') + 1);
        if (option.startsWith("-D")) {
            readProperty(option);
        } else if (option.matches("--add-(opens|exports)(=.*)?")) {
            readAccess(option);
        } else if (option.startsWith("--add-modules=")) {
            readModules(option, value);
        } else if (option.matches("-(ea|da|enableassertions|disableassertions)(:.*)?")) {
            int colon = option.indexOf(':');
            assertions.add(
                    new LoadSettings.Assertions(colon < 0 ? "" : option.substring(colon + 1), option.startsWith("-e")));
        } else if (option.startsWith("-Xmx") || option.startsWith("-XX:MaxHeapSize=")) {
            maxHeapBytes = bytesOf(option, MIN_HEAP_BYTES);
        } else if (option.startsWith("-Xms") || option.startsWith("-XX:InitialHeapSize=")) {
            initialHeapBytes = bytesOf(option, 0);
        } else if (option.startsWith("-XX:ActiveProcessorCount=")) {
            if (!value.matches("-1|\\d{1,4}")) {
                throw refused(option, "must give a number of processors below 10000");
            }
            processors = Integer.parseInt(value);
        } else if (JvmOptionSyntax.isTuning(option) || JvmOptionSyntax.isDiagnostic(option)) {
            ineffective.add(option);
        } else {
            throw refused(option, "cannot be honoured: " + JvmOptionSyntax.remedyFor(option));
        }
    }

    private void readProperty(String option) {
        String[] parts = option.substring("-D".length()).split("=", 2);
        if (parts[0].isEmpty()) {
            throw refused(option, "must have the form -Dname=value");
        }
        properties.put(parts[0], parts.length == 1 ? "" : parts[1]);
    }

    /** Like a real JVM, refuses only a malformed option, and warns of an unknown module or package. */
    private void readAccess(String option) {
        Matcher parts = Pattern.compile("--add-(\\w+)=([^/=\\s]+)/([^/=\\s]+)=([^=\\s]+)")
                .matcher(option);
        if (!parts.matches()) {
            throw refused(option, "must name MODULE/PACKAGE=ALL-UNNAMED");
        }
        PackageAccess granted =
                new PackageAccess(parts.group(2), parts.group(3), parts.group(1).equals("opens"));
        if (!granted.exists()) {
            missingPackages.add(option);
        } else if (Arrays.asList(parts.group(4).split(",", -1)).contains("ALL-UNNAMED")) {
            access.add(granted);
        } else {
            ineffective.add(option);
        }
    }

    /** Accepts the modules that code on the class path sees anyway. */
    private void readModules(String option, String modules) {
        for (String module : modules.split(",", -1)) {
            if (!module.matches("java\\.se|ALL-DEFAULT")
                    && ModuleLayer.boot().findModule(module).isEmpty()) {
                throw refused(option, "cannot be honoured: " + module + " is not among the JDK's default modules");
            }
        }
        ineffective.add(option);
    }

    private static long bytesOf(String option, long minBytes) {
        Matcher size =
                Pattern.compile("(?:-Xm[sx]|-XX:\\w+=)(\\d{1,18})([kKmMgGtT]?)").matcher(option);
        if (size.matches()) {
            long count = Long.parseLong(size.group(1));
            String unit = size.group(2).toLowerCase(Locale.ROOT);
            int shift = unit.isEmpty() ? 0 : 10 * (1 + "kmgt".indexOf(unit));
            if (shift < Long.numberOfLeadingZeros(count) && count << shift >= minBytes) {
                return count << shift;
            }
        }
        throw refused(option, "must give a heap size such as 512m or 4g");
    }

    private static IllegalArgumentException refused(String option, String reason) {
        return new IllegalArgumentException("jvmOptions has " + option + ", which " + reason);
    }
}
