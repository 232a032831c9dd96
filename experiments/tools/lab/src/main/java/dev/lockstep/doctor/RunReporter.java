package dev.lockstep.doctor;

import com.google.common.collect.EvictingQueue;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.SocketMessage;
import dev.lockstep.probe.Probes;
import dev.lockstep.random.Mix;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunFailedException;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.state.ContentText;
import dev.lockstep.story.EventWords;
import dev.lockstep.story.Recording;
import dev.lockstep.story.Sentence;
import dev.lockstep.trace.Dispatch;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import tools.jackson.databind.node.ObjectNode;

/** Runs a scenario in a child JVM and reports the hashes of its events, block by block. */
public final class RunReporter {

    private static final int BLOCK = 1 << 12;
    private static final long PRIOR_RUN_EVENTS = 200_000;
    private static final int SENTENCES = 12;
    private static final int MAX_LOG_LINES = 20_000;
    private static final int MAX_CONTENT_LENGTH = 100_000;

    private final Scenario scenario;
    private final long seed;
    private final Probes probes;
    private final BlockReceiver receiver;
    private final long[] hashes = new long[BLOCK];
    private final Queue<String> log = EvictingQueue.create(MAX_LOG_LINES);
    private long logLines;
    private int count;
    private long timeNanos;
    private long requestedEvent;
    private boolean isReportRequested;

    /** The receiver of the blocks. */
    interface BlockReceiver {

        /** Accepts a block, and returns -1 to continue the run or the number of the event to report on. */
        long take(ComparedRun.Block block);
    }

    private RunReporter(Scenario scenario, long seed, Probes probes, BlockReceiver receiver) {
        this.scenario = scenario;
        this.seed = seed;
        this.probes = probes;
        this.receiver = receiver;
    }

    /** Runs until the end or until an event is requested, and returns the report. */
    static EventReport run(Scenario scenario, long seed, boolean hasPriorRun, Probes probes, BlockReceiver receiver) {
        if (hasPriorRun) {
            runAnother(scenario, seed + 1);
        }
        probes.begin();
        return new RunReporter(scenario, seed, probes, receiver).run();
    }

    private EventReport run() {
        Recording recording = Recording.followed(scenario, seed, this::follow, List.of(this::observe));
        if (!isReportRequested) {
            requestedEvent = receiver.take(block(ending(recording.result())));
        }
        return report(recording, requestedEvent);
    }

    /** Returns whether the run should continue. */
    private boolean follow(Dispatch event) {
        if (count == BLOCK) {
            requestedEvent = receiver.take(block(""));
            count = 0;
            isReportRequested = requestedEvent >= 0;
        }
        hashes[count++] = hash(event);
        timeNanos = event.timeNanos();
        probes.at(event.event(), event.node());
        return !isReportRequested;
    }

    private ComparedRun.Block block(String ending) {
        return new ComparedRun.Block(Arrays.copyOf(hashes, count), timeNanos, ending);
    }

    /** Hashes the same properties of an event as the fingerprint does. */
    private static long hash(Dispatch event) {
        long who = (long) event.node() << 32 | (event.from() & 0xFFFFFFFFL);
        return Mix.mix(
                Mix.mix(event.timeNanos(), event.contentHash()),
                who * 4 + event.kind().ordinal());
    }

    private EventReport report(Recording recording, long number) {
        Optional<Dispatch> event = number == 0 ? Optional.empty() : recording.event(number);
        if (event.isEmpty()) {
            return new EventReport(
                    null,
                    timeNanos,
                    null,
                    List.of(),
                    calls(Long.MAX_VALUE, 0, -1),
                    recording.dependsOnJdk(),
                    details(""));
        }
        Dispatch reported = event.get();
        Optional<Dispatch> cause = reported.cause() > 0 ? recording.event(reported.cause()) : Optional.empty();
        List<Sentence> story = recording.storyOf(reported, "", SENTENCES + 1).sentences();
        return new EventReport(
                text(reported),
                reported.timeNanos(),
                cause.map(this::text).orElse(null),
                story.subList(0, story.size() - 1).stream()
                        // the run has continued to the end of its block
                        .filter(sentence -> sentence.timeNanos() <= reported.timeNanos())
                        .map(sentence -> sentence.seconds() + "  " + sentence.text())
                        .toList(),
                calls(number, reported.cause(), cause.map(Dispatch::node).orElse(-1)),
                recording.dependsOnJdk(),
                details(reported.content()));
    }

    private void observe(long nanos, int node, ProtocolEvent event) {
        if (event instanceof LogLine line) {
            logLines++;
            log.add(DurationText.formatNanos(nanos) + " " + scenario.cluster().nameOf(node, "node") + " ["
                    + line.thread() + "] " + line.text());
        }
    }

    private EventDetails details(Object content) {
        return new EventDetails(
                ContentText.of(content, MAX_CONTENT_LENGTH),
                content instanceof SocketMessage packet ? HexFormat.of().formatHex(packet.payload()) : "",
                logLines - log.size(),
                List.copyOf(log));
    }

    private List<EventReport.Call> calls(long until, long cause, int node) {
        return probes.executed(until, cause, node).stream()
                .map(made -> new EventReport.Call(
                        made.place().leak(),
                        made.place().where(),
                        made.place().call(),
                        made.times(),
                        made.isInCause()
                                ? EventReport.Suspicion.IN_CAUSE
                                : made.isByNode() ? EventReport.Suspicion.BY_NODE : EventReport.Suspicion.ELSEWHERE))
                .toList();
    }

    /** Describes an event in plain English. */
    private String text(Dispatch event) {
        return EventWords.of(scenario).describe(event);
    }

    /** Serializes the result without its wall-clock and CPU times. */
    private static String ending(RunResult result) {
        ObjectNode tree = (ObjectNode) LockstepMapper.json().toTree(result);
        return LockstepMapper.json().write(tree.remove(List.of("wallSeconds", "cpuSeconds")));
    }

    /** Executes part of another run, so that any state it leaks is present in this JVM. */
    private static void runAnother(Scenario scenario, long seed) {
        Run run = Runner.prepare(scenario, seed);
        try {
            run.execute((nowNanos, endNanos, events) -> {
                if (events > PRIOR_RUN_EVENTS) {
                    run.simulation().stop();
                }
            });
        } catch (RunFailedException ignored) {
            // ignored: a real failure recurs in the compared run and is reported there
        }
    }
}
