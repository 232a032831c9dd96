package dev.lockstep.threads.scheduler;

import com.google.common.collect.Lists;
import com.google.common.collect.MapMaker;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.node.ProcessExit;
import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a process ends because of a {@link Gap}, in which case the run has no verdict. Most gaps are harmless
 * probes, and blaming one would hide a real bug. A gap is therefore blamed only if one of these holds:
 *
 * <ul>
 *   <li>It is among the causes of the exception that ends the process. An exception that its catch block throws
 *       instead stands for it.
 *   <li>The catch block or uncaught exception handler that handles it exits: by itself, or in a method that it calls
 *       after the gap was logged as an error or in the last line.
 * </ul>
 *
 * <p>Two weaker signs count only in a node's first incarnation. A later one has got past the probes of its start-up before,
 * and more likely ends because of what a fault has left on its disk.
 *
 * <ul>
 *   <li>The process exits at the instant at which its last log line has reported the gap: as an error or, if nothing is
 *       left to run, on standard error.
 *   <li>Native code was just found missing, and the last error or the exception that ends the process says so in its own
 *       words, as a start-up check does.
 * </ul>
 */
public final class GapTracker {
    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 32;

    /** The number of other exceptions after which a thread counts as having got over a gap. */
    private static final int MAX_LATER_CATCHES = 32;

    private static final int MAX_THREADS = 16;
    private static final int MAX_SEEN = 16;
    private static final int MAX_SUSPECTS = 3;

    /** The time after which a process that lacks native code counts as having fallen back to Java. */
    private static final long MAX_COMPLAINT_DELAY_NANOS = 1_000_000_000;

    /** A shorter message does not identify its exception in a log line. */
    private static final int MIN_MESSAGE = 20;

    private static final int MESSAGE_PREFIX = 80;
    private static final String RUNTIME = "dev.lockstep.threads.";
    private static final Pattern NATIVE_WORDS = Pattern.compile("(?i:native (librar|code))|\\bJN[AI]\\b");
    private static final Pattern REMEDY = Pattern.compile("(; | \\[remedy: ).*");
    private static final Comparator<Seen> BY_PROMINENCE = Comparator.comparing(gap -> gap.prominence);

    private final Incarnation incarnation;
    private final Code code;
    private final boolean isRestart;
    private final Map<Throwable, Mark> marks = new MapMaker().weakKeys().makeMap();

    /** The exceptions that a catch block has thrown instead of a gap, without naming it as their cause. */
    private final Map<Throwable, Gap> replacements = new MapMaker().weakKeys().makeMap();

    /** The gaps that were caught, oldest first. The least prominent are dropped. */
    private final List<Seen> seen = new ArrayList<>();

    /** The catch blocks that each thread has entered since a gap, and may still be in, by thread id. */
    private final Map<Long, Catches> catches = new LinkedHashMap<>();

    /** The gap that the last log line reports. */
    private @Nullable Seen justLogged;

    /** The text of the last log line, if it is an error. */
    private String lastError = "";

    private long loggedNanos;

    /** Examines the catch block that a frame, {@code start}, has just entered. */
    public interface Code {
        /** Returns whether another frame of the same method is in the block. */
        boolean isInCatchBlock(StackFrame start, StackFrame frame);

        /** Returns whether the block itself has created an exception. */
        boolean isCreatedInCatchBlock(StackFrame start, Throwable thrown);
    }

    private record Mark(String what, String remedy) {}

    /** How a process has logged a gap, from the least to the most alarming. */
    private enum Prominence {
        NONE,
        WARNING,
        STANDARD_ERROR,
        ERROR;

        static Prominence of(LogLine line) {
            return switch (line.level()) {
                case INFO -> NONE;
                case WARN -> line.logger().equals("stderr") ? STANDARD_ERROR : WARNING;
                case ERROR -> ERROR;
            };
        }
    }

    private static final class Seen {
        final Gap gap;
        final GuestThread thread;
        final long caughtNanos;
        Prominence prominence = Prominence.NONE;

        Seen(Gap gap, GuestThread thread, long caughtNanos) {
            this.caughtNanos = caughtNanos;
            this.gap = gap;
            this.thread = thread;
        }

