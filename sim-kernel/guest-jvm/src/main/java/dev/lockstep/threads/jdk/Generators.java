package dev.lockstep.threads.jdk;

import dev.lockstep.threads.substitution.Replaces;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.random.RandomGenerator;
import java.util.random.RandomGenerator.ArbitrarilyJumpableGenerator;
import java.util.random.RandomGenerator.JumpableGenerator;
import java.util.random.RandomGenerator.LeapableGenerator;
import java.util.random.RandomGenerator.SplittableGenerator;
import java.util.random.RandomGenerator.StreamableGenerator;
import java.util.random.RandomGeneratorFactory;

/** Substitutes for the JDK methods that create a random number generator or use one of their own. */
public final class Generators {
    /** The certainty at which the JDK's own choice of witnesses no longer affects a primality test. */
    private static final int CERTAINTY = 100;

    private Generators() {}

    @Replaces(StrictMath.class)
    public static double random() {
        return Randomness.random();
    }

    @Replaces(value = BigInteger.class, delegates = true)
    public static boolean isProbablePrime(BigInteger number, int certainty) {
        return number.isProbablePrime(certainty <= 0 ? certainty : Math.max(certainty, CERTAINTY));
    }

    @Replaces(RandomGenerator.class)
    public static RandomGenerator of(String name) {
        return create(RandomGeneratorFactory.of(name));
    }

    @Replaces(RandomGenerator.class)
    public static RandomGenerator getDefault() {
        return create(RandomGeneratorFactory.getDefault());
    }

    @Replaces(RandomGeneratorFactory.class)
    public static RandomGenerator create(RandomGeneratorFactory<?> factory) {
        return factory.name().equals(SecureRandom.class.getSimpleName())
                ? Randomness.getInstanceStrong()
                : factory.create(Randomness.seed());
    }

    @Replaces(RandomGeneratorFactory.class)
    public static RandomGenerator create(RandomGeneratorFactory<?> factory, byte[] seed) {
        RandomGenerator generator = factory.create(seed);
        return generator instanceof SecureRandom ? create(factory) : generator;
    }

    private static <T extends RandomGenerator> T of(String name, Class<T> category) {
        RandomGenerator generator = of(name);
        if (!category.isInstance(generator)) {
            throw new IllegalArgumentException(
                    "The random number generator algorithm \"" + name + "\" is not a " + category.getSimpleName());
        }
        return category.cast(generator);
    }

    /** Allows the factories, whose generators are seeded. */
    public static final class Factories {
        private Factories() {}

        @Replaces(RandomGeneratorFactory.class)
        public static RandomGeneratorFactory<?> of(String name) {
            return RandomGeneratorFactory.of(name);
        }

        @Replaces(RandomGeneratorFactory.class)
        public static RandomGeneratorFactory<?> getDefault() {
            return RandomGeneratorFactory.getDefault();
        }
    }

    /** Replaces the factory method of {@link StreamableGenerator}. */
    public static final class Streamable {
        private Streamable() {}

        @Replaces(StreamableGenerator.class)
        public static StreamableGenerator of(String name) {
            return Generators.of(name, StreamableGenerator.class);
        }
    }

    /** Replaces the factory method of {@link SplittableGenerator}. */
    public static final class Splittable {
        private Splittable() {}

        @Replaces(SplittableGenerator.class)
        public static SplittableGenerator of(String name) {
            return Generators.of(name, SplittableGenerator.class);
        }
    }

    /** Replaces the factory method of {@link JumpableGenerator}. */
    public static final class Jumpable {
        private Jumpable() {}

        @Replaces(JumpableGenerator.class)
        public static JumpableGenerator of(String name) {
            return Generators.of(name, JumpableGenerator.class);
        }
    }

    /** Replaces the factory method of {@link LeapableGenerator}. */
    public static final class Leapable {
        private Leapable() {}

        @Replaces(LeapableGenerator.class)
        public static LeapableGenerator of(String name) {
            return Generators.of(name, LeapableGenerator.class);
        }
    }

    /** Replaces the factory method of {@link ArbitrarilyJumpableGenerator}. */
    public static final class ArbitrarilyJumpable {
        private ArbitrarilyJumpable() {}

        @Replaces(ArbitrarilyJumpableGenerator.class)
        public static ArbitrarilyJumpableGenerator of(String name) {
            return Generators.of(name, ArbitrarilyJumpableGenerator.class);
        }
    }
}
