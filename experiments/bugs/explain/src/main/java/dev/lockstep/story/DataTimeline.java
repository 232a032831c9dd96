package dev.lockstep.story;

import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import com.google.common.collect.Streams;
import com.google.common.collect.TreeMultiset;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.protocol.Telling;
import dev.lockstep.scenario.Violation;
import dev.lockstep.state.ContentText;
import dev.lockstep.story.WrittenValues.Written;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains a failure of whole servers in one timeline: the steps of its data, the faults and leader changes around them, and the log
 * lines that a passing neighbour lacks.
 */
final class DataTimeline {

    /** The default length of a timeline. Some sentences are followed by a stack. */
    static final int USUAL_SENTENCES = 34;

    private static final int MAX_LINE_LENGTH = 220;
    private static final int MAX_LINES_PER_EVENT = 2;

    /** Distances below this one count as about equal. */
    private static final long NEAR_NANOS = 200_000_000;

    /** What follows the decisive step is this many times less relevant than what precedes it. */
    private static final int LATER_FACTOR = 4;

    private final Recording recording;
    private final Violation violation;
    private final DataSteps data;
    private final Optional<PassingNeighbour> neighbour;
    private final long decisiveNanos;

    /** The faults and leader changes, most relevant first. */
    private final List<Sentence> turns;

    /** The log lines, most relevant first. */
    private final List<ObservedEvent> lines;

    DataTimeline(Recording recording, Violation violation, ByteTrace trace) {
        this.recording = recording;
        this.violation = violation;
        data = new DataSteps(recording, violation, trace);
        Sentence decisive = data.decisive();
        decisiveNanos = decisive == null ? recording.violatedNanos(violation) : decisive.timeNanos();
        neighbour = PassingNeighbour.of(recording, decisiveNanos);
        turns = turns();
        lines = logLines();
    }

    /** Returns the values that are followed. */
    List<Written> values() {
        return data.values();
    }

    /** Returns the event of the decisive step, or that of the violation if none was found. */
    long decisiveEvent() {
        Sentence decisive = data.decisive();
        return decisive == null ? recording.focusEvent() : decisive.event();
    }

    @Nullable
    Sentence decisive() {
        return data.decisive();
    }

    /** Returns the headline, followed by notes on what was compared and what could not be observed. */
    List<String> summary() {
        List<String> summary = new ArrayList<>(List.of(data.headline()));
        summary.addAll(data.notes());
        summary.add(
                neighbour
                        .map(found -> "No check fails " + found.difference()
                                + ". A + marks a kind of line that the server does not log in that run.")
                        .orElse(
                                "The few similar runs that were tried fail too, so the log is not compared; its warnings and errors are shown."));
        int total = data.byRank().size() + turns.size() + lines.size();
        if (total >= USUAL_SENTENCES) {
            summary.add(
                    String.format(Locale.ROOT, "The timeline selects from %,d steps, faults and log lines.", total));
        }
        return summary;
    }

    /** Gives up to half of the sentences to the data, takes the others from the sources in turn, and ends with the violation. */
    Story story(int limit) {
        Set<Sentence> chosen = new HashSet<>(data.byRank().subList(0, Math.min(data.essentialSteps(), limit / 2)));
        for (int rank = 0; rank < limit; rank++) {
            for (List<Sentence> source : List.of(data.byRank(), turns, Lists.transform(lines, this::sentence))) {
                if (rank < source.size() && chosen.size() < limit - 1) {
                    chosen.add(source.get(rank));
                }
            }
        }
        List<Sentence> sentences = new ArrayList<>(Streams.concat(
                        turns.stream(),
                        lines.stream()
                                .limit(limit)
                                .sorted(Comparator.comparingLong(ObservedEvent::number))
                                .map(this::sentence),
                        data.inOrder().stream())
                .filter(chosen::contains)
                .distinct()
                .sorted(Comparator.comparingLong(Sentence::event))
                .toList());
        String text = recording
                .conflict()
                .map(found -> violation.invariant() + ": " + found.summary())
                .orElse(violation.invariant() + ": "
                        + (violation.stacks().isEmpty()
                                ? violation.detail()
                                : violation.detail().lines().findFirst().orElse("")));
        long last = sentences.isEmpty() ? 0 : sentences.getLast().timeNanos();
        sentences.add(new Sentence(
                recording.focusEvent(),
                Math.max(last, recording.violatedNanos(violation)),
                violation.node(),
                "violation of " + text));
        return new Story(sentences);
    }