        boolean isIn(String text) {
            String message = gap.thrown().getMessage();
            return (message == null || message.length() < MIN_MESSAGE)
                    ? text.contains(gap.thrown().toString())
                    : text.contains(message.substring(0, Math.min(message.length(), MESSAGE_PREFIX)));
        }
    }

    /** The entry into a catch block, by the frame at the given distance from the bottom of the stack. */
    private record Catch(
            int depth, StackFrame frame, @Nullable Seen handled) {}

    private static final class Catches {
        final List<Catch> entered = new ArrayList<>();
        int sinceGap;
    }

    GapTracker(Incarnation incarnation, Code code, boolean isRestart) {
        this.isRestart = isRestart;
        this.incarnation = incarnation;
        this.code = code;
    }

    /**
     * Declares that a substitute throws an exception only because something is not simulated. The guest may handle it.
     *
     * @param what the operation, such as {@code it starts the program df}
     * @param remedy a sentence on what the user can do
     */
    public static <T extends Throwable> T mark(T thrown, String what, String remedy) {
        GapTracker gaps = Incarnation.current().gaps;
        if (gaps != null) {
            gaps.marks.put(thrown, new Mark(what, remedy));
        }
        return thrown;
    }

    /**
     * Returns a {@linkplain #mark marked} exception for a feature that a real machine may lack too. Where gaps are not
     * tracked, as in a shared initializer, ends the run instead.
     *
     * @param failure creates the exception from its message
     * @param what as for {@link Incarnation#reject}
     */
    public static <T extends Throwable> T refuse(Function<String, T> failure, String what) {
        Incarnation incarnation = Incarnation.current();
        if (incarnation.gaps == null) {
            throw incarnation.reject(what);
        }
        // a run must not depend on the wording of a remedy
        String operation = REMEDY.matcher(what).replaceFirst("");
        return mark(
                failure.apply("Not simulated: " + operation), what, operation.equals(what) ? Gap.RUNTIME_REMEDY : "");
    }

    /** {@linkplain #mark Marks} the failed lookup of a field if only the substitute for a class of the JDK lacks it. */
    public static NoSuchFieldException markIfSubstituted(NoSuchFieldException thrown, Class<?> type, String field) {
        Class<?> original = Gap.originalOf(type);
        return original.equals(type) || !Gap.declares(original, field)
                ? thrown
                : mark(thrown, "it reads the JDK's field " + original.getName() + "." + field, Gap.RUNTIME_REMEDY);
    }

    /** Ends the run if a gap has caused an exception that nothing else will handle. Does nothing in a real process. */
    public static void rejectIfCauseOf(Throwable failure) {
        GapTracker gaps = GuestRuntime.isGuestThread() ? Incarnation.current().gaps : null;
        UnsupportedGuestException rejection = gaps == null ? null : gaps.rejectionOf(failure);
        if (rejection != null) {
            throw Incarnation.current().fail(rejection);
        }
    }

    /**
     * Ends the run if the calling thread exits because of a gap. Otherwise returns the exit, with a gap that may have
     * contributed to it as a suppressed exception.
     */
    public static ProcessExit examine(ProcessExit exit, int status) {
        GapTracker gaps = Incarnation.current().gaps;
        if (gaps != null && !gaps.seen.isEmpty()) {
            gaps.examineExit(exit, status);
        }
        return exit;
    }

    /** Returns the rejection of the guest if a gap is among the causes of a failure, or null. */
    @Nullable
    UnsupportedGuestException rejectionOf(Throwable failure) {
        Seen cause = among(failure);
        if (cause == null && !(failure instanceof ProcessExit) && mentionsNativeCode(failure.getMessage())) {
            cause = missingNativeCode();
        }
        return cause == null ? null : rejection(cause);
    }

    /** Describes the gaps that the process has survived, each with its call site and remedy, the most prominent first. */
    List<String> suspects() {
        return byProminence()
                .map(suspect -> suspect.gap.describe())
                .distinct()
                .limit(MAX_SUSPECTS)
                .toList();
    }

