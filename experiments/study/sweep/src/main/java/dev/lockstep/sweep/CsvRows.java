package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.LowerBound;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SequenceWriter;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.dataformat.csv.CsvSchema;

/** Writes many rows of the form of {@link CsvFile#line}, with numbers that pandas and R read without options. */
@Internal
public final class CsvRows {

    private static final ObjectWriter WRITER =
            CsvFile.WRITER.with(CsvSchema.emptySchema()).without(SerializationFeature.FLUSH_AFTER_WRITE_VALUE);

    private final SequenceWriter out;
    private final List<Object> row = new ArrayList<>();

    public CsvRows(Writer out) {
        this.out = WRITER.writeValues(out);
    }

    /** Adds a field to the row. Null and NaN are empty, and a lower bound is {@code Inf}. */
    public CsvRows add(@Nullable Object value) {
        row.add(value == null ? "" : cell(value));
        return this;
    }

    /** Ends the row, which may stay in a buffer until {@link #flush}. */
    public void endRow() throws IOException {
        try {
            out.write(row);
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
        row.clear();
    }

    public void flush() throws IOException {
        try {
            out.flush();
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    private static Object cell(Object value) {
        if (value instanceof Long || value instanceof Integer) {
            return value;
        } else if (value instanceof Number number) {
            return decimal(LowerBound.highest(number));
        } else if (value instanceof Boolean flag) {
            return flag ? "TRUE" : "FALSE";
        }
        return CsvCells.encode(value.getClass().isArray() ? elements(value) : value.toString());
    }

    private static Object decimal(double value) {
        if (Double.isInfinite(value)) {
            return value > 0 ? "Inf" : "-Inf";
        } else if (value == Math.rint(value) && Math.abs(value) < 1e15) {
            return (long) value;
        }
        return Double.isNaN(value) ? "" : value;
    }

    private static String elements(Object array) {
        String nested = Arrays.deepToString(new Object[] {array});
        return nested.substring(1, nested.length() - 1);
    }
}
