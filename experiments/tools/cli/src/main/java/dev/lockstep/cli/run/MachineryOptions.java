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

/** The options that select the threads, transport, storage and inboxes of a real-thread run. */
final class MachineryOptions {

    @Option(
            names = "--pool",
            paramLabel = "N",
            description = "Run all replicas on a pool of N threads. Default: one thread per replica.")
    private @Nullable Integer pool;

    @Option(
            names = "--virtual-threads",
            description = "Use one virtual thread per replica, for hundreds of replicas or more.")
    private boolean virtual;

    @Mixin
    private final TransportOption transport = new TransportOption();

    @Option(
            names = "--storage",
            paramLabel = "DIR",
            description = "Store replica state in this directory. A later run with a different seed recovers from"
                    + " it. Default: in-memory storage with the scenario's latencies."
                    + " Real processes save their files and logs there, and need an empty directory."
                    + " Of several runs, each has a temporary directory in it.")
    private @Nullable Path storage;

    @Option(
            names = "--inbox",
            paramLabel = "N",
            description = "Inbox capacity per node. When it is full, each arrival drops one message (see"
                    + " --when-full). Default: unbounded.")
    private @Nullable Integer inbox;

    @Option(
            names = "--when-full",
            paramLabel = "POLICY",
            description = "The message that a full inbox drops: ${COMPLETION-CANDIDATES}. Default: the newest.")
    private @Nullable FullInbox whenFull;

    @Option(
            names = "--cryptography",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "Execute the digests, MACs and signatures that nodes charge, with the JDK's algorithms, or"
                    + " omit them on real threads and in the simulation. Default: execute them.")
    private boolean executesCryptography = true;

    @Option(
            names = "--no-payloads",
            description = "Give values no bytes, for data that does not fit the heap. Default: they take their size"
                    + " in each replica, in sockets and in files.")
    private boolean omitsPayloads;

    @Nullable
    Path storage() {
        return storage;
    }

    boolean hasSockets() {
        return transport.isTcp();
    }

    boolean hasFiles() {
        return storage != null;
    }

    /** Creates the machinery for a run, with file storage if there is a directory. */
    Machinery create(Scenario scenario, long seed, @Nullable Path directory, PrintStream warnings) {
        // validate the other options first, so that bad input creates no directory
        Machinery rest = withoutFiles(warnings);
        Disks disks = directory == null
                ? null
                : FileDisks.in(directory, scenario.nodes() + " replicas of " + scenario.protocol(), seed);
        if (disks != null && !disks.areFresh()) {
            warnings.println("safety is not checked: " + directory
                    + " contains state from earlier runs whose events were not recorded");
        }
        return new Machinery(
                        rest.threads(), rest.transport(), disks, inbox, rest.whenFull(), executesCryptography, null)
                .withPayloads(!omitsPayloads);
    }

    /** Creates the machinery with in-memory storage. */
    Machinery withoutFiles(PrintStream warnings) {
        if (inbox != null && inbox < 1) {
            throw new InvalidInputException("--inbox " + inbox + " must be at least 1");
        }
        if (whenFull != null && inbox == null) {
            throw new InvalidInputException("--when-full requires --inbox: an unbounded inbox is never full");
        }
        return new Machinery(
                        threads(),
                        transport.create(warnings),
                        null,
                        inbox,
                        whenFull == null ? FullInbox.DROP_NEWEST : whenFull,
                        executesCryptography,
                        null)
                .withPayloads(!omitsPayloads);
    }

    private Threads threads() {
        if (pool != null && pool < 1) {
            throw new InvalidInputException("--pool " + pool + " must be at least 1");
        }
        if (pool != null && virtual) {
            throw new InvalidInputException("--pool and --virtual-threads are mutually exclusive");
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
