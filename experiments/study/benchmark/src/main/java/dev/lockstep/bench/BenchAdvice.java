package dev.lockstep.bench;

import dev.lockstep.bottleneck.BottleneckAnalysis;
import dev.lockstep.bottleneck.Finding;
import dev.lockstep.bottleneck.Proposal;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Recommends changes for the cases that miss their target, by applying the rules of {@code diagnose} to their runs. */
public final class BenchAdvice implements SweepSink {

    /** The number of runs retained per case. The rules use means, which more runs would barely change. */
    private static final int MAX_RUNS = 3;

    private final BenchSuite suite;
    private final BenchGrades grades;
    private final Map<Integer, List<RunResult>> runs = new HashMap<>();

    /** Creates an advisor for a suite. The caller must also pass every run to {@code grades}. */
    public BenchAdvice(BenchSuite suite, BenchGrades grades) {
        this.suite = suite;
        this.grades = grades;
    }

    @Override
    public void completed(SweepRun run) {
        List<RunResult> retained = runs.computeIfAbsent(run.cell().index(), index -> new ArrayList<>());
        if (!run.result().held()) {
            // it replaces the others, because a case with a failed run has no findings
            retained.clear();
        }
        if (retained.size() < MAX_RUNS) {
            retained.add(run.result());
        }
    }

    /** Returns the recommendations for the simulated cases, from the worst grade to the best and, within a case, by rule. */
    public List<Recommendation> recommendations() {
        List<Recommendation> all = new ArrayList<>();
        runs.keySet().stream()
                .sorted()
                .filter(index -> grades.grade(index) != Grade.TARGET
                        && !suite.cases().get(index).runsInRealTime())
                .forEach(index -> all.addAll(of(index)));
        all.sort(Comparator.comparing(Recommendation::grade).reversed());
        return all;
    }

    private List<Recommendation> of(int index) {
        BenchCase one = suite.cases().get(index);
        List<Recommendation> found = new ArrayList<>();
        for (Finding finding : BottleneckAnalysis.findings(one.bind(), runs.getOrDefault(index, List.of()))) {
            if (finding.isSuspect() && !finding.proposals().isEmpty()) {
                Proposal proposal = finding.proposals().stream()
                        .filter(change -> !change.isWhatIf())
                        .findFirst()
                        .orElse(finding.proposals().get(0));
                found.add(new Recommendation(
                        one.name(), grades.grade(index), finding.limit(), finding.evidence(), proposal));
            }
        }
        return found;
    }
}
