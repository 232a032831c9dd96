package dev.lockstep.network;

import dev.lockstep.random.Distribution;
import java.util.List;

/** The propagation delays between nodes. */
interface LinkDelays {

    /** Returns the distribution of the topology's one-way delay, in nanoseconds. */
    Distribution between(int from, int to);

    /** Returns the mean one-way delay, plus what a {@link LinkModel} adds at this time. */
    double meanNanos(int from, int to, long atNanos);

    /** Returns the largest mean one-way delay of any link. */
    double longestMeanNanos();

    /** Returns the delay distributions of all links in use. */
    List<Distribution> all();
}
