package dev.lockstep.scenario;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultGenerator;
import dev.lockstep.fault.FaultIntensity;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.scenario.syntax.SetExpansion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What a host runs: a scenario {@linkplain Scenario#resolve resolved} for one seed. Nothing in it is still to be derived or generated.
 *
 * @param scenario the source of the values that do not depend on the seed, such as the models and the workload
 * @param deployment the protocol, bound to its derived options and the locations of the nodes
 * @param cluster the nodes, with their machines and the preloaded records
 * @param faults those of the scenario with their nodes chosen, followed by the generated ones
 * @param administration the actions of the scenario, followed by the generated ones
 */
@Internal
public record Plan(
        Scenario scenario,
        long seed,
        Deployment<?> deployment,
        Cluster cluster,
        FaultPlan faults,
        List<ScheduledAction> administration) {

    private static final String DRAW_KEY = "administration.generator";

    static Plan of(Scenario scenario, long seed) {
        Deployment<?> deployment = scenario.deployment();
        return new Plan(
                scenario,
                seed,
                deployment,
                scenario.cluster().withInitialRecords(scenario.initialRecords()),
                faults(scenario, deployment, seed),
                administration(scenario, deployment, seed));
    }

    private static FaultPlan faults(Scenario scenario, Deployment<?> deployment, long seed) {
        List<Fault> all = new ArrayList<>(
                SetExpansion.expand(scenario, scenario.faults(), seed).faults());
        FaultIntensity intensity = scenario.randomFaults();
        if (intensity != null) {
            FaultPlan generated = new FaultGenerator(
                            intensity,
                            scenario.cluster(),
                            scenario.groups(),
                            deployment.roles().names(),
                            new Behaviours(deployment.behaviours()),
                            deployment.survivedByzantine())
                    .generate(seed);
            all.addAll(new AllowedFaults(scenario).fit(all, generated.faults()));
        }
        Pauses pauses = scenario.pauses();
        if (pauses != null) {
            all.addAll(pauses.generate(scenario, seed));
        }
        Churn churn = scenario.churn();
        if (churn != null) {
            all.addAll(churn.generate(scenario, seed));
        }
        return new FaultPlan(all);
    }

    static List<ScheduledAction> administration(Scenario scenario, Deployment<?> deployment, long seed) {
        RandomAdministration random = scenario.randomAdministration();
        if (random == null) {
            return scenario.administration();
        }
        long millis = random.until().minus(random.from()).toMillis();
        List<ScheduledAction> generated = new ArrayList<>();
        for (int i = 0; i < random.actions(); i++) {
            KeyedDraw draw = new KeyedDraw(seed, DRAW_KEY, "action", i);
            AdministrativeAction action = deployment.randomAction(draw);
            if (action != null) {
                Duration at = random.from().plusMillis(draw.below("at", millis));
                generated.add(ScheduledAction.inRandomGroup(at, action, scenario.groups(), draw));
            }
        }
        generated.sort(Comparator.comparing(ScheduledAction::at));
        List<ScheduledAction> all = new ArrayList<>(scenario.administration());
        all.addAll(generated);
        return List.copyOf(all);
    }
}
