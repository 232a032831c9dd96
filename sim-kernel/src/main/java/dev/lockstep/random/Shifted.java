package dev.lockstep.random;

/**
 * A distribution plus a constant.
 *
 * @param offset what is added to each sample
 */
public record Shifted(double offset, Distribution distribution) implements Distribution {

    public Shifted {
        Require.finite("offset", offset);
    }

    @Override
    public double sample(long bits) {
        return offset + distribution.sample(bits);
    }

    @Override
    public double mean() {
        return offset + distribution.mean();
    }
}
