package dev.lockstep.sweep;

import dev.lockstep.data.BitRate;
import dev.lockstep.data.ByteSize;
import dev.lockstep.data.DurationText;
import dev.lockstep.node.Internal;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A kind of quantity with units. Values are integers in the smallest unit, so values written in different units can be
 * compared.
 */
@Internal
public enum Quantity {
    /** A duration in nanoseconds. */
    DURATION {
        @Override
        long parse(String text) {
            return DurationText.parseNanos(text);
        }

        @Override
        String format(long amount) {
            return DurationText.formatNanos(amount);
        }
    },
    /** A size in bytes. */
    SIZE {
        @Override
        long parse(String text) {
            return ByteSize.parse(text).bytes();
        }

        @Override
        String format(long amount) {
            return new ByteSize(amount).toString();
        }
    },
    /** A data rate in bits per second. */
    RATE {
        @Override
        long parse(String text) {
            return BitRate.parse(text).bitsPerSecond();
        }

        @Override
        String format(long amount) {
            return new BitRate(amount).toString();
        }
    };

    /**
     * Parses a value and returns it in the smallest unit.
     *
     * @throws IllegalArgumentException if the text is not a quantity of this kind
     */
    abstract long parse(String text);

    /** Formats a value in the syntax of {@link #parse}. */
    abstract String format(long amount);

    /** Like {@link #parse}, but returns empty if the text is not a quantity of this kind. */
    OptionalLong amount(String text) {
        try {
            return OptionalLong.of(parse(text));
        } catch (IllegalArgumentException none) {
            return OptionalLong.empty();
        }
    }

    /** Returns the kind of quantity that the text denotes, if any. */
    static Optional<Quantity> of(String text) {
        for (Quantity quantity : values()) {
            if (quantity.amount(text).isPresent()) {
                return Optional.of(quantity);
            }
        }
        return Optional.empty();
    }
}
