package dev.lockstep.threads.files;

import dev.lockstep.threads.scheduler.Incarnation;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;

/** The contents of a file of the class path. It keeps one block in memory and no real file open, so a crash has nothing to release. */
final class HostContent implements Content.Source {
    private static final int BLOCK_BYTES = 16 * 1024;

    final File file;

    private final long length;
    private byte[] block = new byte[0];
    private long blockStart = -1;

    HostContent(File file) {
        this.file = file;
        length = file.length();
    }

    @Override
    public long size() {
        return length;
    }

    @Override
    public int read(long offset, ByteBuffer target) {
        int count = (int) Math.max(0, Math.min(target.remaining(), length - offset));
        for (int done = 0; done < count; ) {
            int inBlock = (int) ((offset + done) % BLOCK_BYTES);
            load(offset + done - inBlock);
            int part = Math.min(count - done, BLOCK_BYTES - inBlock);
            target.put(block, inBlock, part);
            done += part;
        }
        return count;
    }

    private void load(long start) {
        if (start == blockStart) {
            return;
        }
        block = new byte[(int) Math.min(BLOCK_BYTES, length - start)];
        try (RandomAccessFile in = new RandomAccessFile(file, "r")) {
            in.seek(start);
            in.readFully(block);
            blockStart = start;
        } catch (IOException e) {
            throw Incarnation.current()
                    .reject("its class path has changed during the run (" + e
                            + "); run it again once the build has finished");
        }
    }
}
