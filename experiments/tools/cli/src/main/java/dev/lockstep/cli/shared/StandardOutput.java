package dev.lockstep.cli.shared;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Standard output that reports failed writes, which {@link System#out} hides. A closed pipe is not a failure: its reader, such
 * as {@code head}, has what it needs.
 */
public final class StandardOutput extends OutputStream {

    private final OutputStream target;
    private boolean isPipeClosed;
    private volatile @Nullable IOException failure;

    StandardOutput(OutputStream target) {
        this.target = target;
    }

    /** Returns the standard output of this process. */
    public static StandardOutput ofProcess() {
        return new StandardOutput(new FileOutputStream(FileDescriptor.out));
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
        if (isPipeClosed) {
            return;
        }
        try {
            target.write(bytes, offset, length);
        } catch (IOException e) {
            isPipeClosed = isClosedPipe(e);
            if (!isPipeClosed) {
                failure = e;
                throw e;
            }
        }
    }

    /** Returns the exception from a failed write, or null if no write has failed. */
    @Nullable
    public IOException failure() {
        return failure;
    }

    /**
     * Returns the exit code, replacing a verdict with {@code BAD_INPUT} if the result could not be written to
     * {@code out}.
     */
    static int exitCode(int exitCode, PrintStream out) {
        return ExitCode.hasResult(exitCode) && out.checkError() ? ExitCode.BAD_INPUT : exitCode;
    }

    /** Flushes the output of a finished command, reports if any of it was lost, and returns the final exit code. */
    public static int finish(int exitCode, Terminal terminal, Supplier<@Nullable IOException> failure) {
        if (terminal.out().checkError()) {
            IOException cause = failure.get();
            terminal.err()
                    .println("lockstep: standard output cannot be written"
                            + (cause == null ? "" : ": " + cause.getMessage()));
        }
        return exitCode(exitCode, terminal.out());
    }

    private static boolean isClosedPipe(IOException e) {
        String message = String.valueOf(e.getMessage());
        // Windows: "The pipe is being closed" or "The pipe has been ended"
        return message.contains("pipe") || message.equals(closedPipeMessage());
    }

    /** Returns the message of a closed-pipe error by provoking one. Java reports EPIPE only as localized text. */
    private static @Nullable String closedPipeMessage() {
        try {
            Pipe pipe = Pipe.open();
            try (Pipe.SinkChannel sink = pipe.sink()) {
                pipe.source().close();
                sink.write(ByteBuffer.allocate(1));
            }
            return null;
        } catch (IOException e) {
            return e.getMessage();
        }
    }
}
