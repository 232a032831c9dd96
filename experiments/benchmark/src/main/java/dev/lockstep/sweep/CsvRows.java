package dev.lockstep.sweep;

import com.fasterxml.jackson.core.io.NumberOutput;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.LowerBound;
import java.io.IOException;
import java.io.Writer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes many rows of the form of {@link CsvFile#line} quickly, with numbers that pandas and R read without options. */
@Internal
public final class CsvRows {
    private static final int MAX_CACHED = 4_096;
    private static final int MAX_CACHED_LENGTH = 100;

    private final Writer out;
    private final StringBuilder line = new StringBuilder();

    /** Escaping is slow, and most texts recur. */
    private final Map<String, String> escaped = new HashMap<>();

    public CsvRows(Writer out) {
        this.out = out;
    }

    /** Adds a field to the row. Null and NaN are empty, and a lower bound is {@code Inf}. */
    public CsvRows add(@Nullable Object value) {
        if (value instanceof Long || value instanceof Integer) {
            line.append(((Number) value).longValue());
        } else if (value instanceof Number number) {
            append(LowerBound.highest(number));
        } else if (value instanceof Boolean flag) {
            line.append(flag ? "TRUE" : "FALSE");
        } else if (value != null) {
            line.append(escape(value.getClass().isArray() ? elements(value) : value.toString()));
        }
        line.append(',');
        return this;
    }

    /** Writes the row, which must have a field. */
    public void endRow() throws IOException {
        line.setCharAt(line.length() - 1, '\n');
        out.append(line);
        line.setLength(0);
    }

    private void append(double value) {
        if (Double.isInfinite(value)) {
            line.append(value > 0 ? "Inf" : "-Inf");
        } else if (value == Math.rint(value) && Math.abs(value) < 1e15) {
            line.append((long) value);
        } else if (!Double.isNaN(value)) {
            line.append(NumberOutput.toString(value, true));
        }
    }

    private static String elements(Object array) {
        String nested = Arrays.deepToString(new Object[] {array});
        return nested.substring(1, nested.length() - 1);
    }

    private String escape(String text) {
        if (isPlain(text)) {
            return text;
        }
        if (escaped.size() == MAX_CACHED) {
            escaped.clear();
        }
        return text.length() > MAX_CACHED_LENGTH
                ? CsvFile.line(List.of(text))
                : escaped.computeIfAbsent(text, first -> CsvFile.line(List.of(text)));
    }

    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (!Character.isLetterOrDigit(next) && (i == 0 || next != '-')) {
                return false;
            }
        }
        return true;
    }
}
