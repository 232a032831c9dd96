package dev.lockstep.threads.jdk.rewritten;

import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousChannel;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.CompletionHandler;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** An asynchronous channel that runs the operations of a {@link FileChannel} on a thread pool, as the JDK does on Linux. */
@Replaces(AsynchronousFileChannel.class)
public abstract class GuestAsynchronousFileChannel implements AsynchronousChannel {
    protected GuestAsynchronousFileChannel() {}

    public static GuestAsynchronousFileChannel open(Path file, OpenOption... options) throws IOException {
        return open(file, new LinkedHashSet<>(Arrays.asList(options)), null);
    }

    public static GuestAsynchronousFileChannel open(
            Path file,
            Set<? extends OpenOption> options,
            @Nullable ExecutorService executor,
            FileAttribute<?>... attributes)
            throws IOException {
        if (options.contains(StandardOpenOption.APPEND)) {
            throw new UnsupportedOperationException("APPEND not allowed");
        }
        // unlike FileChannel.open, this returns a channel that an interrupt does not close
        FileChannel channel = (FileChannel) Files.newByteChannel(file, options, attributes);
        return new Pooled(channel, options, executor != null ? executor : Pooled.DEFAULT_POOL);
    }

    public abstract long size() throws IOException;

    public abstract GuestAsynchronousFileChannel truncate(long size) throws IOException;

    public abstract void force(boolean metaData) throws IOException;

    public abstract <A> void lock(
            long position, long size, boolean shared, A attachment, CompletionHandler<FileLock, ? super A> handler);

    public final <A> void lock(A attachment, CompletionHandler<FileLock, ? super A> handler) {
        lock(0, Long.MAX_VALUE, false, attachment, handler);
    }

    public abstract Future<FileLock> lock(long position, long size, boolean shared);

    public final Future<FileLock> lock() {
        return lock(0, Long.MAX_VALUE, false);
    }

    public abstract FileLock tryLock(long position, long size, boolean shared) throws IOException;

    public final FileLock tryLock() throws IOException {
        return tryLock(0, Long.MAX_VALUE, false);
    }

    public abstract <A> void read(
            ByteBuffer target, long position, A attachment, CompletionHandler<Integer, ? super A> handler);

    public abstract Future<Integer> read(ByteBuffer target, long position);

    public abstract <A> void write(
            ByteBuffer source, long position, A attachment, CompletionHandler<Integer, ? super A> handler);

    public abstract Future<Integer> write(ByteBuffer source, long position);

    private static final class Pooled extends GuestAsynchronousFileChannel {
        static final ExecutorService DEFAULT_POOL = Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task);
            thread.setDaemon(true);
            return thread;
        });

        private final FileChannel channel;
        private final ExecutorService executor;
        private final boolean isReadable;
        private final boolean isWritable;

        Pooled(FileChannel channel, Set<? extends OpenOption> options, ExecutorService executor) {
            this.channel = channel;
            this.executor = executor;
            isWritable = options.contains(StandardOpenOption.WRITE);
            isReadable = options.contains(StandardOpenOption.READ) || !isWritable;
        }

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public GuestAsynchronousFileChannel truncate(long size) throws IOException {
            channel.truncate(size);
            return this;
        }

        @Override
        public void force(boolean metaData) throws IOException {
            channel.force(metaData);
        }

        @Override
        public <A> void lock(
                long position,
                long size,
                boolean shared,
                A attachment,
                CompletionHandler<FileLock, ? super A> handler) {
            submit(locking(position, size, shared), attachment, handler);
        }

        @Override
        public Future<FileLock> lock(long position, long size, boolean shared) {
            return executor.submit(locking(position, size, shared));
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) throws IOException {
            return channel.tryLock(position, size, shared);
        }

        @Override
        public <A> void read(
                ByteBuffer target, long position, A attachment, CompletionHandler<Integer, ? super A> handler) {
            submit(reading(target, position), attachment, handler);
        }

        @Override
        public Future<Integer> read(ByteBuffer target, long position) {
            return executor.submit(reading(target, position));
        }

        @Override
        public <A> void write(
                ByteBuffer source, long position, A attachment, CompletionHandler<Integer, ? super A> handler) {
            submit(writing(source, position), attachment, handler);
        }

        @Override
        public Future<Integer> write(ByteBuffer source, long position) {
            return executor.submit(writing(source, position));
        }

        @Override
        public boolean isOpen() {
            return channel.isOpen();
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }

        /** Takes the lock at once, so that an overlap is thrown to the caller. */
        private Callable<FileLock> locking(long position, long size, boolean shared) {
            try {
                FileLock lock = channel.lock(position, size, shared);
                return () -> lock;
            } catch (IOException e) {
                return () -> {
                    throw e;
                };
            }
        }

        private Callable<Integer> reading(ByteBuffer target, long position) {
            if (position < 0 || target.isReadOnly()) {
                throw new IllegalArgumentException(
                        "position=" + position + " must not be negative, and the buffer must be writable");
            }
            if (!isReadable) {
                throw new NonReadableChannelException();
            }
            return () -> channel.read(target, position);
        }

        private Callable<Integer> writing(ByteBuffer source, long position) {
            if (position < 0) {
                throw new IllegalArgumentException("position=" + position + " must not be negative");
            }
            if (!isWritable) {
                throw new NonWritableChannelException();
            }
            return () -> channel.write(source, position);
        }

        private <V, A> void submit(Callable<V> operation, A attachment, CompletionHandler<V, ? super A> handler) {
            Objects.requireNonNull(handler);
            executor.execute(() -> {
                V result;
                try {
                    result = operation.call();
                } catch (Exception e) {
                    handler.failed(e, attachment);
                    return;
                }
                handler.completed(result, attachment);
            });
        }
    }
}