    void caught(Throwable thrown) {
        Seen gap = among(thrown);
        if (gap == null && catches.isEmpty()) {
            return;
        }
        long thread = incarnation.scheduler.running().id;
        Catches ofThread = gap == null ? catches.get(thread) : catches.computeIfAbsent(thread, id -> new Catches());
        if (ofThread == null) {
            return;
        }
        ofThread.sinceGap = gap == null ? ofThread.sinceGap + 1 : 0;
        List<StackFrame> stack = stack();
        int depth = stack.size() - 1;
        while (isHook(stack.get(depth))) {
            depth--;
        }
        Catch next = new Catch(depth, stack.get(depth), gap);
        ofThread.entered.removeIf(earlier -> isLeft(earlier, next));
        ofThread.entered.add(next);
        if (ofThread.sinceGap > MAX_LATER_CATCHES
                || ofThread.entered.stream().allMatch(entry -> entry.handled == null)) {
            catches.remove(thread);
        } else if (catches.size() > MAX_THREADS) {
            catches.remove(catches.keySet().iterator().next());
        }
    }

    void logged(LogLine line) {
        String text = line.text();
        // the further lines of a printed stack trace
        boolean isFrame = text.isEmpty() || text.startsWith("\t");
        if (seen.isEmpty() || isFrame) {
            return;
        }
        Seen named = Lists.reverse(seen).stream()
                .filter(gap -> gap.isIn(text))
                .findFirst()
                .orElse(null);
        if (named != null || !text.startsWith("Caused by: ")) {
            justLogged = named != null ? named : justCaughtIn(text);
        }
        loggedNanos = incarnation.scheduler.nowNanos();
        lastError = line.level() == LogLine.Level.ERROR ? text : "";
        if (justLogged != null && Prominence.of(line).compareTo(justLogged.prominence) > 0) {
            justLogged.prominence = Prominence.of(line);
        }
    }

    /** Returns the gap behind the exception that the running thread has just caught, if the text has that exception. */
    private @Nullable Seen justCaughtIn(String text) {
        Throwable last = incarnation.justCaught();
        Seen cause = last == null ? null : among(last);
        return cause != null && text.contains(String.valueOf(last)) ? cause : null;
    }

    @SuppressWarnings("ReferenceEquality")
    private void examineExit(ProcessExit exit, int status) {
        List<StackFrame> stack = stack();
        Catch current = innermostCatch(stack);
        Seen handled = current == null ? null : current.handled;
        if (current != null && handled != null) {
            boolean isDirect = isRuntime(current.frame)
                    || stack.stream().skip(current.depth + 1L).allMatch(GapTracker::isRuntime);
            boolean isJustLogged = handled == justLogged && loggedNanos == incarnation.scheduler.nowNanos();
            if (isDirect || isJustLogged || handled.prominence == Prominence.ERROR) {
                throw incarnation.fail(rejection(handled));
            }
        }
        Seen complaint = loggedNanos == incarnation.scheduler.nowNanos() ? justComplainedOf(current, status) : null;
        if (complaint != null) {
            throw incarnation.fail(rejection(complaint));
        }
        Stream.concat(Stream.ofNullable(handled), byProminence().filter(gap -> gap.prominence != Prominence.NONE))
                .findFirst()
                .ifPresent(suspect -> exit.addSuppressed(new UnsupportedGuestException(suspect.gap.describe())));
    }

    /** Returns the gap that the last log line before an exit blames, or null. */
    private @Nullable Seen justComplainedOf(@Nullable Catch current, int status) {
        Seen last = justLogged;
        if (current == null
                && last != null
                && !isRestart
                && last.prominence.compareTo(status == 0 ? Prominence.STANDARD_ERROR : Prominence.ERROR) >= 0
                && !hasCaughtAnother()) {
            return last;
        }
        Throwable caught = incarnation.justCaught();
        return mentionsNativeCode(lastError) && (caught == null || mentionsNativeCode(caught.getMessage()))
                ? missingNativeCode()
                : null;
    }

    /** Returns the native code whose absence a complaint can be about, or null. */
    private @Nullable Seen missingNativeCode() {
        return byProminence()
                .filter(candidate -> !isRestart
                        && candidate.gap.thrown() instanceof UnsatisfiedLinkError
                        && incarnation.scheduler.nowNanos() - candidate.caughtNanos <= MAX_COMPLAINT_DELAY_NANOS)
                .findFirst()
                .orElse(null);
    }

