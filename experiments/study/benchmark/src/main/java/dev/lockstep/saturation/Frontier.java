package dev.lockstep.saturation;

import java.util.function.IntPredicate;

/**
 * The boundary of a monotonic predicate that holds up to some step and fails after it.
 *
 * @param lastPassing the last step at which the predicate holds; below the range if it never holds
 * @param firstFailing the next step, at which it fails; above the range if it always holds
 */
record Frontier(int lastPassing, int firstFailing) {

    /**
     * Finds the boundary by exponential search from an initial guess, followed by bisection.
     *
     * @param guess the starting step, within the range
     * @param stride the initial stride, at least 1
     * @param maxStride the maximum stride
     * @param first the first step of the range
     * @param last the last step of the range
     * @param passes the predicate; called at most once per step, and only within the range
     */
    static Frontier find(int guess, int stride, int maxStride, int first, int last, IntPredicate passes) {
        boolean isUpwards = passes.test(guess);
        int passing = isUpwards ? guess : first - 1;
        int failing = isUpwards ? last + 1 : guess;
        int currentStride = stride;
        while (isUpwards && passing < last) {
            int next = Math.min(last, passing + currentStride);
            if (!passes.test(next)) {
                failing = next;
                break;
            }
            passing = next;
            currentStride = Math.min(2 * currentStride, maxStride);
        }
        while (!isUpwards && failing > first) {
            int next = Math.max(first, failing - currentStride);
            if (passes.test(next)) {
                passing = next;
                break;
            }
            failing = next;
            currentStride = Math.min(2 * currentStride, maxStride);
        }
        while (failing - passing > 1) {
            int middle = passing + (failing - passing) / 2;
            if (passes.test(middle)) {
                passing = middle;
            } else {
                failing = middle;
            }
        }
        return new Frontier(passing, failing);
    }
}
