package dev.lockstep.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * Compares a sample with the whole output that it quotes. A line {@code ...} replaces any number of lines, and {@code ...} after a space
 * replaces the rest of its line. An indented hooked arrow continues the line above. {@code .ci/guide} runs this file as a script, so it uses only the JDK.
 */
final class Quotation {

    private static final String OMISSION = "...";

    /** An escape, because the script is compiled with the platform's charset. */
    private static final String CONTINUATION = "\\R +\u21aa ";

    private Quotation() {}

    /** Exits with 1 unless the first file quotes the second. */
    public static void main(String[] args) throws IOException {
        Optional<String> mismatch = mismatch(Files.readString(Path.of(args[0])), Files.readString(Path.of(args[1])));
        mismatch.ifPresent(System.out::println);
        System.exit(mismatch.isPresent() ? 1 : 0);
    }

    /** Describes where the sample first departs from the output; empty if it does not. */
    static Optional<String> mismatch(String sample, String output) {
        List<String> printed = lines(output);
        // bit n is set if the sample so far quotes the first n printed lines
        BitSet ends = new BitSet();
        ends.set(0);
        for (String line : lines(sample)) {
            BitSet next = new BitSet();
            if (line.strip().equals(OMISSION)) {
                next.set(ends.nextSetBit(0), printed.size() + 1);
            } else {
                ends.stream()
                        .filter(end -> end < printed.size() && quotes(line, printed.get(end)))
                        .forEach(end -> next.set(end + 1));
            }
            if (next.isEmpty()) {
                return Optional.of("not printed at this place: " + line);
            }
            ends = next;
        }
        return ends.get(printed.size())
                ? Optional.empty()
                : Optional.of("the output continues without a final ... in the sample");
    }

    private static boolean quotes(String line, String printed) {
        return line.endsWith(" " + OMISSION)
                ? printed.startsWith(line.substring(0, line.length() - OMISSION.length()))
                : printed.equals(line);
    }

    private static List<String> lines(String text) {
        return text.replaceAll(CONTINUATION, " ")
                .stripTrailing()
                .lines()
                .map(String::stripTrailing)
                .toList();
    }
}
