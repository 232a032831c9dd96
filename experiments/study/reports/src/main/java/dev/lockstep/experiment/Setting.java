package dev.lockstep.experiment;

import dev.lockstep.node.Internal;

/** An input of an experiment. Each {@link Verb} applies it or refuses it. Of several refusals, the first in this order is reported. */
@Internal
public enum Setting {
    // On the command line, only sweep has the first six; run and compare also have a constraint and resume.
    CONTROL("--control", "control"),
    RANGE("--design", "varyBetween"),
    DESIGN("--design", "design"),
    CONSTRAINT("--constraint", "constraint"),
    UNTIL("--until", "until"),
    RESUME("--resume", "resume"),

    /** A scenario, from a file, the catalog or Java. */
    SCENARIO("SCENARIO", "of"),
    /** The default scenario of a protocol. */
    PROTOCOL("SCENARIO", "of"),
    REAL_THREADS("--real", "runOnThreads"),
    ARM("--arm", "compareWith"),
    EXPORT("--export", "query"),
    /** Several values of a field. */
    LIST("--set", "vary with several values"),
    /** One value of a field. */
    SET("--set", "vary"),
    SEEDS("--seeds", "seeds"),
    DURATION("--duration", "duration"),
    MEASURE("--measure", "measure"),
    THRESHOLD("--threshold", "threshold"),
    PARALLEL("--parallel", "parallel"),
    OUT("--out", "saveTo"),
    REPORT("--report", "report"),
    /** A figure of the table. One over time or over requests is also an {@link #EXPORT}. */
    PLOT("--plot", "table");

    private final String option;
    private final String method;

    Setting(String option, String method) {
        this.option = option;
        this.method = method;
    }

    /** Returns its name on the command line. */
    public String option() {
        return option;
    }

    /** Returns its name in Java. */
    public String method() {
        return method;
    }
}
