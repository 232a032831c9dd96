package dev.lockstep.network;

import static dev.lockstep.node.CongestionWindow.PACKET_BYTES;
import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.node.CongestionWindow;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Compares what lossy links without a congestion window carry with what loss-based TCP could sustain. Each sender has a few
 * meters. Receivers that share one compete for it by a majority vote on bytes (Boyer and Moore), so memory is linear in the number
 * of nodes, and the result is a lower bound. Lanes have different senders, so they share no state.
 */
final class LossyLinkMeter {

    private static final int METERS_PER_SENDER = 16;

    /** The sustainable rate is an average, so it applies only to an interval with this many round trips and losses. */
    private static final int MIN_ROUND_TRIPS = 20;

    private static final int MIN_LOSSES = 3;

    private final LinkDelays delays;
    private final @Nullable BurstLoss bursts;
    private final @Nullable Meter[] @Nullable [] meters;

    LossyLinkMeter(LinkDelays delays, @Nullable BurstLoss bursts, int nodes) {
        this.delays = delays;
        this.bursts = bursts;
        this.meters = new Meter[nodes][];
    }

    /** Returns whether a message that has passed the link stages was exposed to loss, and arrives. */
    boolean counts(Flight flight) {
        return (flight.lossProbability() > 0 || bursts != null) && flight.arrives();
    }

    void record(Flight flight) {
        @Nullable Meter[] ofSender = meters[flight.from()];
        if (ofSender == null) {
            ofSender = new Meter[METERS_PER_SENDER];
            meters[flight.from()] = ofSender;
        }
        int slot = flight.to() % METERS_PER_SENDER;
        Meter meter = ofSender[slot];
        if (meter == null) {
            meter = new Meter();
            ofSender[slot] = meter;
        }
        meter.add(flight);
    }

    /** Returns the highest ratio of a link's rate to the sustainable rate, or 0 if none exceeded it. */
    double excess() {
        return Arrays.stream(meters)
                .filter(Objects::nonNull)
                .flatMap(Arrays::stream)
                .mapToDouble(meter -> meter == null ? 0 : meter.excess())
                .max()
                .orElse(0);
    }

    /** The traffic of one link in the current interval. */
    private final class Meter {
        private int from;
        private int to = -1;
        private long votes;
        private long startNanos;
        private long endNanos;
        private long lengthNanos;
        private double packets;
        private double randomLosses;
        private long shortestDelayNanos;
        private long lastArrivalNanos;
        private double earlierExcess;

        void add(Flight flight) {
            if (flight.sentNanos() >= endNanos) {
                boolean needsMoreLosses =
                        flight.sentNanos() < endNanos + lengthNanos && losses() < MIN_LOSSES && ratio() > 1;
                if (needsMoreLosses) {
                    endNanos += lengthNanos;
                } else {
                    restart(flight);
                }
            }
            if (flight.to() != to) {
                votes -= flight.sizeBytes();
                if (votes >= 0) {
                    return;
                }
                restart(flight);
            }
            double added = (double) flight.sizeBytes() / PACKET_BYTES;
            votes += flight.sizeBytes();
            packets += added;
            randomLosses += added * flight.lossProbability();
            long delayNanos = flight.arrivalNanos() - flight.sentNanos();
            shortestDelayNanos = Math.min(shortestDelayNanos, delayNanos);
            lastArrivalNanos = Math.max(lastArrivalNanos, flight.arrivalNanos());
        }

        private void restart(Flight flight) {
            earlierExcess = excess();
            from = flight.from();
            to = flight.to();
            startNanos = flight.sentNanos();
            lengthNanos =
                    (long) Math.max(NANOS_PER_SECOND, MIN_ROUND_TRIPS * 2 * delays.meanNanos(from, to, startNanos));
            endNanos = startNanos + lengthNanos;
            votes = 0;
            packets = 0;
            randomLosses = 0;
            shortestDelayNanos = Long.MAX_VALUE;
            lastArrivalNanos = 0;
        }

        double excess() {
            double ratio = losses() < MIN_LOSSES ? 0 : ratio();
            return ratio > 1 ? Math.max(earlierExcess, ratio) : earlierExcess;
        }

        private double ratio() {
            if (packets < MIN_ROUND_TRIPS) {
                return 0;
            }
            double delayNanos = Math.max(delays.meanNanos(from, to, startNanos), (double) shortestDelayNanos);
            double roundTripSeconds = (delayNanos + delays.meanNanos(to, from, startNanos)) / NANOS_PER_SECOND;
            double rate = packets
                    * PACKET_BYTES
                    * NANOS_PER_SECOND
                    / (Math.max(endNanos, lastArrivalNanos - shortestDelayNanos) - startNanos);
            return rate / CongestionWindow.sustainableRate(losses() / packets, roundTripSeconds);
        }

        /** Returns the expected number of loss events. A burst is one event, if it hits any packet. */
        private double losses() {
            if (bursts == null || packets == 0) {
                return randomLosses;
            }
            double nanos = (double) (endNanos - startNanos);
            double hitsPerBurst = packets / nanos * bursts.meanBad().toNanos() * bursts.lossInBad();
            double count = nanos * bursts.badShare() / bursts.meanBad().toNanos();
            return randomLosses + packets * bursts.lossInGood() + count * hitsPerBurst / (1 + hitsPerBurst);
        }
    }
}
