package dev.lockstep.cost;

import dev.lockstep.random.Mix;

/**
 * A fixed reference workload against which simulator costs are normalized. It mimics a simulation without sharing any
 * of its code: each step pops the earliest event from a heap, allocates a message, updates the state of the destination
 * node and pushes a new event.
 *
 * <p>Stored costs are relative to this workload, so any change to it must increment {@link #VERSION}.
 */
final class CalibrationLoad {

    /** Costs measured against different versions are not comparable. */
    static final int VERSION = 1;

    private static final int PENDING = 1 << 10;
    private static final int NODES = 1 << 11;
    private static final int LONGS_PER_NODE = 32;
    private static final int TIME_BITS = 20;

    private final long[] heap = new long[PENDING];
    private final long[] states = new long[NODES * LONGS_PER_NODE];
    private final Envelope[] envelopes = new Envelope[PENDING];
    private int size;
    private long now;

    private record Envelope(int from, int to, long content) {}

    /** Creates the workload with its initial events pending. */
    CalibrationLoad() {
        for (int i = 0; i < PENDING; i++) {
            envelopes[i] = new Envelope(i, i % NODES, i);
            push(Mix.key(i, 0, 0, 0, 0) >>> (Long.SIZE - TIME_BITS) << TIME_BITS | i);
        }
    }

    /** Runs the given number of steps and returns a checksum that depends on all of them. */
    long run(int steps) {
        long sum = 0;
        for (int step = 0; step < steps; step++) {
            sum = sum * 31 + step();
        }
        return sum;
    }

    private long step() {
        long event = pop();
        now = event >>> TIME_BITS;
        int slot = (int) (event & (PENDING - 1));
        Envelope envelope = envelopes[slot];
        long random = Mix.key(envelope.content, now, envelope.from, envelope.to, 0);
        int base = envelope.to * LONGS_PER_NODE;
        for (int i = 0; i < LONGS_PER_NODE; i += 8) {
            states[base + i] += random ^ states[base + i + 1];
        }
        envelopes[slot] = new Envelope(envelope.to, (int) (random >>> 1) & (NODES - 1), random ^ states[base]);
        push(((now + 1 + (random >>> (Long.SIZE - TIME_BITS / 2))) << TIME_BITS) | slot);
        return random;
    }

    private void push(long event) {
        int index = size++;
        while (index > 0 && heap[(index - 1) / 2] > event) {
            heap[index] = heap[(index - 1) / 2];
            index = (index - 1) / 2;
        }
        heap[index] = event;
    }

    private long pop() {
        long first = heap[0];
        long last = heap[--size];
        int index = 0;
        for (int child = 1; child < size; child = 2 * index + 1) {
            if (child + 1 < size && heap[child + 1] < heap[child]) {
                child++;
            }
            if (heap[child] >= last) {
                break;
            }
            heap[index] = heap[child];
            index = child;
        }
        heap[index] = last;
        return first;
    }
}
