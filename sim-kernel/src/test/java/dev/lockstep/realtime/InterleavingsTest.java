package dev.lockstep.realtime;

import dev.lockstep.host.DiskModel;
import dev.lockstep.kernel.Probe;
import dev.lockstep.kernel.Probe.Text;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Model-checks the two synchronization points between threads, under every interleaving within the checker's bound. */
@Tag("slow")
@Tag("full")
class InterleavingsTest {

    private static final int SCHEDULES = 400;

    @Test
    void mailThatComesWhileATurnEndsIsRead() {
        // The node sends nothing. The model checker would take a loop in the constructor of the router's histograms for
        // a livelock.
        RunState ofRouter = new RunState(RealTimeHost.builder());
        MessageRouter post = new MessageRouter(
                transmission -> {},
                ofRouter,
                Transport.memory(),
                List.of(),
                new Schedulers(ofRouter, new NodeThreads(Threads.perReplica()), 0));
        check(() -> {
            RunState run = new RunState(RealTimeHost.builder());
            List<Message> read = new ArrayList<>();
            Actor actor = new Actor(
                    run.addNode(false),
                    context -> new Probe() {
                        @Override
                        public void receive(NodeContext context, int from, Message message) {
                            read.add(message);
                        }
                    },
                    new NodeDisk(DiskModel.INSTANT, null),
                    run,
                    post,
                    due -> {},
                    // a direct executor: a producer that schedules a turn runs it immediately
                    Runnable::run,
                    new TurnMeter(false, TurnProbe.NONE));
            actor.start(false, () -> {});
            inParallel(
                    () -> actor.post(new InboxItem.Envelope(1, Text.of("a"), 0)),
                    () -> actor.post(new InboxItem.Envelope(2, Text.of("b"), 0)));
            require(read.size() == 2, "mail lies unread");
        });
    }

    @Test
    void theConductorDoesNotSleepOverABatch() {
        check(() -> {
            HandoffQueue<CallbackEffects> handover = new HandoffQueue<>();
            boolean[] parks = new boolean[1];
            boolean[] woken = new boolean[1];
            inParallel(
                    () -> parks[0] = handover.mayPark(Long.MAX_VALUE),
                    () -> woken[0] = handover.add(new CallbackEffects(0, 0)));
            require(woken[0] || !parks[0], "the conductor parks, and nobody wakes it");
        });
    }

    /**
     * Runs the model checker with stderr suppressed, because it warns about record fields that it cannot read and does
     * not need.
     */
    private static void check(Runnable scene) {
        PrintStream errors = System.err;
        System.setErr(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        try {
            Lincheck.runConcurrentTest(SCHEDULES, scene);
        } finally {
            System.setErr(errors);
        }
    }

    /** Used instead of AssertJ, which the model checker cannot instrument. */
    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new AssertionError(what);
        }
    }

    private static void inParallel(Runnable a, Runnable b) {
        Thread first = new Thread(a);
        Thread second = new Thread(b);
        first.start();
        second.start();
        join(first);
        join(second);
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
