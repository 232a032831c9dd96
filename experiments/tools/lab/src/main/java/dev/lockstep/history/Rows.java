package dev.lockstep.history;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Receives the result of a query. */
public interface Rows {

    /** Receives the column names, before any row. */
    void columns(List<String> names);

    /**
     * Receives one row in column order. Each value is a number, a boolean, a string, a
     * {@link tools.jackson.databind.JsonNode}, an ISO 8601 timestamp string, or null.
     */
    void row(List<? extends @Nullable Object> values);

    /** Called after the last row. */
    void end();
}
