package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.Optional;

/** Helps those who mistype a name. */
public final class Suggestions {

    private Suggestions() {}

    /**
     * Says that a name is unknown, names what is known, and the closest to what was written if there is one close: {@code is
     * unknown, did you mean loss? (known: delay, loss)}.
     */
    static String isUnknown(String name, List<String> known) {
        return "is unknown"
                + closest(name, known).map(one -> ", did you mean " + one + "?").orElse("") + " (known: "
                + String.join(", ", known) + ")";
    }

    /** The known name that is most similar, if any is similar enough to be a typing error. */
    @Internal
    public static Optional<String> closest(String name, List<String> known) {
        String closest = "";
        int best = 1 + name.length() / 3;
        for (String candidate : known) {
            int distance = isSameName(name, candidate) ? 0 : EditDistance.between(name, candidate);
            if (distance <= best) {
                best = distance - 1;
                closest = candidate;
            }
        }
        return closest.isEmpty() ? Optional.empty() : Optional.of(closest);
    }

    /** Whether two names differ only in case, dashes, underscores and blanks, as {@code open-loop} and {@code openLoop}. */
    @Internal
    public static boolean isSameName(String one, String other) {
        return one.equals(other) || bare(one).equals(bare(other));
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

    /** The same with the name in front. */
    public static String unknown(String name, List<String> known) {
        return name + " " + isUnknown(name, known);
    }
}
