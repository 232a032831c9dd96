package dev.lockstep.property;

import dev.lockstep.fault.FaultPlan;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workload;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.SampleReportingFormat;
import net.jqwik.api.configurators.ArbitraryConfigurator;
import net.jqwik.api.domains.Domain;
import net.jqwik.api.domains.DomainContext;
import net.jqwik.api.providers.ArbitraryProvider;
import net.jqwik.api.providers.TypeUsage;

/**
 * A jqwik domain that generates scenarios and their components: {@link Scenario}, {@link FaultPlan},
 * {@link NetworkConfig}, {@link Workload} and {@link Cluster}. {@link Simulated} constrains the generated values. A
 * fault plan, network or workload that is generated separately is valid for every cluster that the annotation allows.
 */
@Domain(DomainContext.Global.class)
public final class LockstepDomain implements DomainContext {

    /** Called by jqwik. */
    public LockstepDomain() {}

    @Override
    public Collection<ArbitraryProvider> getArbitraryProviders() {
        return List.of(
                new Provider<>(
                        Scenario.class, simulated -> ExploredSpace.scenarios(simulated, RunningProperty.current())),
                new Provider<>(
                        FaultPlan.class,
                        simulated -> ScenarioSpace.ofParts(simulated).faultPlans()),
                new Provider<>(
                        Cluster.class,
                        simulated -> ScenarioSpace.ofParts(simulated).clusters()),
                new Provider<>(
                        NetworkConfig.class,
                        simulated -> ScenarioSpace.ofParts(simulated).networks()),
                new Provider<>(
                        Workload.class,
                        simulated -> ScenarioSpace.ofParts(simulated).workloads()));
    }

    @Override
    public Collection<ArbitraryConfigurator> getArbitraryConfigurators() {
        return List.of();
    }

    @Override
    public Collection<SampleReportingFormat> getReportingFormats() {
        return List.of(new ValueFormat());
    }

    /** Provides the arbitraries for one type. */
    private record Provider<T>(Class<T> type, Function<Simulated, Arbitrary<T>> arbitraries)
            implements ArbitraryProvider {

        @Override
        public boolean canProvideFor(TypeUsage target) {
            return target.isOfType(type);
        }

        @Override
        public Set<Arbitrary<?>> provideFor(TypeUsage target, SubtypeProvider subtypes) {
            Simulated simulated = target.findAnnotation(Simulated.class).orElseGet(Unspecified::simulated);
            if (!simulated.scenario().isEmpty() && type != Scenario.class) {
                throw new IllegalArgumentException("scenario=" + simulated.scenario()
                        + " must annotate a parameter of type Scenario, not " + type.getSimpleName());
            }
            return Set.of(arbitraries.apply(simulated));
        }
    }

    /** Carries the annotation with its default values. */
    @Simulated
    static final class Unspecified {

        static Simulated simulated() {
            return Unspecified.class.getAnnotation(Simulated.class);
        }
    }
}
