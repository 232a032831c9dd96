package dev.lockstep.threads.files;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;

/** A lock on a region of a file. It is valid while the inode lists it. */
final class NodeFileLock extends FileLock {
    private final Inode inode;

    NodeFileLock(FileChannel channel, Inode inode, long position, long size, boolean shared) {
        super(channel, position, size, shared);
        this.inode = inode;
    }

    @Override
    public boolean isValid() {
        return inode.locks.contains(this);
    }

    @Override
    public void release() throws IOException {
        if (!channel().isOpen()) {
            throw new ClosedChannelException();
        }
        inode.locks.remove(this);
    }
}
