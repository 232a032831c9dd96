package dev.lockstep.workload;

/**
 * The relative weights of the kinds of write. With {@code put: 3, delete: 1}, one write in four is a delete.
 *
 * @param put the weight of writes that set a key
 * @param append the weight of writes that append to a key
 * @param compareAndSet the weight of conditional writes, which expect the workload's last write to the key, or an
 *     absent key if that was a delete
 * @param delete the weight of writes that remove a key
 * @param insert the weight of writes that create a new key, numbered consecutively from {@code keys.count}
 */
public record WriteMix(double put, double append, double compareAndSet, double delete, double insert) {

    /** Returns a mix of puts only. */
    public static WriteMix defaults() {
        return new WriteMix(1, 0, 0, 0);
    }

    /** Checks that the weights are numbers from 0 to 1e9 and not all 0. */
    public WriteMix {
        requireWeight("put", put);
        requireWeight("append", append);
        requireWeight("compareAndSet", compareAndSet);
        requireWeight("delete", delete);
        requireWeight("insert", insert);
        if (put + append + compareAndSet + delete + insert == 0) {
            throw new IllegalArgumentException(
                    "put=0, append=0, compareAndSet=0, delete=0, insert=0: one of the weights must be above 0");
        }
    }

    /** Creates a mix without inserts. */
    public WriteMix(double put, double append, double compareAndSet, double delete) {
        this(put, append, compareAndSet, delete, 0);
    }

    /** Returns the sum of the weights. */
    double total() {
        return put + append + compareAndSet + delete + insert;
    }

    private static void requireWeight(String name, double weight) {
        if (!(weight >= 0 && weight <= 1e9)) {
            throw new IllegalArgumentException(name + "=" + weight + " must be between 0 and 1e9");
        }
    }
}
