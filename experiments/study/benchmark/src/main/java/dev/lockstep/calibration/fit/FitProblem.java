package dev.lockstep.calibration.fit;

import dev.lockstep.calibration.input.BenchmarkPoint;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.math3.fitting.leastsquares.LeastSquaresBuilder;
import org.apache.commons.math3.fitting.leastsquares.LevenbergMarquardtOptimizer;
import org.apache.commons.math3.linear.Array2DRowRealMatrix;
import org.apache.commons.math3.linear.ArrayRealVector;
import org.apache.commons.math3.linear.RealMatrix;
import org.apache.commons.math3.linear.RealVector;
import org.apache.commons.math3.util.Pair;

/**
 * The least-squares problem of a fit: the errors in log throughput, and a weak pull towards the estimates that decides
 * what the points leave open. A variable is the logarithm of a parameter's excess over its floor, relative to the estimate.
 */
final class FitProblem {

    /** A factor of e from an estimate weighs as much as this relative error at one point. */
    private static final double PULL = 0.06;

    private static final double MAX_VARIABLE = 8;
    private static final int MAX_ITERATIONS = 100;

    private final Parameters estimates;
    private final Parameters floors;

    FitProblem(Assumption assumption, List<BenchmarkPoint> points, Parameters floors) {
        this.estimates = new Estimates(points, floors).under(assumption);
        this.floors = floors;
    }

    Parameters estimates() {
        return estimates;
    }

    double objective(Fit fit) {
        RealVector variables = variables(fit.parameters());
        return fit.squaredError() + PULL * PULL * variables.dotProduct(variables);
    }

    /**
     * Minimizes the objective as the responses of a fit predict it, without simulating.
     *
     * @param damping the weight of the distance from that fit
     */
    Parameters solve(Fit from, double damping) {
        RealVector start = variables(from.parameters());
        return parameters(new LevenbergMarquardtOptimizer()
                .optimize(new LeastSquaresBuilder()
                        .start(start)
                        .model(variables -> termsAndJacobian(from, variables, start, damping))
                        .target(new double[from.residuals().size() + 2 * start.getDimension()])
                        .checker((iteration, previous, current) -> iteration >= MAX_ITERATIONS)
                        .maxIterations(Integer.MAX_VALUE)
                        .maxEvaluations(Integer.MAX_VALUE)
                        .build())
                .getPoint());
    }

    private Pair<RealVector, RealMatrix> termsAndJacobian(
            Fit from, RealVector variables, RealVector start, double damping) {
        Parameters parameters = parameters(variables);
        List<Fit.Residual> residuals = from.extrapolated(parameters).residuals();
        RealVector terms = new ArrayRealVector(
                        residuals.stream().mapToDouble(Fit.Residual::error).toArray())
                .append(variables.mapMultiply(PULL))
                .append(variables.subtract(start).mapMultiply(damping));
        RealMatrix jacobian = new Array2DRowRealMatrix(terms.getDimension(), start.getDimension());
        for (Parameter parameter : Parameter.values()) {
            int column = parameter.ordinal();
            double excess = 1 - floors.get(parameter) / parameters.get(parameter);
            for (int row = 0; row < residuals.size(); row++) {
                Fit.Residual residual = residuals.get(row);
                if (!residual.point().isLowerBound() || residual.logRatio() < 0) {
                    jacobian.setEntry(row, column, -excess * residual.response().fraction(parameter, parameters));
                }
            }
            jacobian.setEntry(residuals.size() + column, column, PULL);
            jacobian.setEntry(residuals.size() + start.getDimension() + column, column, damping);
        }
        return Pair.create(terms, jacobian);
    }

    private RealVector variables(Parameters parameters) {
        return new ArrayRealVector(Stream.of(Parameter.values())
                .mapToDouble(parameter -> StrictMath.log(excess(parameters, parameter) / excess(estimates, parameter)))
                .toArray());
    }

    private Parameters parameters(RealVector variables) {
        return Parameters.of(parameter -> {
            double variable = Math.clamp(variables.getEntry(parameter.ordinal()), -MAX_VARIABLE, MAX_VARIABLE);
            return floors.get(parameter) + excess(estimates, parameter) * StrictMath.exp(variable);
        });
    }

    private double excess(Parameters parameters, Parameter parameter) {
        return parameters.get(parameter) - floors.get(parameter);
    }
}
