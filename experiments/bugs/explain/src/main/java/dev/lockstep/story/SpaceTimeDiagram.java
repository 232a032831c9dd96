package dev.lockstep.story;

import com.google.common.hash.Hashing;
import com.google.common.html.HtmlEscapers;
import com.google.common.io.Resources;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Violation;
import dev.lockstep.state.ContentText;
import dev.lockstep.trace.Dispatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Renders a run as one self-contained HTML page: its causal slice, the state of the nodes, the causal trace and a
 * timeline. All text from nodes and messages is escaped.
 */
final class SpaceTimeDiagram {

    private static final String RESOURCES = "dev/lockstep/story/";
    private static final List<String> SCRIPTS = List.of(
            "picture-data.js",
            "picture-events.js",
            "picture-view.js",
            "picture-timeline.js",
            "picture-slice.js",
            "picture-state.js",
            "picture-panel.js",
            "picture.js");

    /** The size of a page's text and data. Its code and the contents of the slice fit in the rest of 10 MB. */
    private static final long MAX_BYTES = 9_300_000;

    private static final int MAX_TEXT_LENGTH = 4_000;
    private static final int MAX_DETAILS_LENGTH = 100_000;

    /** An indented line of a sentence, such as one of several conflicting messages. */
    private static final Pattern CONTINUATION = Pattern.compile("\\n {11}([^\\n]*)");

    private SpaceTimeDiagram() {}

    /** Returns the page, with at most {@code events} of the most recent events. */
    static String html(Recording recording, int events) {
        String details = details(recording.details());
        String log = log(recording.diagramLog());
        String story = story(
                recording.trace(),
                recording.violation() != null,
                recording.timeline().map(DataTimeline::decisive).orElse(null));
        DiagramData data = DiagramData.of(
                recording, events, MAX_BYTES - (details + log + story).getBytes(StandardCharsets.UTF_8).length);
        String script = SCRIPTS.stream()
                .map(SpaceTimeDiagram::resource)
                .collect(Collectors.joining("\n", "(function () {\n\"use strict\";\n\n", "})();\n"));
        return resource("picture.html")
                .replace("{policy}", hash(script))
                .replace("{title}", escaped(recording.result().scenario()))
                .replace("{subtitle}", escaped(subtitle(recording, data.window())))
                .replace("{verdict}", verdict(recording) + cause(recording))
                .replace(
                        "{heading}",
                        recording.violation() == null
                                ? "Main events"
                                : recording.summary().isEmpty()
                                        ? "Causal trace"
                                        : escaped(recording.summary().get(0)))
                .replace(
                        "{notes}",
                        recording.summary().stream()
                                .skip(1)
                                .map(note -> "<p>" + escaped(note) + "</p>\n")
                                .collect(Collectors.joining()))
                .replace("{omissions}", omissions(data.omissions()))
                .replace("{conflict}", details)
                .replace("{log}", log)
                .replace("{story}", story)
                .replace("{style}", resource("picture.css"))
                .replace("{script}", script)
                .replace("{data}", data.json());
    }

    private static String omissions(List<String> omissions) {
        return omissions.isEmpty()
                ? ""
                : "<p id=\"omissions\">Left out: " + escaped(String.join("; ", omissions)) + ".</p>\n";
    }

    private static String subtitle(Recording recording, List<Dispatch> dispatches) {
        long events = recording.result().events();
        return String.format(
                Locale.ROOT,
                "seed %d · %,d events in %.3f s of virtual time%s",
                recording.seed(),
                events,
                recording.result().virtualSeconds(),
                dispatches.size() == events
                        ? ""
                        : String.format(
                                Locale.ROOT,
                                endsEarly(recording, dispatches)
                                        ? ", of which %,d around the violation are shown"
                                        : ", of which the last %,d are shown",
                                dispatches.size()));
    }

    /** Returns whether the run continues after the events in the diagram. */
    static boolean endsEarly(Recording recording, List<Dispatch> dispatches) {
        return !dispatches.isEmpty()
                && dispatches.getLast().event() < recording.result().events();
    }

    private static String details(List<String> lines) {
        return lines.isEmpty()
                ? ""
                : "<pre id=\"conflict\" tabindex=\"0\">"
                        + escaped(ContentText.truncated(String.join("\n", lines), MAX_DETAILS_LENGTH)) + "</pre>\n";
    }

    private static String log(List<String> lines) {
        return lines.isEmpty()
                ? ""
                : "<details><summary>" + escaped(lines.get(0)) + "</summary><pre id=\"log\" tabindex=\"0\">"
                        + escaped(String.join("\n", lines.subList(1, lines.size()))) + "</pre></details>\n";
    }

    private static String verdict(Recording recording) {
        Violation violation = recording.violation();
        if (violation == null) {
            RunResult result = recording.result();
            return (result.status() == CheckStatus.PASSED ? "<p class=\"good\">" : "<p>")
                    + escaped(result.verdict().text()) + "</p>";
        }
        String text = recording
                .conflict()
                .map(conflict -> "violation of " + violation.invariant() + ": " + conflict.summary())
                .orElse(violation.text());
        return "<p class=\"bad\">" + escaped(ContentText.truncated(text, MAX_TEXT_LENGTH)) + "</p>";
    }

    private static String cause(Recording recording) {
        return StaleRead.of(recording)
                .map(read ->
                        "\n<p id=\"cause\">" + escaped(ContentText.truncated(read.text(), MAX_TEXT_LENGTH)) + "</p>")
                .orElse("");
    }

    private static String story(Story story, boolean hasViolation, @Nullable Sentence decisive) {
        StringBuilder items = new StringBuilder();
        int last = story.sentences().size() - 1;
        for (int i = 0; i <= last; i++) {
            Sentence sentence = story.sentences().get(i);
            items.append("<li><button type=\"button\" data-event=\"")
                    .append(sentence.event())
                    .append("\" data-time=\"")
                    .append(sentence.timeNanos())
                    .append("\"><time>")
                    .append(sentence.seconds())
                    .append(
                            (hasViolation && i == last) || sentence.equals(decisive)
                                    ? "</time><span class=\"bad\">"
                                    : "</time><span>")
                    .append(CONTINUATION
                            .matcher(escaped(ContentText.truncated(sentence.text(), MAX_TEXT_LENGTH)))
                            .replaceAll("<small>$1</small>"))
                    .append("</span></button></li>\n");
        }
        return items.toString();
    }

    private static String escaped(String text) {
        return HtmlEscapers.htmlEscaper().escape(text).replace("\r", "&#13;").replace("{", "&#123;");
    }

    private static String hash(String script) {
        byte[] digest =
                Hashing.sha256().hashString(script, StandardCharsets.UTF_8).asBytes();
        return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
    }

    private static String resource(String name) {
        try {
            return Resources.toString(Resources.getResource(RESOURCES + name), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("resource " + name + " cannot be read", e);
        }
    }
}
