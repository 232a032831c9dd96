package dev.lockstep.data;

import java.util.List;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.resolver.Resolver;

/** Quotes strings that {@link YamlTree}, or a reader of YAML 1.1, would otherwise parse as a different value. */
final class YamlQuotes {

    private static final List<String> WORDS = List.of(
            "<<", "y", "Y", "yes", "Yes", "YES", "n", "N", "no", "No", "NO", "on", "On", "ON", "off", "Off", "OFF");
    private static final Pattern NUMBER_START = Pattern.compile("[-+.0-9]");
    private static final Pattern DECIMAL = Pattern.compile("[+-]?[0-9]*(\\.[0-9]*)?");
    private static final Pattern SYNTAX = Pattern.compile("[\\[\\]{},]|(?:^|[ \t])#|:(?:[ \t]|\\z)");

    private YamlQuotes() {}

    static ScalarStyle ofName(String name) {
        return quotedIf(needsQuotes(name) || NUMBER_START.matcher(name).lookingAt());
    }

    static ScalarStyle ofValue(String value) {
        return value.indexOf('\n') >= 0
                ? ScalarStyle.LITERAL
                : quotedIf(needsQuotes(value) || SYNTAX.matcher(value).find() || isNumber(value));
    }

    private static ScalarStyle quotedIf(boolean isQuoted) {
        return isQuoted ? ScalarStyle.DOUBLE_QUOTED : ScalarStyle.PLAIN;
    }

    private static boolean needsQuotes(String text) {
        return WORDS.contains(text)
                || text.startsWith("~")
                || !YamlScalars.plain(text).isString()
                || text.chars().anyMatch(YamlQuotes::breaksLines);
    }

    /** A text with a colon, such as 1:30, is far more often a time or an address than a number in base 60. */
    private static boolean isNumber(String text) {
        return NUMBER_START.matcher(text).lookingAt()
                && text.indexOf(':') < 0
                && (DECIMAL.matcher(text).matches()
                        || Resolver.INT.matcher(text).matches()
                        || Resolver.FLOAT.matcher(text).matches());
    }

    /** Returns whether YAML parsers treat an unescaped character as a line break or drop it. */
    private static boolean breaksLines(int c) {
        return Character.isISOControl(c) || c == 0x2028 || c == 0x2029 || c == 0xfeff;
    }
}
