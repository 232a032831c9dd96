package dev.lockstep.story;

import com.google.common.collect.Lists;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.protocol.OperationText;
import dev.lockstep.scenario.Violation;
import dev.lockstep.state.ContentText;
import dev.lockstep.story.ByteTrace.Read;
import dev.lockstep.story.ByteTrace.Receipt;
import dev.lockstep.story.ServerFiles.Cause;
import dev.lockstep.story.ServerFiles.Change;
import dev.lockstep.story.ServerFiles.Copy;
import dev.lockstep.story.WrittenValues.Written;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes what happened to the suspect values of a violation, or to the files of the server that failed, and picks the decisive step. */
final class DataSteps {

    private static final int MAX_FRAMES = 6;
    private static final int MAX_FILES = 5;
    private static final int MAX_RESULT_LENGTH = 80;

    private final Recording recording;
    private final ByteTrace trace;
    private final SuspectValues suspects;
    private final long endNanos;
    private final List<Step> steps = new ArrayList<>();
    private final List<Step> byRank;

    /** The importance of a step, highest first. Those up to {@link #READ} can be decisive. */
    private enum Rank {
        /** A power failure changed the files of the server that failed. */
        POWER_FAILURE,
        /** A truncation, overwrite or crash removed a server's last copy. */
        LAST_COPY,
        /** The server that failed, or that answered a read, went on without the value. */
        SKIPPED,
        /** The same removed a copy, but another one remains. */
        ONE_COPY,
        /** The last change that the failed server made before it was restarted. */
        LAST_CHANGE,
        /** A process that had received the value ended before a file held it. */
        NEVER_STORED,
        READ,
        OPERATION,
        FILE,
        COPY,
        RECEIPT,
        /** A further copy on a server that has the value, or a loss that it has made up for. */
        ROUTINE,
        /** A step of a value other than the most suspect one. */
        OTHER_VALUE
    }

    private record Step(Rank rank, Sentence sentence) {}

    DataSteps(Recording recording, Violation violation, ByteTrace trace) {
        this.recording = recording;
        this.trace = trace;
        int failed = violation.facts().nodes().size() == 1
                ? violation.facts().nodes().get(0)
                : violation.node();
        suspects = SuspectValues.of(recording, trace, failed);
        endNanos = suspects.reads().stream()
                .mapToLong(Read::timeNanos)
                .reduce(recording.violatedNanos(violation), Math::max);
        values().forEach(this::addValue);
        suspects.reads().forEach(this::addRead);
        List<SkippedValue> skipped = Stream.concat(
                        Stream.of(failed), suspects.reads().stream().map(Read::server))
                .filter(recording.cluster()::isReplica)
                .distinct()
                .flatMap(node -> SkippedValue.of(node, trace).stream())
                .filter(gap -> gap.value().equals(values().isEmpty() ? null : values().get(0)))
                .toList();
        skipped.forEach(this::addSkip);
        if (suspects.reads().isEmpty()
                && recording.cluster().isReplica(failed)
                && (skipped.isEmpty() || hasFailedAtStart(trace.disk(failed)))) {
            addFiles(failed);
        }
        steps.removeIf(step -> step.sentence.timeNanos() > endNanos);
        byRank = steps.stream()
                .sorted(Comparator.comparing(Step::rank).thenComparingLong(step -> step.sentence.event()))
                .toList();
    }

    List<Written> values() {
        return suspects.values();
    }

    /** Returns the steps, most important first. */
    List<Sentence> byRank() {
        return Lists.transform(byRank, Step::sentence);
    }

    /** Returns how many of the steps are more than routine. */
    int essentialSteps() {
        return (int) steps.stream()
                .filter(step -> step.rank.compareTo(Rank.ROUTINE) < 0)
                .count();
    }

    /** Returns the steps so that those of one event are in causal order. */
    List<Sentence> inOrder() {
        return Lists.transform(steps, Step::sentence);
    }

