package dev.lockstep.network;

import static dev.lockstep.node.CongestionWindow.PACKET_BYTES;

import dev.lockstep.node.CongestionControl;
import dev.lockstep.node.CongestionWindow;
import dev.lockstep.node.ContentHash;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import org.jspecify.annotations.Nullable;

/**
 * Estimates by how much CUBIC would delay the messages of a link that has no congestion window, without affecting them. It
 * advances a {@link CongestionWindow} once per round trip instead of once per packet. A message is delayed by the rounds that it
 * waits for the window, by its slowest packet, and by the repair of its lost packets.
 */
final class ShadowWindow {

    private static final long PURPOSE = ContentHash.hash("network.shadowWindow");

    /** Bounds the work per message. Traffic beyond a backlog of this many round trips is ignored. */
    private static final int MAX_ROUNDS = 1_024;

    /** The inverse gain of the jitter estimate, as for RTTVAR in RFC 6298. */
    private static final int JITTER_SMOOTHING = 4;

    private final Shared shared;
    private final CongestionWindow window = new CongestionWindow(CongestionControl.CUBIC);

    private int to = -1;
    private int largestBytes;
    private boolean isLossy;

    /** The messages to other receivers since the last sampled one, which stands for them. */
    private int skipped;

    private long lastSentNanos;
    private long delayNanos;
    private long ackDelayNanos;
    private long timeoutNanos;
    private long jitterNanos;

    /** The start of the latest round, which is in the future if there is a backlog. */
    private long roundNanos;

    private double roundPackets;
    private double roundLosses;

    /** The packets lost since the last arrival. They occupy the window until a later one is acknowledged. */
    private double lostInARow;

    /** What all links of a network have in common. */
    record Shared(
            LinkDelays delays,
            RetransmissionTiming timing,
            @Nullable BurstLoss bursts,
            double nicNanosPerByte) {}

    ShadowWindow(Shared shared) {
        this.shared = shared;
    }

    /** Skips most messages of a broadcast, so it is kept small enough to be inlined. */
    void add(Flight flight, OmittedDelays omitted) {
        if (flight.to() == to || yieldsTo(flight)) {
            sample(flight, omitted);
        } else {
            skipped++;
        }
    }

    private void sample(Flight flight, OmittedDelays omitted) {
        int sizeBytes = flight.sizeBytes();
        long sentNanos = flight.sentNanos();
        // the first packets leave while the NIC transmits the others
        long startNanos = sentNanos - (long) (sizeBytes * shared.nicNanosPerByte);
        if (flight.to() != to) {
            connect(flight, startNanos);
        }
        observe(flight);
        if (startNanos >= roundNanos + roundTripNanos()) {
            endRound();
            window.resume(startNanos - Math.max(roundNanos, lastSentNanos), timeoutNanos);
            roundNanos = startNanos;
        }
        if (sizeBytes <= PACKET_BYTES && roundNanos <= startNanos && window.admits(roundPackets) && flight.arrives()) {
            roundPackets++;
        } else {
            transfer(flight, roundNanos > startNanos, omitted);
        }
        skipped = 0;
        lastSentNanos = sentNanos;
    }

    /** Handles a message that the two models treat differently. Those that wait are combined into full packets. */
    private void transfer(Flight flight, boolean waits, OmittedDelays omitted) {
        double fullPackets = (double) flight.sizeBytes() / PACKET_BYTES;
        double packets = waits ? fullPackets : Math.max(1, Math.ceil(fullPackets));
        if (fullPackets > 1) {
            omitted.addLargeMessage();
        }
        if (!flight.arrives()) {
            lose(flight, packets, omitted);
        }
        send(flight, packets);
        if (roundNanos > flight.sentNanos() || packets > 1) {
            report(flight, Math.max(1, Math.min(packets, window.packets())), omitted);
        }
    }

    /** Returns whether the sampled link is idle, or less exposed than that of a message. */
    private boolean yieldsTo(Flight flight) {
        return to < 0
                || flight.sentNanos() - lastSentNanos > timeoutNanos
                || flight.sizeBytes() / 2 > largestBytes
                || (!isLossy && flight.lossProbability() > 0);
    }

    private void connect(Flight flight, long nowNanos) {
        to = flight.to();
        delayNanos = (long) shared.delays.meanNanos(flight.from(), to, nowNanos);
        ackDelayNanos = shared.timing.ackDelayNanos(flight.from(), to, nowNanos);
        timeoutNanos = Math.max(1, shared.timing.timeoutNanos(flight.from(), to, nowNanos, 0));
        window.reconnect();
        skipped = flight.sizeBytes() / 2 > largestBytes ? 0 : skipped;
        largestBytes = 0;
        roundNanos = nowNanos;
        roundPackets = 0;
        roundLosses = 0;
    }

