package dev.lockstep.canary;

/** What may keep a correct system from serving, and must therefore hide no defect. */
enum Disturbance {
    NO_QUORUM,
    FAULT,
    RECOVERY,
    BAD_LUCK,
    UNSUPPORTED_KIND,
    BACKLOG,
    EARLY_FAILURE,
    IMPATIENT_CLIENTS,
    BEYOND_FAULT_MODEL,
    ADMINISTRATION,
    LOAD_SHEDDING,
    BARE_QUORUM,
    BANDWIDTH_LIMIT,
    THROTTLED_TRANSFER,
    REAL_THREADS,
    SHARED_MACHINE,
    SLOW_HOP,
    OVERLOAD,
    FULL_QUEUE
}
