package dev.lockstep.history;

/** The length of the periods into which a trend is divided. */
public enum Period {
    /** A calendar day in UTC. */
    DAY,
    /** A week, starting on Monday. */
    WEEK,
    /** A calendar month. */
    MONTH
}
