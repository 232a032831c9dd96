package dev.lockstep.network;

import dev.lockstep.host.DropReason;
import dev.lockstep.host.Postponed;
import dev.lockstep.host.Transmission;
import java.util.Map;
import java.util.TreeMap;

/**
 * A reliable stream between each pair, as TCP gives. What is lost or damaged is sent again, and what was sent later waits for
 * it. Each repetition leaves at a time of its own and meets the link as it is then, so what was sent into a partition is late
 * and not lost, if the partition ends in time.
 *
 * <ul>
 *   <li>A sender that hears of an arrival repeats at once all that is missing and was sent before what arrived, as with
 *       selective acknowledgements (RFC 2018, RFC 8985). So where later messages flow, a loss costs about a round trip.
 *   <li>Else it repeats the oldest missing message after a timeout (RFC 6298, 5.4). There is one timer for each stream, which
 *       begins anew when something arrives (5.3). The timeout doubles each time (5.5) until something arrives.
 *   <li>From a timeout until it hears of an arrival, a sender sends nothing but this message: its window is closed but for
 *       one (RFC 5681, 3.1). So when a partition ends, all wait for the next repetition.
 *   <li>After so many repetitions without an answer the connection breaks, in both directions. What was under way in it is
 *       lost, for the reason that its oldest message was; what is sent later begins a new stream.
 * </ul>
 *
 * <p>A connection ends with the process at either end, too: what is sent after a crash or a restart is a new stream. Of the
 * old one arrives what nothing was missing before. Nobody repeats the rest: the machine that would have to is down, or has
 * nobody any more to whom it would hand it.
 *
 * <p>Left out: acknowledgements are never lost and take the mean delay; each message is one segment; nothing is repeated that
 * was only late; there is no handshake, no slow start, no limit of what a sender keeps, and no tail loss probe; repetitions do
 * not queue at the sender's card again.
 */
final class InOrderTransport implements Transport {

    /** An arrival in the past delays no later message. The margin is for real threads, whose sends are not ordered by time. */
    private static final long EXPIRY_NANOS = 1_000_000_000;

    private final Line line;
    private final RoundTrips roundTrips;
    private final PairTable lastArrival = new PairTable();

    /** The streams in which something is missing, by {@link #key}. */
    private final Map<Long, StreamRepair> repairs = new TreeMap<>();

    InOrderTransport(Line line, RoundTrips roundTrips) {
        this.line = line;
        this.roundTrips = roundTrips;
    }

    @Override
    public void carry(Transmission transmission, Flight flight) {
        lastArrival.expireBefore(transmission.sentNanos() - EXPIRY_NANOS);
        line.pass(flight);
        if (flight.arrives()) {
            long atNanos = lastArrival.advance(flight.from(), flight.to(), flight.arrivalNanos());
            if (atNanos != PairTable.HELD) {
                transmission.deliver(atNanos);
                return;
            }
        }
        Postponed message = roundTrips.attempts() == 0 ? null : transmission.postpone();
        if (message == null) {
            transmission.drop(flight.whyNot());
        } else {
            repairOf(flight.from(), flight.to()).add(message, flight);
        }
    }

    @Override
    public void disconnect(int node) {
        lastArrival.forget(node);
        repairs.values().removeIf(repair -> {
            boolean ends = repair.from() == node || repair.to() == node;
            if (ends) {
                repair.end(repair.to() == node ? DropReason.RECEIVER_DOWN : null);
            }
            return ends;
        });
    }

    @Override
    public long settlingNanos(long outageNanos) {
        return roundTrips.attempts() == 0 ? 0 : roundTrips.settlingNanos(outageNanos);
    }

    /** Nothing is missing in a stream any more. */
    void repaired(StreamRepair repair) {
        repairs.remove(key(repair.from(), repair.to()));
        lastArrival.release(repair.from(), repair.to(), repair.lastArrivalNanos());
    }

    /** A sender has given up. */
    void breakConnection(StreamRepair repair) {
        end(repair.from(), repair.to());
        end(repair.to(), repair.from());
    }

    private void end(int from, int to) {
        StreamRepair repair = repairs.remove(key(from, to));
        if (repair != null) {
            repair.end(null);
        }
        lastArrival.release(from, to, PairTable.NONE);
    }

    private StreamRepair repairOf(int from, int to) {
        StreamRepair repair = repairs.get(key(from, to));
        if (repair == null) {
            repair = new StreamRepair(this, line, roundTrips, from, to, lastArrival.hold(from, to));
            repairs.put(key(from, to), repair);
        }
        return repair;
    }

    private static long key(int from, int to) {
        return (long) from << 32 | to;
    }
}