    @Nullable
    Sentence decisive() {
        return byRank.isEmpty() || byRank.get(0).rank.compareTo(Rank.READ) > 0 ? null : byRank.get(0).sentence;
    }

    /** Returns the time at which the failure showed. A read may expose it long after it has occurred. */
    long endNanos() {
        return endNanos;
    }

    /** Returns the time from which log lines may concern the data. */
    long startNanos() {
        return suspects.reads().isEmpty()
                ? 0
                : values().stream()
                        .mapToLong(written -> written.invocation.timeNanos())
                        .min()
                        .orElse(0);
    }

    String headline() {
        Sentence decisive = decisive();
        if (decisive == null) {
            String site = recording.scope().facts().site();
            return (site.isEmpty()
                            ? ""
                            : "At " + seconds(endNanos) + ", the run fails: "
                                    + ContentText.truncated(site, 2 * MAX_RESULT_LENGTH) + ". ")
                    + "No step of the data was found that explains this failure.";
        }
        String step = "At " + decisive.seconds() + ", "
                + decisive.text().lines().findFirst().orElseThrow() + ".";
        Rank rank = byRank.get(0).rank;
        if (values().isEmpty() || rank == Rank.POWER_FAILURE || rank == Rank.LAST_CHANGE) {
            return step;
        }
        ObservedEvent acknowledgement = values().get(0).acknowledgement;
        return "The write of " + values().get(0).name()
                + (acknowledgement == null
                        ? " was never acknowledged. "
                        : " was acknowledged at " + seconds(acknowledgement.timeNanos()) + ". ")
                + step;
    }

