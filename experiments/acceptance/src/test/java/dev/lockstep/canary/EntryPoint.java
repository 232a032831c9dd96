package dev.lockstep.canary;

import static dev.lockstep.canary.Commands.lockstep;
import static dev.lockstep.canary.Commands.onCapsule;

import com.google.common.collect.ImmutableList;
import java.util.List;

/**
 * The columns of both matrices: every way to get a verdict or a metric from Lockstep. Each names the commands, options and Java
 * methods that it covers, and {@link EntryPointsTest} compares those with what exists.
 */
enum EntryPoint {
    RUN("run"),
    TRIALS("run --trials"),
    GROUPS,
    REAL("real"),
    PREDICT("predict"),
    CALIBRATE("calibrate"),
    SWEEP("sweep"),
    SWEEP_RESUMED("sweep --resume"),
    SWEEP_WITH_CONTROL("sweep --control"),
    SWEEP_MERGED("sweep --shard", "merge"),
    COMPARE_ARMS("compare --arm"),
    COMPARE_STORED("compare --stored"),
    SCORECARD("compare", "compare --scenario", "compare --sizes"),
    SATURATE("saturate"),
    DIAGNOSE("diagnose"),
    TUNE("tune"),
    BENCH("bench"),
    GROWTH("bench --growth"),
    BASELINE_SAVE("baseline save"),
    BASELINE_COMPARE("baseline compare"),
    EXPLORE("explore"),
    EXPLORE_BY_NAME,
    EXPLORE_EXHAUSTIVE("explore --strategy"),
    EXPLORE_MERGED("explore --shard"),
    REPLAY("replay"),
    REPLAY_ALL("replay --all"),
    SHRINK("shrink"),
    SERVE("serve"),
    JAVA_RUNNER("Runner.run", "Runner.prepare", "Run.execute"),
    JAVA_REAL_RUN("RealRun.new"),
    JAVA_EXPERIMENT("Experiment.run"),
    JAVA_SWEEP("Sweep.run", "Sweep.prepare"),
    JAVA_SCORECARD("Scorecard.run"),
    JAVA_REPLAY("Capsule.replay"),
    JAVA_REGRESSION_TEST("Simulations.replay"),
    JAVA_EXPLORATION("Exploration.check"),
    JAVA_DEBUGGER("Debugger.of"),
    STEP_TEST("TestCluster.start"),
    PROPERTY("Simulations.check"),
    GENERATED_SCENARIOS,
    WHOLE_SERVER,
    JAVA_CAPACITY("Experiment.capacity"),
    JAVA_DIAGNOSIS("Experiment.diagnose", "Experiment.diagnoseLow", "Experiment.diagnoseHigh"),
    JAVA_TUNING("TuningExperiment.minimize", "TuningExperiment.maximize"),
    JAVA_CAPACITY_TUNING("TuningExperiment.maximizeCapacity"),
    JAVA_BASELINE_SAVE("Experiment.saveBaseline"),
    JAVA_BASELINE_COMPARE("Experiment.compareWithBaseline"),
    JAVA_ON_THREADS("Experiment.runOnThreads"),
    JAVA_QUERY("Query.table");

    private final ImmutableList<String> covered;

    EntryPoint(String... covered) {
        this.covered = ImmutableList.copyOf(covered);
    }

    List<String> covered() {
        return covered;
    }

    /** Whether it belongs to the command line, and not to the Java API. */
    boolean isCommand() {
        return compareTo(JAVA_RUNNER) < 0 || this == WHOLE_SERVER;
    }

    /**
     * Whether it simulates the subject's own scenario and takes its verdict from the log of runs that all studies share. {@link #SWEEP}
     * represents them.
     */
    boolean sharesVerdict() {
        return switch (this) {
            case RUN,
                    TRIALS,
                    SWEEP,
                    SWEEP_RESUMED,
                    SWEEP_WITH_CONTROL,
                    SWEEP_MERGED,
                    COMPARE_ARMS,
                    SATURATE,
                    DIAGNOSE,
                    TUNE,
                    BENCH,
                    BASELINE_SAVE,
                    BASELINE_COMPARE,
                    JAVA_EXPERIMENT,
                    JAVA_CAPACITY,
                    JAVA_DIAGNOSIS,
                    JAVA_TUNING,
                    JAVA_CAPACITY_TUNING,
                    JAVA_BASELINE_SAVE,
                    JAVA_BASELINE_COMPARE -> true;
            default -> false;
        };
    }

    /** Whether a run takes its duration in wall-clock time. */
    boolean isRealTime() {
        return this == REAL || this == PREDICT || this == JAVA_REAL_RUN || this == JAVA_ON_THREADS;
    }

    /** Calibration also uses real threads, but chooses the duration of its runs. */
    boolean usesRealThreads() {
        return isRealTime() || this == CALIBRATE;
    }

    /** Whether a run keeps all other real-time runs of the JVM waiting. */
    boolean runsAlone() {
        return this == JAVA_ON_THREADS;
    }

