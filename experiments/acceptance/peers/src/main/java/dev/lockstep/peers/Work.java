package dev.lockstep.peers;

/**
 * What one or more runs simulated.
 *
 * @param operations the operations that completed: committed writes, and reads if there are any
 * @param events the events dispatched, by the simulator's own count
 * @param messages the messages sent
 * @param entries the log entries that leaders replicated
 * @param batches the batches that contained those entries
 */
record Work(long operations, long events, long messages, long entries, long batches) {

    static final Work NONE = new Work(0, 0, 0, 0, 0);

    Work plus(Work other) {
        return new Work(
                operations + other.operations,
                events + other.events,
                messages + other.messages,
                entries + other.entries,
                batches + other.batches);
    }

    double eventsPerOperation() {
        return (double) events / operations;
    }

    double messagesPerOperation() {
        return (double) messages / operations;
    }

    double entriesPerBatch() {
        return (double) entries / batches;
    }
}
