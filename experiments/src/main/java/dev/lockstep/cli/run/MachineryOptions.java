package dev.lockstep.cli.run;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.disk.FileDisks;
import dev.lockstep.realtime.Disks;
import dev.lockstep.realtime.FullInbox;
import dev.lockstep.realtime.Threads;
import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.Scenario;
import java.io.PrintStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What a run on real threads runs on. */
final class MachineryOptions {

    @Option(
            names = "--pool",
            paramLabel = "N",
            description = "Runs all replicas on N threads; each replica has a thread of its own if not given.")
    private @Nullable Integer pool;

    @Option(
            names = "--virtual-threads",
            description = "Gives each replica a virtual thread, for hundreds of them and more. Needs Java 21.")
    private boolean virtual;

    @Mixin
    private final TransportOption transport = new TransportOption();

    @Option(
            names = "--storage",
            paramLabel = "DIR",
            description =
                    "Replicas write to files in this folder, and a later run with another seed goes on from them; if not"
                            + " given, storage is in memory and takes as long as the scenario says.")
    private @Nullable Path storage;

    @Option(
            names = "--inbox",
            paramLabel = "N",
            description =
                    "A node that has so many messages to read loses one for each that comes; there is no limit if not given.")
    private @Nullable Integer inbox;

    @Option(
            names = "--when-full",
            paramLabel = "POLICY",
            description = "Which message a full inbox loses: ${COMPLETION-CANDIDATES}; the newest if not given.")
    private @Nullable FullInbox whenFull;

    /** Whether replicas write to files. */
    boolean hasFiles() {
        return storage != null;
    }

    /** For a run whose storage is kept if that was asked for. */
    Machinery forRun(Scenario scenario, long seed, PrintStream complaints) {
        // what is refused makes no folder
        Machinery rest = forWarmUp(complaints);
        Disks disks = storage == null
                ? null
                : FileDisks.in(storage, scenario.nodes() + " replicas of " + scenario.protocol(), seed);
        if (disks != null && !disks.areFresh()) {
            complaints.println(
                    "safety is not checked: " + storage + " was written by earlier runs, of which there is no record");
        }
        return new Machinery(rest.threads(), rest.transport(), disks, inbox, rest.whenFull());
    }

    /** For a run that leaves nothing behind. */
    Machinery forWarmUp(PrintStream complaints) {
        if (inbox != null && inbox < 1) {
            throw new InvalidInputException("--inbox " + inbox + " must be at least 1");
        }
        if (whenFull != null && inbox == null) {
            throw new InvalidInputException("--when-full needs --inbox: without a limit no inbox is ever full");
        }
        return new Machinery(
                threads(),
                transport.create(complaints),
                null,
                inbox,
                whenFull == null ? FullInbox.DROP_NEWEST : whenFull);
    }

    private Threads threads() {
        if (pool != null && pool < 1) {
            throw new InvalidInputException("--pool " + pool + " must be at least 1");
        }
        if (pool != null && virtual) {
            throw new InvalidInputException("--pool and --virtual-threads exclude each other");
        }
        if (virtual) {
            try {
                return Threads.virtual();
            } catch (IllegalArgumentException e) {
                throw new InvalidInputException(String.valueOf(e.getMessage()), e);
            }
        }
        return pool == null ? Threads.perReplica() : Threads.pool(pool);
    }
}
