package dev.lockstep.canary;

/** The rows of the canary matrix: what the store does wrong, and to which operations. */
public enum Defect {
    NONE(Symptom.NONE, Scope.ALL),
    WRONG_READS(Symptom.WRONG, Scope.READS),
    LOST_WRITES(Symptom.WRONG, Scope.WRITES),
    WRONG_FOR_ONE_CLIENT(Symptom.WRONG, Scope.ONE_CLIENT),
    WRONG_FOR_SOME_KEYS(Symptom.WRONG, Scope.SOME_KEYS),
    WRONG_AT_ONE_SIZE(Symptom.WRONG, Scope.ONE_SIZE),
    WRONG_UNDER_LOAD(Symptom.WRONG, Scope.DURING_LOAD),
    WRONG_LATE(Symptom.WRONG, Scope.LATE),
    SILENT(Symptom.SILENT, Scope.ALL),
    FAILS_EVERYTHING(Symptom.FAILS, Scope.ALL),
    SILENT_TO_READS(Symptom.SILENT, Scope.READS),
    SILENT_TO_WRITES(Symptom.SILENT, Scope.WRITES),
    SILENT_TO_ONE_CLIENT(Symptom.SILENT, Scope.ONE_CLIENT),
    SILENT_AT_ONE_SIZE(Symptom.SILENT, Scope.ONE_SIZE),
    SILENT_AFTER_LOAD(Symptom.SILENT, Scope.FROM_LOAD_ON),
    SILENT_LATE(Symptom.SILENT, Scope.LATE),
    NEVER_CONVERGES(Symptom.DIVERGES, Scope.ALL),
    TEN_TIMES_SLOWER(Symptom.SLOW, Scope.ALL),
    FAILS_SOME(Symptom.FAILS, Scope.EVERY_TENTH),
    FAILS_FOR_A_WHILE(Symptom.FAILS, Scope.EIGHT_SECONDS);

    enum Symptom {
        NONE,
        /** A read returns garbage, and a write is acknowledged but not applied. */
        WRONG,
        SILENT,
        FAILS,
        DIVERGES,
        SLOW
    }

    enum Scope {
        ALL,
        READS,
        WRITES,
        /** The second client. */
        ONE_CLIENT,
        /** Every other key, including {@code k0}. */
        SOME_KEYS,
        /** Clusters of {@link CanaryProtocol#DEFECTIVE_SIZE} replicas. */
        ONE_SIZE,
        /** While a client invokes about 100 operations per second or more. */
        DURING_LOAD,
        /** From the first such moment on, as after a deadlock. */
        FROM_LOAD_ON,
        LATE,
        /** One in ten operations of each client. */
        EVERY_TENTH,
        /** The first eight seconds of {@link #LATE}. */
        EIGHT_SECONDS
    }

    final Symptom symptom;
    final Scope scope;

    Defect(Symptom symptom, Scope scope) {
        this.symptom = symptom;
        this.scope = scope;
    }

    /** Whether clients get no successful response. */
    boolean leavesUnserved() {
        return symptom == Symptom.SILENT || symptom == Symptom.FAILS;
    }
}
