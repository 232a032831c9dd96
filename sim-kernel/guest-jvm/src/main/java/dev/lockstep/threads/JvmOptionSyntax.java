package dev.lockstep.threads;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Splits pasted text into JVM options, and recognizes those that a simulated run does not need. */
final class JvmOptionSyntax {
    private static final String QUOTES = "(?<![^\\s=])(\"[^\"]*\"|'[^']*')";
    private static final Pattern QUOTES_OR_COMMENT = Pattern.compile(QUOTES + "|(?<!\\S)#.*");

    /** Text in quotes, or else the space before an option. A value may contain spaces without being quoted. */
    private static final Pattern QUOTES_OR_BOUNDARY = Pattern.compile(QUOTES + "|\\s+(?=[\"']?-[A-Za-z-])");

    private static final Pattern QUOTED = Pattern.compile("^([^=\"']*=)?([\"'])(.*)\\2$");
    private static final Pattern WITH_VALUE =
            Pattern.compile("--(add-(opens|exports|modules|reads)|enable-native-access|patch-module)");

    /** Options of the collector, the compilers and the memory layout, and permissions that nothing checks. */
    private static final Pattern TUNING = Pattern.compile(
            "-(server|client|dsa|disablesystemassertions)"
                    + "|-X((ss|mn)\\d+[kKmMgG]?|share:\\w+|int|mixed|comp|batch|noclassgc)"
                    + "|--(illegal-access|enable-native-access)=.+|--sun-misc-unsafe-memory-access=(allow|warn)"
                    + flags(
                            "Use(Serial|Parallel|ParallelOld|ParNew|ConcMarkSweep|G1|Z|Shenandoah)GC",
                            "(G1|CMS|UseCMS|Shenandoah|Z|GC|ParGC|Tiered|Tier\\d|CICompiler|StringDeduplication)[A-Z]\\w*",
                            "(Parallel|Conc)GCThreads|ParallelRefProcEnabled|MaxGC(Minor)?PauseMillis|UseGCOverheadLimit",
                            "DisableExplicitGC|ExplicitGCInvokesConcurrent\\w*|ScavengeBeforeFullGC|UseDynamicNumberOfGCThreads",
                            "InitiatingHeapOccupancyPercent|(Min|Max)HeapFreeRatio|SoftMaxHeapSize|SoftRefLRUPolicyMSPerMB",
                            "(Max)?NewSize|NewRatio|(Target)?SurvivorRatio|(Max|Initial)TenuringThreshold|UseAdaptiveSizePolicy",
                            "(Max)?(Metaspace|Perm)Size|(Min|Max)MetaspaceFreeRatio|CompressedClassSpaceSize|ThreadStackSize",
                            "(Max|Min|Initial)RAM(Percentage|Fraction)?|MaxDirectMemorySize|UseContainerSupport",
                            "(Use|Resize)TLAB|TLABSize|AlwaysPreTouch|UseNUMA|Use(Large|TransparentHuge)Pages|LargePageSizeInBytes",
                            "UseCompressed(Oops|ClassPointers)|UseCompactObjectHeaders|UseStringDeduplication|StringTableSize",
                            "UseBiasedLocking|BiasedLockingStartupDelay|UseCondCardMark|RestrictContended|AutoBoxCacheMax",
                            "UseThreadPriorities|ThreadPriorityPolicy|GuaranteedSafepointInterval|UseCountedLoopSafepoints",
                            "(Reserved|Initial)CodeCacheSize|UseCodeCacheFlushing|Max(InlineLevel|InlineSize)|FreqInlineSize",
                            "Compile(Command|Threshold)|DoEscapeAnalysis|OptimizeStringConcat|TrustFinalNonStaticFields",
                            "OmitStackTraceInFastThrow|PerfDisableSharedMem|UsePerfData|DisableAttachMechanism|DebugNonSafepoints",
                            "Unlock(Diagnostic|Experimental)VMOptions|IgnoreUnrecognizedVMOptions|ExitOnOutOfMemoryError",
                            "EnableDynamicAgentLoading|PreserveFramePointer|NativeMemoryTracking|AlwaysActAsServerClassMachine"));

    /** Options that write logs or dumps, read files of the machine, or run commands. */
    private static final Pattern DIAGNOSTIC = Pattern.compile("-(verbose(:\\w+)?|showversion|Xlog(:.*)?|Xloggc:.+)"
            + flags(
                    "(Print|HeapDump)[A-Z]\\w*|UseGCLogFileRotation|NumberOfGCLogFiles|GCLogFileSize|LogVMOutput|LogFile",
                    "ErrorFile|On(OutOfMemory)?Error|CrashOnOutOfMemoryError|CompileCommandFile|SharedArchiveFile"));

    private JvmOptionSyntax() {}

    /** Returns the single options, each as one argument and without the quotes of a shell. */
    static List<String> split(List<String> entries) {
        List<String> options = new ArrayList<>();
        linesOf(entries).stream()
                .map(line -> QUOTES_OR_BOUNDARY.matcher(line).replaceAll(match -> match.group(1) == null ? "\n" : "$1"))
                .flatMap(String::lines)
                .map(option -> QUOTED.matcher(option).replaceFirst("$1$3"))
                .forEach(option -> add(options, option));
        return options;
    }

    /** Returns the lines that have options, without comments and the continuations of a shell. */
    static List<String> linesOf(List<String> entries) {
        return entries.stream()
                .flatMap(String::lines)
                .map(line -> QUOTES_OR_COMMENT.matcher(line).replaceAll(match -> match.group(1) == null ? "" : "$1"))
                .map(line -> line.strip().replaceFirst("(^|\\s+)\\\\$", ""))
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private static void add(List<String> options, String option) {
        int last = options.size() - 1;
        if (last >= 0 && WITH_VALUE.matcher(options.get(last)).matches() && !option.startsWith("-")) {
            options.set(last, options.get(last) + "=" + option);
        } else {
            options.add(option.replaceFirst("^(--[a-z-]+)\\s+", "$1="));
        }
    }

    static boolean isTuning(String option) {
        return TUNING.matcher(option).matches();
    }

    static boolean isDiagnostic(String option) {
        return DIAGNOSTIC.matcher(option).matches();
    }

    /** Returns what to do about an option that cannot be honoured. */
    static String remedyFor(String option) {
        if (option.matches("-(javaagent|agentlib|agentpath|Xrun).*")) {
            return "agents are not simulated; remove it";
        } else if (option.matches("(-(cp|classpath|jar|p|m)|--(class-path|module-path|module))([ =].*)?")) {
            return "a guest runs from its class path; list its jars in the option jars";
        } else if (option.matches("(--(patch-module|upgrade-module-path|limit-modules)|-Xbootclasspath).*")) {
            return "a guest cannot change the classes of the JDK; remove it";
        } else if (option.matches("\\d+(-\\d*)?:-.*")) {
            return "the JVM does not understand a range of JDK versions; remove the range, or the line";
        } else if (!option.startsWith("-") && option.contains("$")) {
            return "no shell reads it; list the options themselves";
        } else if (option.startsWith("@")) {
            return "a run must not depend on a file of this machine; list the options of that file instead";
        }
        return "it is unknown, or its effect is not simulated; remove it";
    }

    private static String flags(String... names) {
        String any = "(" + String.join("|", names) + ")";
        return "|-XX:([+-]" + any + "|" + any + "=.+)";
    }
}
