package dev.lockstep.calibration.fit;

/** A fitted quantity, in nanoseconds. */
enum Parameter {
    CLIENT_DELAY("client delay"),
    MEMBER_DELAY("member delay"),
    FSYNC("fsync"),
    MESSAGE("message cost"),
    APPLY("apply"),
    WRITE_HANDLING("write handling"),
    READ_HANDLING("read handling"),
    PROPOSAL_HANDLING("forwarded write handling"),
    CPU_BYTE("CPU per byte"),
    DISK_BYTE("disk per byte");

    final String label;

    Parameter(String label) {
        this.label = label;
    }

    boolean isCpuPerRequest() {
        return this == MESSAGE
                || this == APPLY
                || this == WRITE_HANDLING
                || this == READ_HANDLING
                || this == PROPOSAL_HANDLING;
    }

    /** Returns a generous estimate of how often a request waits for this quantity, including its time in queues. */
    double maxCount(Benchmark benchmark) {
        double queued = (double) benchmark.clients() * (benchmark.members() + 1);
        return switch (this) {
            case CLIENT_DELAY, MEMBER_DELAY, FSYNC -> 4;
            case CPU_BYTE -> queued * benchmark.valueBytes();
            case DISK_BYTE -> 2.0 * benchmark.clients() * benchmark.valueBytes();
            default -> 2 * queued;
        };
    }
}
