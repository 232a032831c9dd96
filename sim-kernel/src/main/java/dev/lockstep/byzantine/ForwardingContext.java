package dev.lockstep.byzantine;

import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Purpose;
import dev.lockstep.node.SocketStack;
import dev.lockstep.node.Storage;
import dev.lockstep.node.Timer;
import org.jspecify.annotations.Nullable;

/**
 * A context for a wrapped node that forwards every call to the host's context. Subclasses override the calls that they
 * intercept.
 */
@Internal
public abstract class ForwardingContext implements NodeContext {

    private @Nullable NodeContext host;

    /** Sets the host's context for the current callback. */
    public final void use(NodeContext context) {
        host = context;
    }

    /** Returns the context that was passed to {@link #use}. */
    public final NodeContext host() {
        if (host == null) {
            throw new IllegalStateException("a context is only valid during a callback");
        }
        return host;
    }

    @Override
    public int id() {
        return host().id();
    }

    @Override
    public long monotonicNanos() {
        return host().monotonicNanos();
    }

    @Override
    public long clockNanos() {
        return host().clockNanos();
    }

    @Override
    public boolean isRestart() {
        return host().isRestart();
    }

    @Override
    public boolean isRealTime() {
        return host().isRealTime();
    }

    @Override
    public boolean isResumedRun() {
        return host().isResumedRun();
    }

    @Override
    public void send(int to, Message message) {
        host().send(to, message);
    }

    @Override
    public void setTimer(Timer timer, long delayNanos) {
        host().setTimer(timer, delayNanos);
    }

    @Override
    public void cancelTimer(Timer timer) {
        host().cancelTimer(timer);
    }

    @Override
    public Storage storage() {
        return host().storage();
    }

    @Override
    public long draw(Purpose purpose) {
        return host().draw(purpose);
    }

    @Override
    public void charge(CpuWork work, int times) {
        host().charge(work, times);
    }

    @Override
    public void emit(ProtocolEvent event) {
        host().emit(event);
    }

    @Override
    public void sometimes(boolean condition, String name) {
        host().sometimes(condition, name);
    }

    @Override
    public void onExit(Runnable release) {
        host().onExit(release);
    }

    @Override
    public void dependsOnJdk() {
        host().dependsOnJdk();
    }

    @Override
    public void attach(SocketStack sockets) {
        host().attach(sockets);
    }

    @Override
    public long randomKey(Purpose purpose) {
        return host().randomKey(purpose);
    }

    @Override
    public int runtimeRevision() {
        return host().runtimeRevision();
    }
}
