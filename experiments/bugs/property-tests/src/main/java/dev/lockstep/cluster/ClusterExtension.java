package dev.lockstep.cluster;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.store.CommandForm;
import dev.lockstep.store.ConsoleText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** Runs a {@link ClusterTest} once per seed. */
final class ClusterExtension implements TestTemplateInvocationContextProvider {

    private static final String SEEDS_PROPERTY = "lockstep.seeds";

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return AnnotationSupport.isAnnotated(context.getTestMethod(), ClusterTest.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        ClusterTest test = AnnotationSupport.findAnnotation(context.getTestMethod(), ClusterTest.class)
                .orElseThrow();
        Series series = new Series(
                test,
                context.getRequiredTestClass().getSimpleName() + "."
                        + context.getRequiredTestMethod().getName());
        context.getStore(ExtensionContext.Namespace.create(ClusterExtension.class))
                .put(Series.class, series);
        return seeds(test, context).mapToObj(seed -> new Repetition(series, seed));
    }

    private static LongStream seeds(ClusterTest test, ExtensionContext context) {
        Optional<Long> only = number(ClusterScope.SEED_PROPERTY, context);
        Optional<Long> count = number(SEEDS_PROPERTY, context);
        if (only.isPresent()) {
            return LongStream.of(only.get());
        }
        if (count.isEmpty() && test.seed().length > 0) {
            return LongStream.of(test.seed());
        }
        long seeds = count.orElse((long) test.seeds());
        if (seeds < 1) {
            throw new IllegalArgumentException("seeds=" + seeds + " must be at least 1");
        }
        return LongStream.rangeClosed(1, seeds);
    }

    private static Optional<Long> number(String property, ExtensionContext context) {
        return context.getConfigurationParameter(property).map(value -> ClusterScope.parse(property, value));
    }

    /**
     * State shared by the repetitions of one method. JUnit closes it after the last one; before 5.13, only if it is a
     * CloseableResource.
     */
    @SuppressWarnings("deprecation")
    private static final class Series implements AutoCloseable, ExtensionContext.Store.CloseableResource {

        private final ClusterTest test;
        private final String name;
        private final ConsoleProgress progress;
        private final Map<String, Integer> warnings = new LinkedHashMap<>();
        private @Nullable Scenario scenario;
        private int passed;
        private volatile @Nullable Long failedSeed;

        Series(ClusterTest test, String name) {
            this.test = test;
            this.name = name;
            this.progress = new ConsoleProgress(name);
        }

        /** Builds a scenario only once if the annotation defines it. A method or a file may change between seeds. */
        synchronized Scenario scenario(Class<?> testClass) {
            if (scenario == null || test.protocol().isEmpty()) {
                scenario = AnnotatedScenario.of(test, testClass);
            }
            return scenario;
        }

        synchronized void passed(List<String> found) {
            passed++;
            progress.update("seeds passed: " + passed);
            found.forEach(warning -> warnings.merge(warning, 1, Integer::sum));
        }

        @Override
        public synchronized void close() {
            warnings.forEach((warning, seeds) -> ConsoleText.standardOutput()
                    .println(name + ", " + seeds + " of " + NumberFormats.counted(passed, "seed") + ": " + warning));
        }
    }

    /** One repetition of the test, with one seed. */
    private static final class Repetition
            implements TestTemplateInvocationContext,
                    ExecutionCondition,
                    TestInstancePreConstructCallback,
                    TestInstancePostProcessor,
                    BeforeEachCallback,
                    ParameterResolver,
                    AfterEachCallback {

        private final Series series;
        private final long seed;
        private final ClusterScope scope;
        private boolean hasBegun;
        private @Nullable TestCluster cluster;

        Repetition(Series series, long seed) {
            this.series = series;
            this.seed = seed;
            this.scope = new ClusterScope(seed);
        }

        @Override
        public String getDisplayName(int invocationIndex) {
            return "seed " + seed;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            Long failed = series.failedSeed;
            return failed == null
                    ? ConditionEvaluationResult.enabled("no seed has failed")
                    : ConditionEvaluationResult.disabled("seed " + failed + " has already failed");
        }

        /** A cluster that a field initializer starts belongs to the repetition, too. */
        @Override
        public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context) {
            scope.enter();
        }

        @Override
        public void postProcessTestInstance(Object instance, ExtensionContext context) {
            scope.leave();
        }

        @Override
        public void beforeEach(ExtensionContext context) {
            scope.enter();
            hasBegun = true;
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == TestCluster.class;
        }

        @Override
        public TestCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
            if (cluster == null) {
                cluster = TestCluster.start(series.scenario(context.getRequiredTestClass()), seed);
            }
            return cluster;
        }

        @Override
        public void afterEach(ExtensionContext context) {
            if (!hasBegun) {
                return;
            }
            scope.leave();
            Optional<Throwable> thrown = context.getExecutionException();
            Optional<AssertionError> violation = scope.failure();
            Optional<Throwable> failure = thrown.filter(exception -> !(exception instanceof TestAbortedException))
                    .or(() -> violation);
            if (failure.isEmpty()) {
                series.passed(scope.warnings());
                return;
            }
            series.failedSeed = seed;
            if (!scope.isEmpty()) {
                ConsoleText.standardOutput().println(note(failure.get(), context));
            }
            String reported = thrown.map(Throwable::getMessage).orElse("");
            if (violation.isPresent() && !reported.equals(violation.get().getMessage())) {
                throw violation.get();
            }
        }

        private String note(Throwable failure, ExtensionContext context) {
            String property = ClusterScope.SEED_PROPERTY + "=" + seed;
            List<String> lines = new ArrayList<>(List.of(series.name + " failed with seed " + seed));
            TestDirectory test = TestDirectory.of(context.getRequiredTestClass(), context.getRequiredTestMethod());
            lines.addAll(scope.explain(test, failure));
            CommandForm.forTestMethod(
                            context.getRequiredTestClass(),
                            context.getRequiredTestMethod().getName(),
                            property)
                    .ifPresent(command -> lines.add("rerun    " + command));
            lines.add("in IDE   add seed = " + seed + (seed == (int) seed ? "" : "L")
                    + " to @ClusterTest, or the VM option -D" + property);
            return String.join(System.lineSeparator(), lines);
        }
    }
}
