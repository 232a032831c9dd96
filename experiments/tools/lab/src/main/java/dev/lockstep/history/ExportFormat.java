package dev.lockstep.history;

/** The formats in which runs can be exported. */
public enum ExportFormat {
    /** One row per run and one column per metric. */
    CSV,
    /** One object that holds all runs, each with its metrics, scenario and full result. */
    JSON,
    /** One run per line, with the same fields as {@link #JSON}. */
    JSONL,
    /** The columns of {@link #CSV}, plus the scenario and the full result as JSON. */
    PARQUET
}