    /** Returns the faults, restarts and leader changes. */
    private List<Sentence> turns() {
        EventFormatter formatter = recording.formatter();
        Stream<Sentence> faults = recording.relevantEvents().stream()
                .filter(observed ->
                        observed.payload() instanceof FaultEvent || observed.payload() instanceof NodeLifecycle)
                .filter(observed -> formatter.describe(observed).weight() == Telling.Weight.TURN
                        || (observed.payload() instanceof FaultEvent
                                && formatter.describe(observed).weight() == Telling.Weight.STEP))
                .map(observed -> new Sentence(
                        observed.event(), observed.timeNanos(), observed.node(), formatter.sentence(observed)));
        Stream<Sentence> leaders = recording.recorder().roleChanges().stream()
                .filter(change -> change.node() >= 0 && recording.isInFailedGroup(change.node()))
                .map(change -> new Sentence(
                        change.event(),
                        change.timeNanos(),
                        change.node(),
                        formatter.name(change.node()) + " becomes " + change.role()));
        return Stream.concat(faults, leaders)
                .filter(sentence -> sentence.timeNanos() <= data.endNanos())
                .sorted(Comparator.comparingLong(sentence -> distance(sentence.timeNanos())))
                .toList();
    }

    /** Returns the first instance of each unusual kind of line per server, and the warnings of the decisive event. */
    private List<ObservedEvent> logLines() {
        Set<String> kinds = new TreeSet<>();
        Multiset<Long> perEvent = TreeMultiset.create();
        return recording.recorder().log().entries().stream()
                .filter(entry -> recording.cluster().isReplica(entry.node()) && recording.isInFailedGroup(entry.node()))
                .filter(entry -> entry.timeNanos() >= data.startNanos() && entry.timeNanos() <= data.endNanos())
                .filter(entry -> (isUnusual(entry)
                                && kinds.add(entry.node() + " " + line(entry).kind()))
                        || (entry.event() == decisiveEvent() && line(entry).level() != LogLine.Level.INFO))
                .sorted(Comparator.comparingLong(this::irrelevance))
                .filter(entry -> perEvent.add(entry.event(), 1) < MAX_LINES_PER_EVENT)
                .toList();
    }

    /** A line counts for less if it is far from the decisive step, is no warning, or is logged by another server of the neighbour. */
    private long irrelevance(ObservedEvent entry) {
        boolean isLoggedElsewhere = neighbour
                .filter(found -> !found.loggersOf(line(entry)).isEmpty())
                .isPresent();
        return (distance(entry.timeNanos()) + NEAR_NANOS)
                * (line(entry).level() == LogLine.Level.INFO ? 3 : 1)
                * (isLoggedElsewhere ? 4 : 1);
    }

    private boolean isUnusual(ObservedEvent entry) {
        return !DataSteps.isLoss(line(entry))
                && neighbour
                        .map(found -> !found.loggersOf(line(entry)).contains(entry.node()))
                        .orElse(line(entry).level() != LogLine.Level.INFO);
    }

    private Sentence sentence(ObservedEvent entry) {
        LogLine line = line(entry);
        String text = (neighbour.isPresent() && isUnusual(entry) ? "+ " : "")
                + recording.formatter().name(entry.node()) + " logs " + line.level() + " "
                + line.logger().substring(line.logger().lastIndexOf('.') + 1) + ": "
                + ContentText.truncated(
                        String.join(
                                " ",
                                line.text().lines().limit(2).map(String::strip).toList()),
                        MAX_LINE_LENGTH);
        return new Sentence(entry.event(), entry.timeNanos(), entry.node(), text);
    }

    private static LogLine line(ObservedEvent entry) {
        return (LogLine) entry.payload();
    }

    private long distance(long timeNanos) {
        return timeNanos <= decisiveNanos ? decisiveNanos - timeNanos : (timeNanos - decisiveNanos) * LATER_FACTOR;
    }
}
