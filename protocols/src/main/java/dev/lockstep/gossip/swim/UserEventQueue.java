package dev.lockstep.gossip.swim;

import java.util.Arrays;

/** The user events that a member has yet to retransmit, in order of priority: fewest transmissions, then newest. */
final class UserEventQueue {

    private static final class Queued {
        final UserEvent event;
        final long sequence;
        int transmissions;

        Queued(UserEvent event, long sequence) {
            this.event = event;
            this.sequence = sequence;
        }

        boolean precedes(Queued other) {
            return transmissions == other.transmissions
                    ? sequence > other.sequence
                    : transmissions < other.transmissions;
        }
    }

    private final int capacity;

    /** The events are in {@code [start, end)}, with the next to send last. */
    private Queued[] queue = {};

    private int start;
    private int end;
    private long sequence;

    UserEventQueue(int capacity) {
        this.capacity = capacity;
    }

    boolean isEmpty() {
        return start == end;
    }

    /** Adds an event. A full queue drops the event with the lowest priority. */
    void add(UserEvent event) {
        if (end == queue.length) {
            queue = Arrays.copyOfRange(queue, start, end + (end - start) / 2 + 4);
            end -= start;
            start = 0;
        }
        queue[end++] = new Queued(event, sequence++);
        start = Math.max(start, end - capacity);
    }

    /** Returns the first events that fit, counts their transmission, and removes those that have reached the limit. */
    UserEvent[] transmit(int freeBytes, int maxTransmissions) {
        int first = end;
        for (int left = freeBytes; first > start && queue[first - 1].event.wireBytes() <= left; first--) {
            left -= queue[first - 1].event.wireBytes();
        }
        UserEvent[] events = new UserEvent[end - first];
        Queued[] kept = new Queued[events.length];
        int count = 0;
        for (int i = 0; i < events.length; i++) {
            Queued sent = queue[--end];
            events[i] = sent.event;
            if (++sent.transmissions < maxTransmissions) {
                kept[count++] = sent;
            }
        }
        merge(kept, count);
        return events;
    }

    /** Puts back events that are in order of priority. Those that overtake them move in blocks. */
    private void merge(Queued[] sent, int count) {
        int unmoved = end;
        for (int i = 0; i < count; i++) {
            int ahead = firstAheadOf(sent[i], unmoved);
            int gap = count - i;
            if (ahead < unmoved) {
                System.arraycopy(queue, ahead, queue, ahead + gap, unmoved - ahead);
                unmoved = ahead;
            }
            queue[ahead + gap - 1] = sent[i];
        }
        end += count;
    }

    /** Returns the lowest position below a limit whose event precedes the given one, or else the limit. */
    private int firstAheadOf(Queued sent, int limit) {
        int low = start;
        int high = limit;
        // usually none does, which the first probe shows
        for (int probe = high - 1; low < high; probe = (low + high) >>> 1) {
            if (queue[probe].precedes(sent)) {
                high = probe;
            } else {
                low = probe + 1;
            }
        }
        return low;
    }
}
