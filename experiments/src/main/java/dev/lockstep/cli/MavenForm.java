package dev.lockstep.cli;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Started by Maven, from the folder of the project. A protocol of somebody else in {@code -Dprotocol.jar}, which Maven makes
 * a system property, is named again.
 *
 * @param goals what Maven is to do, up to starting the program
 */
@Internal
public record MavenForm(String goals) implements CommandForm {

    private static final Pattern PLAIN = Pattern.compile("[\\w.,:;=+*/@%{}\\[\\]-]+");

    @Override
    public String command(List<String> words) {
        String jar = System.getProperty(AddedProtocols.PROPERTY);
        String protocol = jar == null ? "" : " \"-D" + AddedProtocols.PROPERTY + "=" + escaped(jar) + "\"";
        return "mvn -q -pl experiments -am " + goals + protocol + " -Dexec.args=\""
                + words.stream().map(MavenForm::quoted).collect(Collectors.joining(" ")) + "\"";
    }

    @Override
    public String program() {
        return "lockstep";
    }

    /** A word as both the shell, inside double quotes, and Maven, which splits at blanks outside of quotes, take it. */
    private static String quoted(String word) {
        if (PLAIN.matcher(word).matches()) {
            return word;
        }
        String quote = word.contains("'") ? "\"" : "'";
        return escaped(quote + word + quote);
    }

    private static String escaped(String text) {
        return text.replaceAll("([\\\\\"$`])", "\\\\$1");
    }
}