    /** Says where the bytes could not be followed. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        for (Written written : values()) {
            if (written.receipts.isEmpty() || written.copies.isEmpty()) {
                String places =
                        !written.copies.isEmpty() ? "segment" : written.receipts.isEmpty() ? "segment or file" : "file";
                notes.add("The bytes of " + written.name() + " appear in no " + places
                        + ". If they are encrypted (TLS), compressed or encoded there, they cannot be followed.");
            }
            if (written.isRepeated) {
                notes.add("Several operations write " + written.name() + ", so a copy may belong to another of them.");
            }
        }
        if (values().stream().anyMatch(Written::isShort)) {
            notes.add("A value of fewer than " + WrittenValues.MIN_BYTES
                    + " bytes is found only after its 32-bit length, and may match by chance.");
        }
        if (suspects.reads().isEmpty() && !values().isEmpty()) {
            notes.add("The violation names no value. The copies of "
                    + values().stream().map(Written::name).collect(Collectors.joining(" and "))
                    + " differ between the servers at the end.");
        }
        trace.servers().stream()
                .filter(node -> trace.disk(node).isUnknown())
                .forEach(node -> notes.add(name(node)
                        + " has not restarted since it lost power, so its files are shown as they were before."));
        return notes;
    }

    private void addValue(Written written) {
        int first = steps.size();
        ObservedEvent invocation = written.invocation;
        ObservedEvent acknowledgement = written.acknowledgement;
        String outcome = acknowledgement == null
                ? ", which is never acknowledged"
                : ", acknowledged at " + seconds(acknowledgement.timeNanos());
        for (Receipt receipt : written.receipts) {
            Dispatch event = receipt.event();
            add(Rank.RECEIPT, event, event.node(), "receives " + written.name() + " from " + name(event.from()));
            addIfNeverStored(written, event);
        }
        written.copies.forEach(copy -> addCopy(written, copy));
        if (!written.equals(values().get(0))) {
            steps.subList(first, steps.size()).replaceAll(step -> new Step(Rank.OTHER_VALUE, step.sentence));
        }
        add(Rank.OPERATION, invocation, "invokes " + OperationText.of(written.operation) + outcome);
    }

    private void addIfNeverStored(Written written, Dispatch receipt) {
        trace.lifecycle().stream()
                .filter(crash -> crash.payload() instanceof NodeLifecycle.Crashed
                        && crash.node() == receipt.node()
                        && crash.event() >= receipt.event())
                .findFirst()
                .filter(crash -> written.copies.stream()
                        .noneMatch(copy -> copy.node == crash.node() && copy.written.event.event() <= crash.event()))
                .ifPresent(crash -> add(
                        copiesOn(crash.node(), written).anyMatch(this::isInTime) ? Rank.ROUTINE : Rank.NEVER_STORED,
                        crash,
                        "goes down; it has received " + written.name() + ", but none of its files is seen to hold it"));
    }

    private void addCopy(Written written, Copy copy) {
        Change removed = copy.removed;
        boolean hasLostCopy = copiesOn(copy.node, written).anyMatch(other -> isLost(written, other));
        boolean isFirst = copiesOn(copy.node, written).findFirst().orElseThrow().equals(copy);
        String storing = copy.written.cause == Cause.CRASH
                ? copy.written.clause + ", after which " + copy.path + " holds " + written.name()
                : "stores " + written.name() + " in " + copy.path + syncOf(copy.written)
                        + (hasLostCopy || isFirst ? stack(copy.written) : "");
        add(hasLostCopy ? Rank.FILE : isFirst ? Rank.COPY : Rank.ROUTINE, copy.written.event, copy.node, storing);
        if (removed != null) {
            List<String> others = holders(written, copy.node, removed.event.event());
            Rank rank = !isLost(written, copy)
                    ? Rank.ROUTINE
                    : removed.cause == Cause.DELETION ? Rank.FILE : others.isEmpty() ? Rank.LAST_COPY : Rank.ONE_COPY;
            String source = removed.cause != Cause.CRASH
                    ? ""
                    : " from " + copy.file.pathAfter(removed.event.event()) + syncOf(copy.written);
            String rest = others.isEmpty()
                    ? "; none of its other files holds the value"
                    : "; " + others.get(0)
                            + (others.get(0).equals(copy.file.pathAfter(removed.event.event()))
                                    ? " holds another copy afterwards"
                                    : " still holds it");
            add(
                    rank,
                    removed.event,
                    copy.node,
                    removed.clause + ", which removes " + written.name() + source + rest + stack(removed));
        }
    }

    /** Returns whether a copy was removed, unless a newer file has replaced it or the server has stored the value again. */
    private boolean isLost(Written written, Copy copy) {
        Change removed = copy.removed;
        if (removed == null) {
            return false;
        }
        boolean isLast = holders(written, copy.node, removed.event.event()).isEmpty();
        return (isLast || removed.cause != Cause.DELETION)
                && written.copies.subList(written.copies.indexOf(copy) + 1, written.copies.size()).stream()
                        .noneMatch(later -> later.node == copy.node
                                && later.written.event.event() >= removed.event.event()
                                && (isLast || later.path.equals(copy.file.pathAfter(removed.event.event())))
                                && isInTime(later));
    }

    /** Returns whether a copy was stored before the failure showed. */
    private boolean isInTime(Copy copy) {
        return copy.written.event.timeNanos()
                < suspects.reads().stream().mapToLong(Read::timeNanos).min().orElse(endNanos);
    }

