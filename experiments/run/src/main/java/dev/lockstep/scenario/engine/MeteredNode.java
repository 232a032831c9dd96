package dev.lockstep.scenario.engine;

import com.sun.management.ThreadMXBean;
import dev.lockstep.byzantine.ForwardingContext;
import dev.lockstep.node.CpuWork;
import dev.lockstep.node.ForwardingHostServices;
import dev.lockstep.node.ForwardingStorage;
import dev.lockstep.node.HostServices;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.NodeFactory;
import dev.lockstep.node.NodeWrapper;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Purpose;
import dev.lockstep.node.Storage;
import dev.lockstep.node.Timer;
import java.lang.management.ManagementFactory;

/**
 * Counts what the callbacks of a replica allocate. The count stops during each call of the host that may allocate. Those calls are
 * spelled out, because a lambda would itself be counted.
 */
final class MeteredNode extends ForwardingContext implements NodeWrapper {
    /** Receives the bytes of each callback that has returned. */
    interface Sink {
        void allocated(int replica, String kind, long bytes);
    }

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final Sink sink;
    private final Storage storage = new MeteredStorage();
    private final HostServices services = new MeteredServices();
    private final Node node;
    private long bytes;

    MeteredNode(NodeFactory factory, NodeContext context, Sink sink) {
        this.sink = sink;
        begin(context);
        node = factory.create(this);
        pause();
    }

    private void begin(NodeContext context) {
        use(context);
        bytes = 0;
        resume();
    }

    private void resume() {
        bytes -= THREADS.getCurrentThreadAllocatedBytes();
    }

    private void pause() {
        bytes += THREADS.getCurrentThreadAllocatedBytes();
    }

    @Override
    public Object wrapped() {
        return node;
    }

    /** The first start is no cost of an operation or of a second. A restart includes the constructor. */
    @Override
    public void start(NodeContext context) {
        use(context);
        resume();
        node.start(this);
        pause();
        if (context.hostServices().isRestart()) {
            sink.allocated(id(), "restart", bytes);
        }
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        begin(context);
        node.receive(this, from, message);
        pause();
        sink.allocated(id(), message.kindName(), bytes);
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        begin(context);
        node.timeout(this, timer);
        pause();
        sink.allocated(id(), timer.name(), bytes);
    }

    @Override
    public void send(int to, Message message) {
        pause();
        try {
            super.send(to, message);
        } finally {
            resume();
        }
    }

    @Override
    public void setTimer(Timer timer, long delayNanos) {
        pause();
        try {
            super.setTimer(timer, delayNanos);
        } finally {
            resume();
        }
    }

    @Override
    public void cancelTimer(Timer timer) {
        pause();
        try {
            super.cancelTimer(timer);
        } finally {
            resume();
        }
    }

    @Override
    public long draw(Purpose purpose) {
        pause();
        try {
            return super.draw(purpose);
        } finally {
            resume();
        }
    }

    @Override
    public void charge(CpuWork work, int times) {
        pause();
        try {
            super.charge(work, times);
        } finally {
            resume();
        }
    }

    @Override
    public void emit(ProtocolEvent event) {
        pause();
        try {
            super.emit(event);
        } finally {
            resume();
        }
    }

    @Override
    public void sometimes(boolean condition, String name) {
        pause();
        try {
            super.sometimes(condition, name);
        } finally {
            resume();
        }
    }

    @Override
    public Storage storage() {
        return storage;
    }

    @Override
    public HostServices hostServices() {
        return services;
    }

    private final class MeteredServices extends ForwardingHostServices {
        @Override
        protected HostServices delegate() {
            return host().hostServices();
        }

        @Override
        public boolean isMetered() {
            return true;
        }
    }

    private final class MeteredStorage extends ForwardingStorage {
        @Override
        protected Storage delegate() {
            return host().storage();
        }

        @Override
        public void put(String cell, Object value, long sizeBytes) {
            pause();
            try {
                super.put(cell, value, sizeBytes);
            } finally {
                resume();
            }
        }

        @Override
        public void remove(String cell) {
            pause();
            try {
                super.remove(cell);
            } finally {
                resume();
            }
        }

        @Override
        public void append(Object logRecord, int sizeBytes) {
            pause();
            try {
                super.append(logRecord, sizeBytes);
            } finally {
                resume();
            }
        }

        @Override
        public void truncate(long position) {
            pause();
            try {
                super.truncate(position);
            } finally {
                resume();
            }
        }

        @Override
        public void discardBefore(long position) {
            pause();
            try {
                super.discardBefore(position);
            } finally {
                resume();
            }
        }

        @Override
        public void sync(Message completion) {
            pause();
            try {
                super.sync(completion);
            } finally {
                resume();
            }
        }

        @Override
        public void force() {
            pause();
            try {
                super.force();
            } finally {
                resume();
            }
        }
    }
}
