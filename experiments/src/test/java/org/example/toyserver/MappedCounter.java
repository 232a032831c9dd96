package org.example.toyserver;

import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel.MapMode;

/** Stores 1 in a mapped file after a second, forces it, and then stores 2. After a restart, it only logs the value. */
public final class MappedCounter {
    private MappedCounter() {}

    public static void main(String[] args) throws Exception {
        try (RandomAccessFile file = new RandomAccessFile("counter", "rw")) {
            boolean isNew = file.length() == 0;
            MappedByteBuffer counter = file.getChannel().map(MapMode.READ_WRITE, 0, 8);
            if (isNew) {
                counter.force();
                Thread.sleep(1000);
                count(counter);
            } else {
                System.out.println("found " + counter.getInt(0));
            }
        }
        Thread.currentThread().join();
    }

    private static void count(MappedByteBuffer counter) {
        counter.putInt(0, 1);
        try {
            counter.force();
            System.out.println("forced");
        } catch (UncheckedIOException e) {
            System.out.println("failed");
        }
        counter.putInt(0, 2);
    }
}
