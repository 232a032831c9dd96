package dev.lockstep.protocol;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Internal;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.List;

/**
 * A stateless source of random values for one item of a generated plan, such as a fault or an administrative action.
 * Each value is a function of the seed, the item's kind and number, and a purpose string. Adding or removing a call or
 * an item therefore does not affect any other value.
 */
public final class KeyedDraw {

    private static final double RARELY = 0.1;

    /** Features interact, so some broad samples have few and others many. */
    private static final List<Double> BROAD_RARITIES = List.of(RARELY, 0.3, 0.5);

    private final long key;
    private final double rarity;
    private final boolean isBroad;

    /**
     * Creates the source for one item.
     *
     * @param seed the seed of the run
     * @param plan the name of the plan; plans with different names are independent
     * @param kind the kind of the item
     * @param number the index of the item among those of its kind, from 0
     */
    public KeyedDraw(long seed, String plan, String kind, int number) {
        this(Mix.key(seed, ContentHash.hash(plan), ContentHash.hash(kind), number, 0), RARELY, false);
    }

    private KeyedDraw(long key, double rarity, boolean isBroad) {
        this.key = key;
        this.rarity = rarity;
        this.isBroad = isBroad;
    }

    /** Returns a source of the same values, for which {@link #rarely} has this probability. */
    @Internal
    public KeyedDraw withRarity(double probability) {
        return new KeyedDraw(key, probability, isBroad);
    }

    /** Returns a source of the same values for a caller with few runs, in which unusual features are more likely. */
    @Internal
    public KeyedDraw broad() {
        return new KeyedDraw(key, Math.max(rarity, oneOf("rarity", BROAD_RARITIES)), true);
    }

    /** Returns whether to vary even the options that exploration keeps as the scenario sets them. */
    @Internal
    public boolean isBroad() {
        return isBroad;
    }

    /** Returns 64 random bits. The same purpose always yields the same bits. */
    public long bits(String purpose) {
        return Mix.mix(key, ContentHash.hash(purpose));
    }

    /** Returns a uniformly distributed integer in [0, bound), or 0 if the bound is 0. */
    public long below(String purpose, long bound) {
        return Draws.below(bits(purpose), bound);
    }

    /** Returns a uniformly distributed number in [0, 1). */
    public double unit(String purpose) {
        return Draws.unit(bits(purpose));
    }

    /** Returns true with the given probability. */
    public boolean happens(String purpose, double probability) {
        return Draws.happens(bits(purpose), probability);
    }

    /** Returns true with probability 0.1, for enabling an unusual feature. Exploration and properties raise it in some runs. */
    public boolean rarely(String purpose) {
        return happens("unusual " + purpose, rarity);
    }

    /** Returns the usual value, or {@linkplain #rarely rarely} one of the others. */
    public <T> T mostly(String purpose, T usual, List<T> others) {
        return rarely(purpose) ? oneOf("which " + purpose, others) : usual;
    }

    /** Returns a uniformly chosen element of the list. */
    public <T> T oneOf(String purpose, List<T> values) {
        return values.get((int) below(purpose, values.size()));
    }
}
