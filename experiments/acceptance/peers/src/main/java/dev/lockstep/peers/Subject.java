package dev.lockstep.peers;

import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;

/** One side of a comparison. Each has its own JVM, so that none inherits another's JIT profiles or garbage. */
enum Subject {
    LOCKSTEP_WRITES,
    KAFKA_WRITES,
    LOCKSTEP_BUSY,
    FLOOR_BUSY;

    /** A named run, as a function of the seed. The function throws if the run did not do its work. */
    record Case(String name, LongFunction<Work> run) {}

    List<Case> cases(Effort effort) {
        int seconds = effort.busySeconds;
        return switch (this) {
            case LOCKSTEP_WRITES -> writeCases(effort, LockstepRaft::writes);
            case KAFKA_WRITES -> writeCases(effort, load -> seed -> new KafkaRaft(load, seed).run());
            case LOCKSTEP_BUSY -> List.of(new Case("Lockstep", LockstepRaft.busy(seconds)));
            case FLOOR_BUSY -> List.of(new Case("floor", seed -> new RaftFloor(seed).run(seconds)));
        };
    }

    private static List<Case> writeCases(Effort effort, Function<WriteLoad, LongFunction<Work>> simulator) {
        return WriteLoad.all(effort).stream()
                .map(load -> new Case(load.name(), simulator.apply(load)))
                .toList();
    }
}
