package dev.lockstep.cluster;

import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** Builds the scenario that a {@link ClusterTest} describes. */
final class AnnotatedScenario {

    private static final int UNSET = -1;

    private AnnotatedScenario() {}

    static Scenario of(ClusterTest test, Class<?> testClass) {
        List<String> fields = new ArrayList<>();
        if (test.nodes() != UNSET) {
            fields.add("nodes=" + test.nodes());
        }
        if (test.clients() != UNSET) {
            fields.add("clients=" + test.clients());
        }
        fields.addAll(List.of(test.set()));
        String source = test.scenario();
        if (!test.protocol().isEmpty()) {
            if (!source.isEmpty()) {
                throw new IllegalArgumentException("scenario=" + source + " must not be combined with protocol="
                        + test.protocol() + ": a scenario names its protocol");
            }
            fields.add(0, "protocol=" + test.protocol());
            return ScenarioTree.parse("{}").with(fields).bind();
        }
        if (source.contains(".")) {
            return ScenarioTree.read(Path.of(source)).with(fields).bind();
        }
        Scenario scenario = fromMethod(source.isEmpty() ? "scenario" : source, testClass);
        return fields.isEmpty()
                ? scenario
                : ScenarioTree.asWritten(scenario).with(fields).bind();
    }

    private static Scenario fromMethod(String name, Class<?> testClass) {
        for (Class<?> type = testClass; type != null; type = type.getEnclosingClass()) {
            Optional<Method> method = ReflectionSupport.findMethod(type, name).filter(ModifierSupport::isStatic);
            if (method.isPresent() && ReflectionSupport.invokeMethod(method.get(), null) instanceof Scenario scenario) {
                return scenario;
            }
        }
        throw new IllegalArgumentException("@ClusterTest must name a protocol, as in protocol = \"raft\", or "
                + testClass.getSimpleName() + " must have the method: static Scenario " + name + "()");
    }
}