    /** The time that a cell adds, relative to the others. A matrix runs one in this many cells of the column. */
    int cost() {
        return switch (this) {
            case JAVA_CAPACITY_TUNING, JAVA_ON_THREADS -> 15;
            case CALIBRATE,
                    EXPLORE,
                    EXPLORE_BY_NAME,
                    EXPLORE_EXHAUSTIVE,
                    EXPLORE_MERGED,
                    JAVA_SCORECARD,
                    JAVA_EXPLORATION,
                    JAVA_CAPACITY,
                    JAVA_DIAGNOSIS,
                    JAVA_TUNING,
                    JAVA_BASELINE_SAVE,
                    JAVA_BASELINE_COMPARE,
                    PREDICT -> 7;
            case REAL, SCORECARD, GROWTH, JAVA_REAL_RUN, GENERATED_SCENARIOS, SHRINK -> 4;
            case SWEEP_RESUMED, SWEEP_WITH_CONTROL, SWEEP_MERGED, COMPARE_STORED, BASELINE_COMPARE, DIAGNOSE -> 3;
            case COMPARE_ARMS, TUNE, BASELINE_SAVE, SERVE, REPLAY_ALL, JAVA_EXPERIMENT, JAVA_REGRESSION_TEST -> 2;
            default -> 1;
        };
    }

    /** Tests a subject as a user would. */
    Report test(Subject subject) throws Exception {
        return switch (this) {
            case RUN -> Commands.run(subject);
            case TRIALS -> Commands.run(subject, "--trials=2");
            case GROUPS -> Commands.groups(subject);
            case WHOLE_SERVER -> Commands.run(subject.asWholeServer());
            case REAL -> Commands.real("real", subject);
            case PREDICT -> Commands.real("predict", subject);
            case CALIBRATE -> Commands.calibrate(subject);
            case SWEEP -> Commands.sweep(subject, "out");
            case SWEEP_RESUMED -> Commands.resumedSweep(subject);
            case SWEEP_WITH_CONTROL ->
                Commands.sweep(
                        subject, "out", "--control=nodes=" + subject.scenario().nodes());
            case SWEEP_MERGED -> Commands.mergedSweep(subject);
            case COMPARE_ARMS ->
                lockstep("compare", subject.file(), "--arm=shuffleTies=true", "--seeds=1..2", subject.out());
            case COMPARE_STORED -> Commands.compareStored(subject);
            case SCORECARD -> Commands.scorecard(subject);
            case SATURATE -> Commands.saturate(subject);
            case DIAGNOSE -> lockstep("diagnose", subject.file(), "--seeds=1..2");
            case TUNE -> Commands.tune(subject);
            case BENCH -> lockstep("bench", "--suite", subject.suite(), "--seeds=1");
            case GROWTH -> Commands.growth(subject);
            case BASELINE_SAVE -> Commands.saveBaseline(subject);
            case BASELINE_COMPARE -> Commands.compareBaseline(subject);
            case EXPLORE -> Commands.explore(subject, "out", "--seeds=1..4");
            case EXPLORE_BY_NAME ->
                Commands.exploreByName(
                        subject,
                        "--seeds=1..12",
                        "--cover=none",
                        "--set=nodes=" + subject.scenario().nodes());
            case EXPLORE_EXHAUSTIVE -> Commands.exploreByName(subject, "--strategy=exhaustive", "--depth=2");
            case EXPLORE_MERGED -> Commands.mergedExploration(subject);
            case REPLAY -> onCapsule(subject, capsule -> lockstep("replay", capsule.toString()));
            case REPLAY_ALL -> onCapsule(subject, capsule -> lockstep("replay", "--all=" + capsule.getParent()));
            case SHRINK -> onCapsule(subject, capsule -> lockstep("shrink", capsule.toString(), "--runs=8"));
            case SERVE -> Commands.serve(subject);
            case JAVA_RUNNER -> JavaCalls.runner(subject);
            case JAVA_REAL_RUN -> JavaCalls.realRun(subject);
            case JAVA_EXPERIMENT -> JavaCalls.experiment(subject);
            case JAVA_CAPACITY -> JavaCalls.capacity(subject);
            case JAVA_DIAGNOSIS -> JavaCalls.diagnosis(subject);
            case JAVA_TUNING -> JavaCalls.tuning(subject);
            case JAVA_CAPACITY_TUNING -> JavaCalls.capacityTuning(subject);
            case JAVA_BASELINE_SAVE -> JavaCalls.saveBaseline(subject);
            case JAVA_BASELINE_COMPARE -> JavaCalls.compareBaseline(subject);
            case JAVA_ON_THREADS -> JavaCalls.onThreads(subject);
            case JAVA_QUERY -> JavaCalls.query(subject);
            case JAVA_SWEEP -> JavaCalls.sweep(subject);
            case JAVA_SCORECARD -> JavaCalls.scorecard(subject);
            case JAVA_REPLAY -> JavaCalls.replay(subject);
            case JAVA_REGRESSION_TEST -> onCapsule(subject, JavaCalls::regressionTest);
            case JAVA_EXPLORATION -> JavaCalls.exploration(subject);
            case JAVA_DEBUGGER -> JavaCalls.debugger(subject);
            case STEP_TEST -> JavaCalls.stepTest(subject);
            case PROPERTY -> JavaCalls.property(JavaCalls.AnySeed.class, subject);
            case GENERATED_SCENARIOS -> JavaCalls.property(JavaCalls.AnyScenario.class, subject);
        };
    }
}
