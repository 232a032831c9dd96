package dev.lockstep.story;

import java.util.ArrayList;
import java.util.List;

/**
 * A causal trace: the events that led to the end of a run, as English sentences.
 *
 * @param sentences the sentences in chronological order
 */
public record Story(List<Sentence> sentences) {

    /** The default length of a trace, short enough to read at a glance. */
    public static final int USUAL_SENTENCES = 16;

    public Story {
        sentences = List.copyOf(sentences);
    }

    /** Returns a copy with the lines appended to its last sentence. */
    Story followedBy(List<String> lines) {
        List<Sentence> all = new ArrayList<>(sentences);
        Sentence last = all.removeLast();
        all.add(new Sentence(
                last.event(), last.timeNanos(), last.node(), last.text() + "\n\n" + String.join("\n", lines)));
        return new Story(all);
    }

    /** Formats the trace with one timestamped line per sentence. */
    public String text() {
        int width = sentences.stream()
                .mapToInt(sentence -> sentence.seconds().length())
                .max()
                .orElse(0);
        StringBuilder text = new StringBuilder();
        for (Sentence sentence : sentences) {
            text.append(" ".repeat(width - sentence.seconds().length()))
                    .append(sentence.seconds())
                    .append("  ")
                    .append(sentence.text())
                    .append('\n');
        }
        return text.toString();
    }
}
