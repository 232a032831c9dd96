package dev.lockstep.measure;

/**
 * The time that operations spent in one protocol phase.
 *
 * @param phase the protocol's name for the phase
 * @param operations the number of successful operations that passed through the phases
 * @param meanMillis the mean time in this phase
 * @param share the fraction of their total latency spent in this phase; the fractions of all phases sum to 1
 * @param p50Millis the median
 * @param p99Millis the 99th percentile
 * @param maxMillis the maximum
 */
public record PhaseLatency(
        String phase,
        long operations,
        double meanMillis,
        double share,
        double p50Millis,
        double p99Millis,
        double maxMillis) {

    /** Returns the name of the metric for the mean time in a phase, such as {@code phaseOrderingMeanMillis}. */
    public static String meanFigure(String phase) {
        return metricPrefix(phase) + "MeanMillis";
    }

    /** Returns the name of the metric for the fraction of time in a phase, such as {@code phaseOrderingShare}. */
    public static String shareFigure(String phase) {
        return metricPrefix(phase) + "Share";
    }

    private static String metricPrefix(String phase) {
        StringBuilder name = new StringBuilder("phase");
        boolean isInWord = false;
        for (char character : phase.replace("'", "").toCharArray()) {
            boolean isAlphanumeric = character <= 'z' && Character.isLetterOrDigit(character);
            if (isAlphanumeric) {
                name.append(isInWord ? character : Character.toUpperCase(character));
            }
            isInWord = isAlphanumeric;
        }
        return name.toString();
    }
}
