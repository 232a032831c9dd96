package dev.lockstep.growth;

/** The three runs of a row. {@link #FULL} differs from each of the others in one dimension. */
public enum Size {
    SMALL("n nodes for 10t", 1, Size.FACTOR),
    SHORT("10n nodes for t", Size.FACTOR, 1),
    FULL("10n nodes for 10t", Size.FACTOR, Size.FACTOR);

    static final int FACTOR = 10;

    private final String label;
    final int nodeFactor;
    final int timeFactor;

    Size(String label, int nodeFactor, int timeFactor) {
        this.label = label;
        this.nodeFactor = nodeFactor;
        this.timeFactor = timeFactor;
    }

    public String label() {
        return label;
    }
}
