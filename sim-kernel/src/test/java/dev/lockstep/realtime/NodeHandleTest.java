package dev.lockstep.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.DiskFate;
import dev.lockstep.host.DiskModel;
import dev.lockstep.kernel.Probe;
import dev.lockstep.kernel.Probe.Text;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** The two extremes of the race between the coordinator, which starts a node, and the node's thread. */
class NodeHandleTest {

    private static final Message REPLY = Text.of("reply");

    private final List<Message> received = new ArrayList<>();
    private NodeHandle handle;

    @Test
    void aNodeThatStartsBeforeTheCoordinatorContinuesReceivesItsReplies() {
        handle = nodeWithAnImmediateReply(Runnable::run);

        handle.start();
        handle.crash(DiskFate.KEEP);
        handle.start();

        assertThat(received).containsExactly(REPLY, REPLY);
    }

    @Test
    void aLateStartDoesNotUndoACrash() {
        Queue<Runnable> turns = new ArrayDeque<>();
        handle = nodeWithAnImmediateReply(turns::add);

        handle.start();
        assertThat(handle.isUp()).isTrue();
        handle.crash(DiskFate.KEEP);
        turns.remove().run();

        assertThat(handle.deliver(1, REPLY, 0)).isEqualTo(Inbox.Admission.RECEIVER_DOWN);
        assertThat(received).isEmpty();
    }

    private NodeHandle nodeWithAnImmediateReply(Executor executor) {
        RunState run = new RunState(RealTimeHost.builder());
        Schedulers schedulers = new Schedulers(run, new NodeThreads(Threads.perReplica()), 0);
        Probe node = new Probe() {
            @Override
            public void start(NodeContext context) {
                handle.deliver(1, REPLY, 0);
            }

            @Override
            public void receive(NodeContext context, int from, Message message) {
                received.add(message);
            }
        };
        int id = run.addNode(false);
        return new NodeHandle(new Actor(
                id,
                context -> node,
                new NodeDisk(DiskModel.INSTANT, null),
                run,
                new MessageRouter(transmission -> {}, run, Transport.memory(), List.of(), schedulers),
                due -> {},
                executor,
                new TurnMeter(false, TurnProbe.NONE)));
    }
}
