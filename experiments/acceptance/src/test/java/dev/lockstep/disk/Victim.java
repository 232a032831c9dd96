package dev.lockstep.disk;

import dev.lockstep.node.Message;
import dev.lockstep.raft.ClientMessage.Answer;
import dev.lockstep.realtime.Threads;
import dev.lockstep.realtime.Transport;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A process that runs Raft on files until it is killed, and prints the session and number of each operation that clients hear of. */
final class Victim {

    private Victim() {}

    /** Takes a folder and a seed. */
    public static void main(String[] arguments) {
        Scenario scenario = ScenarioTree.of(
                        Catalog.named("raft-on-threads").orElseThrow().scenario())
                .with(List.of("duration=10m", "options.snapshots.everyEntries=0", "options.snapshots.everyLogBytes=0"))
                .bind();
        long seed = Long.parseLong(arguments[1]);
        Machinery machinery = new Machinery(
                Threads.perReplica(), new Telling(), FileDisks.in(Path.of(arguments[0]), "3 servers", seed), null);
        new RealRun(scenario, seed, machinery, Duration.ZERO).execute((now, end, events) -> {});
    }

    /** Says what is answered before the client can know. */
    private static final class Telling implements Transport {

        private final Transport memory = Transport.memory();

        @Override
        public void open(int nodes, Receiver receiver) {
            memory.open(nodes, receiver);
        }

        @Override
        public void carry(int from, int to, long atNanos, Message message) {
            if (message instanceof Answer answer) {
                System.out.println(answer.session() + " " + answer.sequence());
            }
            memory.carry(from, to, atNanos, message);
        }

        @Override
        public void close() {
            memory.close();
        }
    }
}
