package dev.lockstep.workload;

/**
 * The key space of a workload: {@code k0}, {@code k1} and so on.
 *
 * @param count the number of keys, from 1 to 10,000,000; inserts add more
 * @param choice the distribution of operations over keys
 * @param skew the exponent of the Zipfian and latest distributions, from 0 (uniform) to 10; 0.99 is customary (Cooper
 *     et al., "Benchmarking cloud serving systems with YCSB", SoCC 2010). Ignored by other distributions
 * @param hotSpot the parameters of the hotspot distribution. Ignored by other distributions
 */
public record Keys(int count, KeyChoice choice, double skew, HotSpot hotSpot) {

    /** Returns 10,000 uniformly chosen keys. */
    public static Keys defaults() {
        return new Keys(10_000, KeyChoice.UNIFORM, 0.99);
    }

    public Keys {
        if (count < 1 || count > 10_000_000) {
            throw new IllegalArgumentException("count=" + count + " must be between 1 and 10000000 keys");
        }
        if (!(skew >= 0 && skew <= 10)) {
            throw new IllegalArgumentException("skew=" + skew + " must be between 0 and 10");
        }
    }

    /** Creates a key space with the default hotspot. */
    public Keys(int count, KeyChoice choice, double skew) {
        this(count, choice, skew, HotSpot.defaults());
    }
}
