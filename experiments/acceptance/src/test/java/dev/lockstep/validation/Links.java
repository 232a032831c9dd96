package dev.lockstep.validation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/** The links between the members of a real etcd cluster: which pairs are cut, and how fast each member can send. */
final class Links {

    private final long bytesPerSecond;
    private final long[] busyUntilNanos;
    private final boolean[][] cut;
    private CompletableFuture<Void> healed = new CompletableFuture<>();

    /** With {@code bytesPerSecond} 0, bandwidth is unlimited. */
    Links(int members, long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
        busyUntilNanos = new long[members];
        Arrays.fill(busyUntilNanos, System.nanoTime());
        cut = new boolean[members][members];
    }

    /** Holds the data between two members, in both directions, until {@link #heal}. No connection is reset. */
    synchronized void cut(int one, int other) {
        cut[one][other] = true;
        cut[other][one] = true;
    }

    synchronized void heal() {
        Arrays.stream(cut).forEach(row -> Arrays.fill(row, false));
        healed.complete(null);
        healed = new CompletableFuture<>();
    }

    private synchronized CompletableFuture<Void> whenOpen(int one, int other) {
        return cut[one][other] ? healed : CompletableFuture.completedFuture(null);
    }

    /** Queues bytes behind all that the member has sent to anyone, and returns when the last of them leaves. */
    synchronized long transmit(int member, int bytes, long nowNanos) {
        if (bytesPerSecond == 0) {
            return nowNanos;
        }
        busyUntilNanos[member] = Math.max(busyUntilNanos[member], nowNanos) + bytes * 1_000_000_000L / bytesPerSecond;
        return busyUntilNanos[member];
    }

    /**
     * A new connection to a member. All members connect from one address, so the other end is recognized by the header in
     * which etcd sends its peer URL. Requests without that header, such as probes, carry no Raft messages.
     */
    DelayProxy.Connection connectionTo(int target, List<String> peerUrls) {
        return new DelayProxy.Connection() {
            private volatile int source = -1;

            @Override
            public long departureNanos(byte[] data, boolean towardsTarget) {
                if (source < 0 && towardsTarget) {
                    source = sender(data, peerUrls);
                }
                if (source < 0) {
                    return System.nanoTime();
                }
                whenOpen(source, target).join();
                return transmit(towardsTarget ? source : target, data.length, System.nanoTime());
            }
        };
    }

    /** The index of the member that sent this HTTP request, or -1. */
    static int sender(byte[] request, List<String> peerUrls) {
        String text = new String(request, ISO_8859_1).toLowerCase(Locale.ROOT);
        for (int i = 0; i < peerUrls.size(); i++) {
            if (text.contains("x-peerurls: " + peerUrls.get(i) + "\r\n")) {
                return i;
            }
        }
        return -1;
    }
}
