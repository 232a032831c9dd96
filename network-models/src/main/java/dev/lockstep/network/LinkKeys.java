package dev.lockstep.network;

/** Keys of directed pairs of nodes for hash maps. */
final class LinkKeys {

    /** Exceeds every node id, and spreads the senders over the buckets. */
    private static final long STRIDE = 0x9E3779B9L;

    private LinkKeys() {}

    /** Returns a key that ascends by sender and then by receiver, so that a multicast visits nearby buckets. */
    static long of(int from, int to) {
        return from * STRIDE + to;
    }
}