    private void observe(Flight flight) {
        largestBytes = Math.max(largestBytes, flight.sizeBytes());
        isLossy = flight.lossProbability() > 0;
        if (flight.arrives()) {
            long nanos = flight.arrivalNanos() - flight.sentNanos();
            jitterNanos += (Math.abs(nanos - delayNanos) - jitterNanos) / JITTER_SMOOTHING;
            delayNanos = nanos;
            lostInARow = 0;
        }
    }

    /** Applies the loss of a message. If the rest of the window is lost too, the link stalls until a timeout. */
    private void lose(Flight flight, double packets, OmittedDelays omitted) {
        BurstLoss bursts = shared.bursts;
        double loss = Math.max(flight.lossProbability(), bursts == null ? 0 : bursts.lossInBad());
        double lost = 1 + Math.max(0, packets - 1) * loss;
        if (Draws.happens(flight.draw(PURPOSE), Math.min(1, packets))) {
            roundLosses += lost;
        }
        // a sparse link waits for the timeout in both models
        long gapNanos = flight.sentNanos() - lastSentNanos;
        if (gapNanos < timeoutNanos && lostInARow < window.packets()) {
            double stalls = (1 + skipped) * StrictMath.pow(loss, Math.max(0, window.packets() - lostInARow - 1));
            omitted.add(flight.submittedNanos(), (double) timeoutNanos, stalls, stalls * timeoutNanos);
        }
        lostInARow += lost;
    }

    /** Adds packets to the rounds. The first shares the outcome of the message, and the others are lost at random. */
    private void send(Flight flight, double packets) {
        double loss = packets > 1 ? packetLoss(flight) * (1 - 1 / packets) : 0;
        double left = packets;
        for (int round = 0; roundNanos - flight.sentNanos() < (double) MAX_ROUNDS * roundTripNanos(); round++) {
            double taken = Math.min(left, window.packets() - roundPackets);
            roundPackets += taken;
            left -= taken;
            if (loss > 0 && Draws.happens(Mix.mix(flight.draw(PURPOSE), round), anyOf(taken, loss))) {
                roundLosses++;
            }
            if (left <= 0 || round == MAX_ROUNDS) {
                return;
            }
            endRound();
            roundNanos += roundTripNanos();
        }
    }

    /** Applies the acknowledgements and losses of a round. */
    private void endRound() {
        boolean timesOut = roundLosses > 0 && roundLosses >= roundPackets;
        window.sent(roundPackets);
        window.acknowledged(roundPackets, roundLosses > 0, roundNanos + roundTripNanos());
        if (roundLosses > 0) {
            window.lost();
        }
        if (timesOut) {
            window.timedOut();
        }
        roundPackets = 0;
        roundLosses = 0;
    }

    /** Records the possible delays of a message, given the number of its packets in the last round trip. */
    private void report(Flight flight, double packets, OmittedDelays omitted) {
        double waitNanos = (double) Math.max(0, roundNanos - flight.sentNanos());
        // the maximum of n delays with an exponential tail grows as ln n
        double extraNanos = waitNanos
                + (packets > 1 && jitterNanos >= JITTER_SMOOTHING ? jitterNanos * StrictMath.log(packets) : 0);
        double repair = anyOf(packets - 1, packetLoss(flight));
        // only a timeout may repair the last packet, a retransmission, or a burst that begins during the wait
        BurstLoss bursts = shared.bursts;
        double burst = bursts == null
                ? 0
                : bursts.meanLoss()
                        + bursts.lossInBad() * waitNanos / bursts.meanGood().toNanos();
        double timeout = Math.min(1, (1 + repair) * flight.lossProbability() + burst);
        addOutcome(flight, extraNanos, 1 - repair, omitted);
        addOutcome(flight, extraNanos + roundTripNanos(), repair, omitted);
        addOutcome(flight, extraNanos + timeoutNanos, timeout, omitted);
    }

    private void addOutcome(Flight flight, double extraNanos, double probability, OmittedDelays omitted) {
        double messages = probability * (1 + skipped);
        double gapNanos = (double) Math.max(0, flight.sentNanos() - lastSentNanos);
        double linkNanos = Math.min(gapNanos, extraNanos + roundTripNanos());
        omitted.add(flight.submittedNanos(), extraNanos, messages, messages * linkNanos);
    }

    /** Returns the probability that a packet is lost while others of its message arrive. */
    private double packetLoss(Flight flight) {
        BurstLoss bursts = shared.bursts;
        return flight.lossProbability()
                + (bursts == null
                        ? 0
                        : bursts.lossInGood() + bursts.badShare() * bursts.lossInBad() * (1 - bursts.lossInBad()));
    }

    /** Returns an upper bound on the probability that any of several packets is lost. */
    private static double anyOf(double packets, double loss) {
        return Math.min(1, packets * loss);
    }

    private long roundTripNanos() {
        return Math.max(1, delayNanos + ackDelayNanos);
    }
}
