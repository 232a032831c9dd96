package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Suggests corrections for misspelled names. */
public final class Suggestions {

    private Suggestions() {}

    /**
     * Formats the error for an unknown name, with the closest match if there is one: {@code is unknown, did you mean
     * loss? (known: delay, loss)}.
     */
    static String isUnknown(String name, List<String> known) {
        return "is unknown"
                + closest(name, known).map(one -> ", did you mean " + one + "?").orElse("") + " (known: "
                + String.join(", ", known) + ")";
    }

    /** Returns the most similar known name, if it is close enough for {@code name} to be a typo. */
    @Internal
    public static Optional<String> closest(String name, List<String> known) {
        String closest = "";
        int best = 1 + name.length() / 3;
        for (String candidate : known) {
            int distance = isSameName(name, candidate) ? 0 : editDistance(name, candidate);
            if (distance <= best) {
                best = distance - 1;
                closest = candidate;
            }
        }
        return closest.isEmpty() ? Optional.empty() : Optional.of(closest);
    }

    /**
     * Returns whether two names differ only in case, dashes, underscores and whitespace, like {@code open-loop} and
     * {@code openLoop}.
     */
    @Internal
    public static boolean isSameName(String one, String other) {
        return one.equals(other) || bare(one).equals(bare(other));
    }

    /** Returns whether two names differ only in style, in one character, or in the order of two. That is stricter than {@link #closest}. */
    @Internal
    public static boolean isMisspelling(String one, String other) {
        int distance = editDistance(bare(one), bare(other));
        return distance <= 1
                || (distance == 2
                        && Arrays.equals(
                                bare(one).chars().sorted().toArray(),
                                bare(other).chars().sorted().toArray()));
    }

    private static int editDistance(String one, String other) {
        return LevenshteinDistance.getDefaultInstance()
                .apply(one.toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT));
    }

    private static String bare(String name) {
        StringBuilder letters = new StringBuilder(name.length());
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c != '-' && c != '_' && !NumberText.isBlank(c)) {
                letters.append(Character.toLowerCase(c));
            }
        }
        return letters.toString();
    }

    /** Formats the error for an unknown name, starting with the name itself. */
    public static String unknown(String name, List<String> known) {
        return name + " " + isUnknown(name, known);
    }

    /** Returns a clause that suggests the {@link #closest} name, or an empty string. */
    public static String didYouMean(String name, List<String> known) {
        return closest(name, known)
                .map(other -> "; did you mean " + other + "?")
                .orElse("");
    }

    /** Returns the {@code count} known names with the smallest edit distance relative to their length, however large it is. */
    @Internal
    public static List<String> nearest(String name, List<String> known, int count) {
        return known.stream()
                .sorted(Comparator.comparingDouble(
                        one -> (double) editDistance(name, one) / Math.max(name.length(), one.length())))
                .limit(count)
                .toList();
    }
}
