package dev.lockstep.cli;

import dev.lockstep.data.TextFiles;
import java.io.File;
import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Replaces {@code @FILE} with the words in the file. picocli would read it in the platform's encoding, with replacement characters. */
final class ArgumentFiles {

    private ArgumentFiles() {}

    static String[] expand(String[] arguments) {
        List<String> words = new ArrayList<>();
        for (String argument : arguments) {
            if (argument.startsWith("@") && new File(argument.substring(1)).exists()) {
                addWords(TextFiles.read("arguments", argument.substring(1)), words);
            } else {
                words.add(argument);
            }
        }
        return words.toArray(String[]::new);
    }

    private static void addWords(String text, List<String> words) {
        StreamTokenizer tokens = new StreamTokenizer(new StringReader(text));
        tokens.resetSyntax();
        tokens.whitespaceChars(0, ' ');
        tokens.wordChars('!', 0xFF);
        tokens.quoteChar('"');
        tokens.quoteChar('\'');
        tokens.commentChar('#');
        try {
            while (tokens.nextToken() != StreamTokenizer.TT_EOF) {
                words.add(tokens.sval);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
