package dev.lockstep.history;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/** Converts between the database's zoneless UTC timestamps and ISO 8601 strings. */
final class Times {

    private Times() {}

    static LocalDateTime stored(String text) {
        return stored(Instant.parse(text));
    }

    static LocalDateTime stored(Instant moment) {
        return LocalDateTime.ofInstant(moment, ZoneOffset.UTC);
    }

    /** Returns a non-null timestamp column in ISO 8601 format. Columns are numbered from 1. */
    static String of(ResultSet row, int column) throws SQLException {
        return row.getObject(column, LocalDateTime.class)
                .toInstant(ZoneOffset.UTC)
                .toString();
    }
}
