package dev.lockstep.scenario;

import dev.lockstep.data.Quantities;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The check that every acknowledged message is processed. Both events identify the message by the field {@code id}, and
 * either may come first.
 *
 * @param sent the event that a producer emits when a message has been acknowledged
 * @param received the event that a consumer emits when it has processed a message
 * @param duplicates whether a message may be processed more than once
 * @param order whether first deliveries must follow the order of their producer, for each value of the optional field
 *     {@code key} of {@code sent}. That is the order of its acknowledgements, or of the integer field {@code sequence}
 * @param within how long a message may be missing after it was sent, the last fault has healed, and the messages ahead
 *     of it have stopped arriving; null for no deadline, so that a loss must persist for five more minutes
 */
public record Delivery(
        String sent,
        String received,
        boolean duplicates,
        boolean order,
        @Nullable Duration within) {

    /** The {@code delivery} check: every message that an application has acknowledged is processed. */
    public static final String NAME = "delivery";

    /** Validates the fields. */
    public Delivery {
        Checks.requireOtherEvent("received", received, "sent", sent);
        if (within != null) {
            Quantities.requirePositive("within", within);
        }
    }

    /** Returns the check of the events {@code sent} and {@code received}, which allows duplicates and any order. */
    public static Delivery defaults() {
        return new Delivery("sent", "received", true, false, null);
    }

    /** Returns a copy that forbids duplicates. */
    public Delivery withoutDuplicates() {
        return new Delivery(sent, received, false, order, within);
    }

    /** Returns a copy that checks the order. */
    public Delivery withOrder() {
        return new Delivery(sent, received, duplicates, true, within);
    }

    /** Returns a copy with another time limit. */
    public Delivery withWithin(Duration longest) {
        return new Delivery(sent, received, duplicates, order, longest);
    }
}
