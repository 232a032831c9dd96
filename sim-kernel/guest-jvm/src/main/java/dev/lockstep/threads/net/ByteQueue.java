package dev.lockstep.threads.net;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** A FIFO queue of bytes that allocates only as much as it has held. */
final class ByteQueue {
    private byte[] array = Segment.NO_DATA;
    private int head;
    private int tail;

    int size() {
        return tail - head;
    }

    void add(ByteBuffer source, int count) {
        if (count > array.length - tail) {
            int needed = size() + count;
            byte[] target = needed > array.length / 2 ? new byte[Math.max(256, 2 * needed)] : array;
            System.arraycopy(array, head, target, 0, size());
            array = target;
            tail -= head;
            head = 0;
        }
        source.get(array, tail, count);
        tail += count;
    }

    void moveTo(ByteBuffer target, int count) {
        target.put(array, head, count);
        drop(count);
    }

    void drop(int count) {
        head += count;
        if (head == tail) {
            head = 0;
            tail = 0;
        }
    }

    byte[] copy(int offset, int count) {
        return count == 0 ? Segment.NO_DATA : Arrays.copyOfRange(array, head + offset, head + offset + count);
    }
}
