package dev.lockstep.workload;

import dev.lockstep.random.Draws;

/**
 * Samples zero-based Zipfian ranks exactly, by inverting the cumulative distribution. It needs one table entry per key
 * and one binary search per sample.
 */
final class ZipfianRanks {

    private final double[] cumulative;

    ZipfianRanks(int count, double skew) {
        cumulative = new double[count];
        double sum = 0;
        for (int rank = 0; rank < count; rank++) {
            sum += StrictMath.pow(rank + 1, -skew);
            cumulative[rank] = sum;
        }
    }

    /** Maps random bits to a rank. */
    int rank(long bits) {
        double target = Draws.unit(bits) * cumulative[cumulative.length - 1];
        int low = 0;
        int high = cumulative.length - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (cumulative[middle] > target) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