    /** Returns the gaps that were logged most alarmingly first, and the latest first among equals. */
    private Stream<Seen> byProminence() {
        return Lists.reverse(seen).stream().sorted(BY_PROMINENCE.reversed());
    }

    private static boolean mentionsNativeCode(@Nullable String text) {
        return text != null && NATIVE_WORDS.matcher(text).find();
    }

    private boolean hasCaughtAnother() {
        Throwable last = incarnation.justCaught();
        return last != null && among(last) == null;
    }

    private @Nullable Catch innermostCatch(List<StackFrame> stack) {
        Catches ofThread = catches.get(incarnation.scheduler.running().id);
        for (Catch entry : ofThread == null ? List.<Catch>of() : Lists.reverse(ofThread.entered)) {
            StackFrame now = entry.depth < stack.size() ? stack.get(entry.depth) : null;
            // the runtime catches only what has ended a thread
            if (now != null
                    && isSameMethod(entry.frame, now)
                    && (isRuntime(now) || code.isInCatchBlock(entry.frame, now))) {
                return entry;
            }
        }
        return null;
    }

    private static boolean isLeft(Catch earlier, Catch next) {
        return earlier.depth > next.depth
                || (earlier.depth == next.depth
                        && (!isSameMethod(earlier.frame, next.frame)
                                || earlier.frame.getByteCodeIndex() == next.frame.getByteCodeIndex()));
    }

    /** Returns the innermost gap among an exception and its causes, or null. */
    @SuppressWarnings("ReferenceEquality")
    private @Nullable Seen among(Throwable failure) {
        Gap gap = null;
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
            Mark mark = marks.isEmpty() ? null : marks.get(cause);
            Gap own = mark == null ? Gap.of(cause, incarnation.loader()) : new Gap(cause, mark.what, mark.remedy);
            gap = own != null ? own : gap != null ? gap : replacedBy(cause);
        }
        if (gap == null) {
            return null;
        }
        for (Seen known : seen) {
            if (known.gap.thrown() == gap.thrown()) {
                return known;
            }
        }
        if (seen.size() == MAX_SEEN) {
            seen.remove(Collections.min(seen, BY_PROMINENCE));
        }
        Seen first = new Seen(gap, incarnation.scheduler.running(), incarnation.scheduler.nowNanos());
        seen.add(first);
        return first;
    }

    private @Nullable Gap replacedBy(Throwable thrown) {
        Gap known = replacements.isEmpty() ? null : replacements.get(thrown);
        Catches ofThread = known != null || catches.isEmpty() || thrown.getCause() != null
                ? null
                : catches.get(incarnation.scheduler.running().id);
        for (Catch entry : ofThread == null ? List.<Catch>of() : ofThread.entered) {
            if (entry.handled != null && code.isCreatedInCatchBlock(entry.frame, thrown)) {
                replacements.put(thrown, entry.handled.gap);
                return entry.handled.gap;
            }
        }
        return known;
    }

    private UnsupportedGuestException rejection(Seen cause) {
        Gap gap = cause.gap;
        StackTraceElement[] stack = CallSites.fromGuestCall(gap.thrown().getStackTrace());
        return incarnation.unsupported(gap.what(), cause.thread, stack, gap.remedy());
    }

    /** Returns the frames of the calling thread, outermost first. */
    private static List<StackFrame> stack() {
        return Lists.reverse(StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.toList()));
    }

    private static boolean isHook(StackFrame frame) {
        return isRuntime(frame)
                && (frame.getDeclaringClass() == GapTracker.class
                        || frame.getMethodName().startsWith("caught"));
    }

    private static boolean isRuntime(StackFrame frame) {
        return frame.getClassName().startsWith(RUNTIME);
    }

    private static boolean isSameMethod(StackFrame left, StackFrame right) {
        return left.getDeclaringClass().equals(right.getDeclaringClass())
                && left.getMethodName().equals(right.getMethodName())
                && left.getDescriptor().equals(right.getDescriptor());
    }
}