    private void addSkip(SkippedValue skipped) {
        Written value = skipped.value();
        Copy next = skipped.next();
        Dispatch event = next.written.event;
        String sender = skipped.later().get(0).receipts.stream()
                .map(Receipt::event)
                .filter(receipt -> receipt.node() == next.node && receipt.event() <= event.event())
                .reduce((earlier, later) -> later)
                .map(receipt -> " from " + name(receipt.from()))
                .orElse("");
        boolean isUnsent = !value.receipts.isEmpty()
                && value.receipts.stream().noneMatch(receipt -> receipt.event().node() == next.node);
        List<String> keepers = trace.servers().stream()
                .filter(node -> !holders(value, node, event.event()).isEmpty())
                .map(this::name)
                .toList();
        String leader = leaderChanges()
                .min(Comparator.comparingLong(change -> Math.abs(change.timeNanos() - event.timeNanos())))
                .map(change ->
                        "; " + name(change.node()) + " becomes " + change.role() + " at " + seconds(change.timeNanos()))
                .orElse("");
        add(
                Rank.SKIPPED,
                event,
                next.node,
                "skips " + value.name() + ", which is in the files of "
                        + (keepers.isEmpty() ? "no server" : String.join(" and ", keepers))
                        + ": it never " + (isUnsent ? "receives" : "stores") + " that value, but stores the later "
                        + skipped.later().get(0).name() + sender
                        + (skipped.later().size() > 1
                                ? ", and " + (skipped.later().size() - 1) + " more"
                                : "")
                        + leader + stack(next.written));
    }

    private Stream<EventRecorder.RoleChange> leaderChanges() {
        return recording.recorder().roleChanges().stream()
                .filter(change -> change.node() >= 0 && recording.isInFailedGroup(change.node()));
    }

    private static Stream<Copy> copiesOn(int node, Written written) {
        return written.copies.stream().filter(copy -> copy.node == node);
    }

    private void addRead(Read read) {
        String text = "answers a read of " + read.key() + " with "
                + ContentText.truncated(OperationText.value(read.value()), MAX_RESULT_LENGTH);
        if (read.server() >= 0 && !values().isEmpty()) {
            Written written = values().get(0);
            List<String> files = holders(written, read.server(), read.event());
            boolean hasReceived = written.receipts.stream()
                    .anyMatch(receipt -> receipt.event().node() == read.server()
                            && receipt.event().event() < read.event());
            boolean hasStored = written.copies.stream()
                    .anyMatch(copy -> copy.node == read.server() && copy.written.event.event() < read.event());
            if (!files.isEmpty()) {
                text += "; its " + files.get(0) + " holds " + written.name();
            } else if (hasStored || hasReceived) {
                text += "; it has had " + written.name() + ", but none of its files is seen to hold it";
            } else if (!written.receipts.isEmpty() || !written.copies.isEmpty()) {
                text += "; " + written.name() + " has not been seen in its "
                        + (written.receipts.isEmpty() ? "files" : "traffic or files");
            }
        }
        text += leaderChanges()
                .filter(change -> change.event() <= read.event())
                .reduce((earlier, later) -> later)
                .map(change ->
                        "; " + name(change.node()) + " became " + change.role() + " at " + seconds(change.timeNanos()))
                .orElse("");
        String server = read.server() < 0 ? "a server" : name(read.server());
        steps.add(
                new Step(Rank.READ, new Sentence(read.event(), read.timeNanos(), read.server(), server + " " + text)));
    }

    /** Adds what each power failure did to a server's files, which its next start logs. Returns the description of the last one. */
    private String addLosses(int node) {
        ServerFiles disk = trace.disk(node);
        String lost = "";
        for (ObservedEvent entry : recording.recorder().log().entries()) {
            if (entry.node() == node && entry.payload() instanceof LogLine line && isLoss(line)) {
                lost = line.text();
                ObservedEvent crash = trace.lifecycle().stream()
                        .filter(observed -> observed.node() == node && observed.event() <= entry.event())
                        .filter(observed -> observed.payload() instanceof NodeLifecycle.Crashed crashed
                                && crashed.fate() != DiskFate.KEEP)
                        .reduce(entry, (earlier, later) -> later);
                add(
                        entry.event() == disk.startEvent() && hasFailedAtStart(disk) ? Rank.POWER_FAILURE : Rank.FILE,
                        crash,
                        "loses power. " + lost);
            }
        }
        return lost;
    }

