package dev.lockstep.growth;

/** The size of a run. The largest run of a row differs from each of the others in one dimension. */
public enum Size {
    SMALL("n nodes for 10t", 1, Size.FACTOR),
    SHORT("10n nodes for t", Size.FACTOR, 1),
    FULL("10n nodes for 10t", Size.FACTOR, Size.FACTOR),
    BASE("n nodes for t", 1, 1),
    BUSY("n nodes at 10 times the rate", 1, 1);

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
