package dev.lockstep.node;

import dev.lockstep.random.Mix;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides at which wake-ups the threads of one node are held, and for how long. Threads whose names differ only in numbers
 * are treated as one. No choice depends on the time or on the fault, so that shrinking a plan keeps the same threads slow.
 */
@Internal
public final class ThreadDelay {
    /** The fraction of the names that are slow if no pattern selects them. */
    private static final double SLOW_NAMES = 0.25;

    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final Pattern METACHARACTER = Pattern.compile("[\\\\^$.|?*+()\\[\\]{}]");

    private final long seed;
    private final int node;
    private final @Nullable Pattern threads;
    private final long maxNanos;
    private final double share;
    private final Map<String, Pool> byName = new LinkedHashMap<>();
    private final Map<String, Pool> byPattern = new LinkedHashMap<>();
    private final SortedSet<String> seen = new TreeSet<>();
    private final SortedSet<String> held = new TreeSet<>();
    private double lowestRank = 1;

    /** A runnable thread will not run for up to this long. */
    public record ThreadHeld(String thread, long delayNanos) implements DiagnosticEvent {}

    /** The input that makes a node release the threads whose delay has been removed. */
    public record ReleaseThreads() implements Message {
        @Override
        public int sizeBytes() {
            return 0;
        }
    }

    /** The threads that share a {@link #patternOf pattern}. */
    private static final class Pool {
        final long key;
        long wakeUps;
        boolean wasHeld;

        Pool(long key) {
            this.key = key;
        }
    }

    /**
     * Creates the delay of one fault.
     *
     * @param threads the pattern of the whole name; null to select names by the seed
     * @param share the fraction of wake-ups at which a slow thread is held
     */
    public ThreadDelay(long seed, int node, @Nullable String threads, long maxNanos, double share) {
        this.seed = seed;
        this.node = node;
        this.threads = threads == null ? null : Pattern.compile(threads);
        this.maxNanos = maxNanos;
        this.share = share;
    }

    /** Returns the regular expression of the names that differ from this one only in their numbers. */
    public static String patternOf(String thread) {
        return NUMBER.matcher(METACHARACTER.matcher(thread).replaceAll("\\\\$0"))
                .replaceAll("\\\\d+");
    }

    /** Returns for how long to hold a thread that has just become runnable; zero to let it run. */
    public long nextNanos(String thread) {
        Pool pool = byName.computeIfAbsent(thread, this::poolOf);
        if (!isSlow(thread, pool)) {
            return 0;
        }
        double draw = unit(Mix.mix(Mix.mix(pool.key, node), pool.wakeUps++));
        if (draw >= share) {
            return 0;
        }
        if (!pool.wasHeld) {
            pool.wasHeld = true;
            held.add(thread);
        }
        return (long) Math.ceil(maxNanos * (1 - draw / share));
    }

    /** Returns one name for each pattern of the threads that have woken up. */
    public Collection<String> seen() {
        return Collections.unmodifiableCollection(seen);
    }

    /** Returns one name for each pattern of the threads that have been held. */
    public Collection<String> held() {
        return Collections.unmodifiableCollection(held);
    }

    private Pool poolOf(String thread) {
        return byPattern.computeIfAbsent(patternOf(thread), pattern -> {
            seen.add(thread);
            return new Pool(Mix.mix(seed, pattern.hashCode()));
        });
    }

    /** The name with the lowest rank so far is always slow, so that a process with few threads has a slow one. */
    private boolean isSlow(String thread, Pool pool) {
        if (threads != null) {
            return threads.matcher(thread).matches();
        }
        double rank = unit(pool.key);
        lowestRank = Math.min(lowestRank, rank);
        return rank <= Math.max(SLOW_NAMES, lowestRank);
    }

    private static double unit(long bits) {
        return (bits >>> 11) * 0x1p-53;
    }
}