    /** Adds the last writes of the files that a power failure damaged, that the last process read, or that were written last. */
    private void addFiles(int node) {
        ServerFiles disk = trace.disk(node);
        String damage = addLosses(node);
        List<ServerFiles.File> files = disk.files().stream()
                .filter(file -> !file.isDeleted
                        && file.lastWrite != null
                        && !frames(file.lastWrite).isEmpty())
                .sorted(Comparator.comparing((ServerFiles.File file) -> !damage.contains(file.path))
                        .thenComparing(file -> file.readEvent < disk.startEvent())
                        .thenComparingLong(file ->
                                -Objects.requireNonNull(file.lastWrite).event.event()))
                .limit(MAX_FILES)
                .toList();
        long lastEvent = disk.files().stream()
                .mapToLong(file -> file.lastWrite == null ? -1 : file.lastWrite.event.event())
                .filter(event -> event < disk.startEvent())
                .max()
                .orElse(-1);
        for (ServerFiles.File file : files) {
            Change write = Objects.requireNonNull(file.lastWrite);
            boolean isLast = write.event.event() == lastEvent && hasFailedAtStart(disk);
            if (!isLast && affectsValues(write)) {
                continue;
            }
            String text = write.clause
                    + syncOf(write)
                    + (file.lastRename == null
                            ? ""
                            : ", and " + file.lastRename.clause + " at " + seconds(file.lastRename.event.timeNanos()))
                    + (isLast ? "; it writes nothing later before its restart" : "")
                    + (file.readEvent < disk.startEvent() ? "" : "; it reads this file after its last start");
            add(isLast ? Rank.LAST_CHANGE : Rank.FILE, write.event, node, text + stack(write));
        }
    }

    /** Returns whether a change is already a step of a suspect value. */
    private boolean affectsValues(Change change) {
        return values().stream()
                .flatMap(written -> written.copies.stream())
                .anyMatch(copy -> change.equals(copy.written) || change.equals(copy.removed));
    }

    /** A process that has gone on to replicate values did not fail because of what it found at its start. */
    private boolean hasFailedAtStart(ServerFiles disk) {
        return trace.written().stream()
                .flatMap(written -> written.receipts.stream())
                .noneMatch(receipt -> receipt.startEvent() == disk.startEvent());
    }

    /** Returns whether the simulated disk logged this line to describe a power failure. */
    static boolean isLoss(LogLine line) {
        return line.logger().equals("disk") && line.thread().equals("kernel");
    }

    private static List<String> holders(Written written, int node, long event) {
        return written.copies.stream()
                .filter(copy -> copy.node == node && copy.existsAfter(event))
                .map(copy -> copy.file.pathAfter(event))
                .toList();
    }

    private static String syncOf(Change change) {
        return change.syncedNanos == ServerFiles.NEVER
                ? " (never synced)"
                : " (synced at " + seconds(change.syncedNanos) + ")";
    }

    private static String stack(Change change) {
        List<String> frames = frames(change);
        return frames.isEmpty() ? "" : "\n              at " + String.join(" ← ", frames);
    }

    /** Returns the innermost frames of the server's own code. */
    private static List<String> frames(Change change) {
        return change.stack.get().stream()
                .filter(frame ->
                        Stream.of("java.", "jdk.", "sun.", "dev.lockstep.").noneMatch(frame.getClassName()::startsWith))
                .map(frame ->
                        frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1) + "."
                                + frame.getMethodName() + ":" + frame.getLineNumber())
                .limit(MAX_FRAMES)
                .toList();
    }

    private void add(Rank rank, Dispatch event, int node, String clause) {
        steps.add(new Step(rank, new Sentence(event.event(), event.timeNanos(), node, name(node) + " " + clause)));
    }

    private void add(Rank rank, ObservedEvent event, String clause) {
        steps.add(new Step(
                rank, new Sentence(event.event(), event.timeNanos(), event.node(), name(event.node()) + " " + clause)));
    }

    private String name(int node) {
        return recording.formatter().name(node);
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
    }
}
