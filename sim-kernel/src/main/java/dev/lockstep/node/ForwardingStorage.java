package dev.lockstep.node;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A storage that forwards every call to another. Subclasses override only the methods whose behaviour they change. */
@Internal
public abstract class ForwardingStorage implements Storage {

    protected ForwardingStorage() {}

    /** Returns the storage that receives the current call. */
    protected abstract Storage delegate();

    /** Returns the host's own storage below any wrappers that inject faults. Unlike them, it remains valid after the callback. */
    public static Storage ofHost(Storage storage) {
        return storage instanceof ForwardingStorage wrapper && !wrapper.isOfHost()
                ? ofHost(wrapper.delegate())
                : storage;
    }

    protected boolean isOfHost() {
        return false;
    }

    @Override
    public void put(String cell, Object value, long sizeBytes) {
        delegate().put(cell, value, sizeBytes);
    }

    @Override
    public <T> @Nullable T get(String cell, Class<T> type) {
        return delegate().get(cell, type);
    }

    @Override
    public void remove(String cell) {
        delegate().remove(cell);
    }

    @Override
    public List<String> cells() {
        return delegate().cells();
    }

    @Override
    public void append(Object logRecord, int sizeBytes) {
        delegate().append(logRecord, sizeBytes);
    }

    @Override
    public void truncate(long position) {
        delegate().truncate(position);
    }

    @Override
    public void discardBefore(long position) {
        delegate().discardBefore(position);
    }

    @Override
    public long firstPosition() {
        return delegate().firstPosition();
    }

    @Override
    public long endPosition() {
        return delegate().endPosition();
    }

    @Override
    public Object read(long position) {
        return delegate().read(position);
    }

    @Override
    public void sync(Message completion) {
        delegate().sync(completion);
    }

    @Override
    public void force() {
        delegate().force();
    }

    @Override
    public boolean isFailing() {
        return delegate().isFailing();
    }

    @Override
    public boolean isFull() {
        return delegate().isFull();
    }

    @Override
    public void expectErrors() {
        delegate().expectErrors();
    }

    @Override
    public @Nullable WriteCache writeCache(Function<Storage, WriteCache> factory) {
        return delegate().writeCache(factory);
    }
}
