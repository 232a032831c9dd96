package dev.lockstep.calibration;

/** A non-negative least squares solver that uses coordinate descent on the normal equations. */
final class LeastSquares {

    /** Correlated regressors, such as message and byte counts, need many iterations to converge. */
    private static final int ITERATIONS = 20_000;

    /** The augmented normal matrix: X^T X, with X^T y as the last column. */
    private final double[][] products;

    LeastSquares(int coefficients) {
        products = new double[coefficients][coefficients + 1];
    }

    /** Adds an observation with its regressor values and measured cost. */
    void add(double[] regressors, double cost) {
        for (int i = 0; i < products.length; i++) {
            for (int j = 0; j < products.length; j++) {
                products[i][j] += regressors[i] * regressors[j];
            }
            products[i][products.length] += regressors[i] * cost;
        }
    }

    /** Merges the observations of a smaller problem, whose coefficients map to the given indexes in this one. */
    void addAll(LeastSquares part, int[] indexes) {
        for (int i = 0; i < indexes.length; i++) {
            for (int j = 0; j < indexes.length; j++) {
                products[indexes[i]][indexes[j]] += part.products[i][j];
            }
            products[indexes[i]][products.length] += part.products[i][indexes.length];
        }
    }

    /** Returns whether a regressor was nonzero in any observation. */
    boolean hasSeen(int index) {
        return products[index][index] > 0;
    }

    /**
     * Returns the coefficients, with 0 for unobserved regressors. Among collinear regressors, the last one receives the
     * cost.
     */
    double[] solve() {
        double[] coefficients = new double[products.length];
        for (int round = 0; round < ITERATIONS; round++) {
            for (int i = coefficients.length - 1; i >= 0; i--) {
                double residual = products[i][coefficients.length];
                for (int j = 0; j < coefficients.length; j++) {
                    residual -= products[i][j] * coefficients[j];
                }
                coefficients[i] = hasSeen(i) ? Math.max(0, coefficients[i] + residual / products[i][i]) : 0;
            }
        }
        return coefficients;
    }
}
