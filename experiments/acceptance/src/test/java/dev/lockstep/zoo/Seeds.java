package dev.lockstep.zoo;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.StopWatch;
import dev.lockstep.store.Capsule;
import java.util.ArrayList;
import java.util.List;

/** One seed after the other, in each scenario in turn: what {@code --trials} does. */
final class Seeds implements Strategy {

    @Override
    public String name() {
        return "seeds";
    }

    @Override
    public Search search(List<Scenario> scenarios, Hunt.Budget budget, boolean stopsAtFailure) {
        List<Capsule> failures = new ArrayList<>();
        StopWatch watch = StopWatch.start();
        int runs = 0;
        while (runs < budget.seeds()
                && watch.cpuSeconds() < budget.cpuSeconds()
                && (failures.isEmpty() || !stopsAtFailure)) {
            Run run = Runner.prepare(scenarios.get(runs % scenarios.size()), budget.firstSeed() + runs++);
            run.findViolation(ProgressListener.NONE).ifPresent(violation -> failures.add(Capsule.of(run, violation)));
        }
        return new Search(runs, watch.cpuSeconds(), failures);
    }
}
