package dev.lockstep.threads.jdk;

import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.SecureRandomSpi;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Random number generators derived from the run's seed. */
public final class Randomness {
    private Randomness() {}

    /** Returns a seed for a generator that the guest did not seed explicitly. */
    public static long seed() {
        return Incarnation.current().nextRandom();
    }

    @Replaces(Math.class)
    public static double random() {
        return GuestThreadLocalRandom.current().nextDouble();
    }

    @Replaces(UUID.class)
    public static UUID randomUUID() {
        long version4 = (seed() & ~0xF000L) | 0x4000L;
        long variant2 = (seed() >>> 2) | Long.MIN_VALUE;
        return new UUID(version4, variant2);
    }

    @Replaces(Collections.class)
    public static void shuffle(List<?> list) {
        Collections.shuffle(list, GuestThreadLocalRandom.current());
    }

    @Replaces(SecureRandom.class)
    public static SecureRandom getInstance(String algorithm) {
        return algorithm.equalsIgnoreCase(Sha1Prng.NAME)
                ? new GuestSecureRandom(new Sha1Prng())
                : new GuestSecureRandom();
    }

    @Replaces(SecureRandom.class)
    public static SecureRandom getInstance(String algorithm, String provider) {
        return getInstance(algorithm);
    }

    @Replaces(SecureRandom.class)
    public static SecureRandom getInstance(String algorithm, Provider provider) {
        return getInstance(algorithm);
    }

    @Replaces(SecureRandom.class)
    public static SecureRandom getInstanceStrong() {
        return new GuestSecureRandom();
    }

    @Replaces(SecureRandom.class)
    public static byte[] getSeed(int length) {
        return new GuestSecureRandom().generateSeed(length);
    }

    /** A {@code Random} whose default seed is derived from the run's seed. */
    @Replaces(Random.class)
    public static class GuestRandom extends Random {
        private static final long serialVersionUID = 1L;

        public GuestRandom() {
            super(seed());
        }

        public GuestRandom(long seed) {
            super(seed);
        }
    }

    /** A stateless generator that takes every number from the running incarnation. */
    @Replaces(ThreadLocalRandom.class)
    public static final class GuestThreadLocalRandom extends Random {
        private static final long serialVersionUID = 1L;
        private static final GuestThreadLocalRandom INSTANCE = new GuestThreadLocalRandom();

        /** False while the constructor of {@code Random} sets the seed. */
        private final boolean isConstructed;

        private GuestThreadLocalRandom() {
            super(0);
            isConstructed = true;
        }

        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized")
        public void setSeed(long seed) {
            if (isConstructed) {
                throw new UnsupportedOperationException();
            }
        }

        public static GuestThreadLocalRandom current() {
            return INSTANCE;
        }

        @Override
        protected int next(int bits) {
            return (int) (seed() >>> (Long.SIZE - bits));
        }

        /** The inherited method caches every second result for the next caller, which may be on another node. */
        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized")
        public double nextGaussian() {
            return new SplittableRandom(seed()).nextGaussian();
        }

        // The JDK's concurrent classes use the remaining methods, to spread contention.

        public static int getProbe() {
            return (int) GuestThread.currentThread().threadId() * 0x9e3779b9 | 1;
        }

        public static int advanceProbe(int probe) {
            return (int) seed() | 1;
        }

        public static void localInit() {}

        public static int nextSecondarySeed() {
            return (int) seed() | (1 << 16);
        }

        public static void eraseThreadLocals(GuestThread thread) {}
    }

    /** A deterministic, and therefore insecure, {@code SecureRandom}. */
    @Replaces(SecureRandom.class)
    public static class GuestSecureRandom extends SecureRandom {
        private static final long serialVersionUID = 1L;

        public GuestSecureRandom() {
            this(new SeededSpi());
        }

        private GuestSecureRandom(SeededSpi implementation) {
            super(implementation, null);
        }

        public GuestSecureRandom(byte[] seed) {
            this();
        }

        /** Ignores the implementation, which may read the machine's entropy and would be called under a real lock. */
        protected GuestSecureRandom(@Nullable SecureRandomSpi implementation, @Nullable Provider provider) {
            this();
        }
    }

    private static class SeededSpi extends SecureRandomSpi {
        private static final long serialVersionUID = 1L;

        @Override
        protected void engineSetSeed(byte[] seed) {}

        @Override
        protected void engineNextBytes(byte[] bytes) {
            GuestThreadLocalRandom.current().nextBytes(bytes);
        }

        @Override
        protected byte[] engineGenerateSeed(int length) {
            byte[] bytes = new byte[length];
            GuestThreadLocalRandom.current().nextBytes(bytes);
            return bytes;
        }
    }

    /** If it is seeded before its first use, its output depends only on that seed. Programs derive shared keys in this way. */
    private static final class Sha1Prng extends SeededSpi {
        static final String NAME = "SHA1PRNG";
        private static final long serialVersionUID = 1L;

        private final SecureRandom original;
        private boolean isSeeded;

        Sha1Prng() {
            try {
                original = SecureRandom.getInstance(NAME);
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("this JDK lacks " + NAME, e);
            }
        }

        @Override
        protected void engineSetSeed(byte[] seed) {
            original.setSeed(seed);
            isSeeded = true;
        }

        @Override
        protected void engineNextBytes(byte[] bytes) {
            if (!isSeeded) {
                engineSetSeed(engineGenerateSeed(Long.BYTES));
            }
            original.nextBytes(bytes);
        }
    }
}
