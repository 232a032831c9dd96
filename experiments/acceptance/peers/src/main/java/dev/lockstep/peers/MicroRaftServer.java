package dev.lockstep.peers;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import com.esotericsoftware.kryo.kryo5.objenesis.strategy.StdInstantiatorStrategy;
import com.esotericsoftware.kryo.kryo5.util.DefaultInstantiatorStrategy;
import com.sun.management.ThreadMXBean;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.impl.log.DefaultLogEntryOrBuilder;
import io.microraft.model.impl.message.DefaultAppendEntriesRequestOrBuilder;
import io.microraft.model.impl.message.DefaultAppendEntriesSuccessResponseOrBuilder;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A MicroRaft node with a key-value store. Its one thread also encodes and decodes messages, so servers share no values. */
final class MicroRaftServer implements Transport, StateMachine, RaftNodeExecutor {

    /** Fits a snapshot, so that the buffer does not grow during the measurement. */
    private static final int BUFFER_BYTES = 16 << 20;

    enum Id implements RaftEndpoint {
        A,
        B,
        C;

        @Override
        public Object getId() {
            return name();
        }
    }

    /** Not a record, for which Kryo allocates more. */
    private static final class Put {
        final String key;
        final byte[] value;

        Put(String key, byte[] value) {
            this.key = key;
            this.value = value;
        }
    }

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, byte[]> store = new HashMap<>();
    private final Kryo kryo = new Kryo();
    private final Output output = new Output(BUFFER_BYTES);
    private final Input input = new Input();
    private final Map<Id, MicroRaftServer> servers;
    private final RaftNode node;
    private long frameBytes;

    MicroRaftServer(Id id, Map<Id, MicroRaftServer> servers) {
        this.servers = servers;
        kryo.setRegistrationRequired(false);
        kryo.setInstantiatorStrategy(new DefaultInstantiatorStrategy(new StdInstantiatorStrategy()));
        List.of(
                        Id.class,
                        Put.class,
                        ArrayList.class,
                        DefaultLogEntryOrBuilder.class,
                        DefaultAppendEntriesRequestOrBuilder.class,
                        DefaultAppendEntriesSuccessResponseOrBuilder.class)
                .forEach(kryo::register);
        node = RaftNode.newBuilder()
                .setGroupId("g")
                .setLocalEndpoint(id)
                .setInitialGroupMembers(List.<RaftEndpoint>of(Id.values()))
                .setConfig(RaftConfig.newBuilder()
                        .setCommitCountToTakeSnapshot(MemoryBenchmark.SNAPSHOT_EVERY)
                        .build())
                .setTransport(this)
                .setStateMachine(this)
                .setExecutor(this)
                .build();
    }

    void start() {
        var _ = node.start();
    }

    void stop() throws InterruptedException {
        thread.shutdownNow();
        thread.awaitTermination(1, TimeUnit.MINUTES);
    }

    boolean isLeader() {
        return node.getLocalEndpoint().equals(node.getTerm().getLeaderEndpoint());
    }

    /** Copies a client's request, as decoding it would, and replicates it. */
    void put(int key, byte[] request, Runnable whenCommitted) {
        execute(() -> {
            var _ = node.replicate(new Put("k" + key, request.clone())).thenRun(whenCommitted);
        });
    }

    /** Returns the allocation so far, without outgoing frames, for which a server would pool buffers. */
    long allocatedBytes() {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        return CompletableFuture.supplyAsync(() -> threads.getCurrentThreadAllocatedBytes() - frameBytes, thread)
                .join();
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
        output.reset();
        kryo.writeClassAndObject(output, message);
        byte[] frame = output.toBytes();
        frameBytes += frame.length;
        MicroRaftServer receiver = Objects.requireNonNull(servers.get((Id) target));
        receiver.execute(() -> receiver.receive(frame));
    }

    private void receive(byte[] frame) {
        input.setBuffer(frame);
        node.handle((RaftMessage) kryo.readClassAndObject(input));
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return true;
    }

    @Override
    public Object runOperation(long index, Object operation) {
        if (operation instanceof Put put) {
            store.put(put.key, put.value);
        }
        return true;
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
        chunks.accept(new HashMap<>(store));
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {
        store.clear();
        ((Map<?, ?>) chunks.get(0)).forEach((key, value) -> store.put((String) key, (byte[]) value));
    }

    @Override
    public Object getNewTermOperation() {
        return "new term";
    }

    @Override
    public void execute(Runnable task) {
        thread.execute(task);
    }

    @Override
    public void submit(Runnable task) {
        thread.execute(task);
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        var _ = thread.schedule(task, delay, unit);
    }
}
