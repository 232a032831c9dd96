package dev.lockstep.scenario.syntax;

import dev.lockstep.data.ClassFile;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Approximates the type names that a protocol could compute at run time, as a codec or an RPC layer does. A name is
 * split into parts at digits and punctuation. It is possible if each part consists of one or two of these: a string
 * constant, an enum constant, or consecutive words of a class name.
 */
final class ComputedNames {

    private static final Pattern SEPARATORS = Pattern.compile("\\P{L}+");

    /**
     * The minimum length of each half of a part. In a large library, nearly every shorter string occurs as a constant.
     */
    private static final int SHORTEST_HALF = 3;

    private static final int LONGEST_CONSTANT = 80;

    private final Set<String> parts = new HashSet<>();
    private final Set<String> inOtherCase = new HashSet<>();

    ComputedNames(Collection<ClassFile> classes) {
        for (ClassFile file : classes) {
            for (String constant : file.strings()) {
                // skip sentences, which are error messages
                if (constant.length() <= LONGEST_CONSTANT && constant.indexOf(' ') == constant.lastIndexOf(' ')) {
                    parts.addAll(split(constant));
                }
            }
            file.enumConstants().forEach(constant -> split(constant).forEach(this::addInAnyCase));
            split(file.name().substring(file.name().lastIndexOf('/') + 1)).forEach(this::addWords);
        }
    }

    private void addWords(String className) {
        addInAnyCase(className);
        int[] bounds = IntStream.rangeClosed(0, className.length())
                .filter(i -> i == 0 || i == className.length() || Character.isUpperCase(className.charAt(i)))
                .toArray();
        for (int first = 0; first < bounds.length; first++) {
            for (int last = first + 1; last < bounds.length; last++) {
                parts.add(className.substring(bounds[first], bounds[last]));
            }
        }
    }

    private void addInAnyCase(String part) {
        parts.add(part);
        inOtherCase.add(part.toLowerCase(Locale.ROOT));
        inOtherCase.add(part.toUpperCase(Locale.ROOT));
    }

    boolean isPossible(String name) {
        return split(name).stream().allMatch(part -> isPart(part) || isPair(part));
    }

    private boolean isPair(String part) {
        return IntStream.rangeClosed(SHORTEST_HALF, part.length() - SHORTEST_HALF)
                .anyMatch(i -> isPart(part.substring(0, i)) && isPart(part.substring(i)));
    }

    private boolean isPart(String text) {
        return parts.contains(text) || inOtherCase.contains(text);
    }

    /** Returns the candidates for a spelling suggestion, sorted. */
    List<String> all() {
        return parts.stream().sorted().toList();
    }

    private static List<String> split(String text) {
        return SEPARATORS.splitAsStream(text).filter(part -> !part.isEmpty()).toList();
    }
}
