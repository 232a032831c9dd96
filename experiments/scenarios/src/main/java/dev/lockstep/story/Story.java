package dev.lockstep.story;

import java.util.ArrayList;
import java.util.List;

/**
 * How a run came to its end.
 *
 * @param sentences in the order in which it happened
 */
public record Story(List<Sentence> sentences) {

    /** As much as a person reads at one go. */
    public static final int USUAL_SENTENCES = 16;

    /** Copies the list. */
    public Story {
        sentences = List.copyOf(sentences);
    }

    /** This story with more lines in its last sentence. */
    Story followedBy(List<String> lines) {
        List<Sentence> all = new ArrayList<>(sentences);
        Sentence last = all.remove(all.size() - 1);
        all.add(new Sentence(
                last.event(), last.timeNanos(), last.node(), last.text() + "\n\n" + String.join("\n", lines)));
        return new Story(all);
    }

    /** One line for each sentence, with its time in front. */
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
