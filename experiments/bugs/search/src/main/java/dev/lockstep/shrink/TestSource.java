package dev.lockstep.shrink;

import com.google.common.base.CaseFormat;
import dev.lockstep.check.FailedCode;
import dev.lockstep.fault.Fault;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.FileNames;
import dev.lockstep.store.ProjectPaths;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A generated JUnit test that runs the scenario of a capsule and fails until the bug is fixed. It depends only on the
 * released artifacts and the protocol.
 *
 * @param className the name of the class and its file
 * @param text the source code
 */
record TestSource(String className, String text) {

    private static final int MAX_KINDS = 2;
    private static final String INDENT = " ".repeat(16);

    private static final String OTHER_SEEDS = """
            // Any edit can change the random values, and so hide the bug from one seed.
            long events = result.events();
            for (int i = 1; i <= %d && events < %d; i++) {
                RunResult other = Runner.run(scenario, result.seed() + i);
                events += other.events();
                assertEquals(
                        List.of(),
                        other.violations().stream().filter(found -> found.invariant().equals(%s)).toList(),
                        "seed " + other.seed());
            }""";

    private static final String TEXT = """
        import static org.junit.jupiter.api.Assertions.assertEquals;

        import dev.lockstep.scenario.CheckStatus;
        import dev.lockstep.scenario.Regression;
        import dev.lockstep.scenario.RunResult;
        import dev.lockstep.scenario.Runner;
        import dev.lockstep.scenario.Scenario;
        import dev.lockstep.scenario.Verdict;
        import java.util.List;
        import org.junit.jupiter.api.Test;

        /** Regression test: fails while this scenario causes a {@code %s}. */
        class %s {

            @Test
            void %s() {
                Scenario scenario = Scenario.fromYaml(%s);

                RunResult result = Runner.run(scenario, %dL);

                assertEquals(List.of(), result.violations());
                // A check that is undecided, or had nothing to examine, does not show that the bug is fixed.
                Verdict verdict = Regression.verdict(scenario, result%s);
                assertEquals(CheckStatus.PASSED, verdict.status(), verdict::toString);%s
            }
        }
        """;

    /**
     * Generates the test for a capsule.
     *
     * @param run the base name from which the class name is derived
     * @param directory the directory to which the test is written
     */
    static TestSource of(String run, Capsule capsule, Path directory) {
        Scenario scenario = capsule.resolvedScenario();
        String check = capsule.violation().invariant();
        String className = className(run);
        String reporter = capsule.check();
        String required = reporter == null ? "" : ", " + JavaText.literal(reporter) + ", " + JavaText.literal(check);
        String yaml =
                JavaText.expression(ScenarioText.saved(capsule, tree -> ProjectPaths.forTest(tree, directory)), INDENT);
        return new TestSource(
                className,
                String.format(
                        Locale.ROOT,
                        TEXT,
                        "violation of " + check.replaceAll("[^\\w.-]+", " "),
                        className,
                        methodName(check, kinds(scenario)),
                        yaml,
                        capsule.seed(),
                        required,
                        OtherSeeds.applyTo(capsule) ? otherSeeds(check) : ""));
    }

    private static String otherSeeds(String check) {
        String loop = String.format(
                Locale.ROOT, OTHER_SEEDS, OtherSeeds.MAX_SEEDS, OtherSeeds.MAX_EVENTS, JavaText.literal(check));
        return "\n\n" + loop.indent(8).stripTrailing();
    }

    private static String className(String run) {
        String words =
                camel(FileNames.of("", run.replace('+', '-'), "Test.java").replaceFirst("Test\\.java$", ""));
        return (words.isEmpty() || Character.isDigit(words.charAt(0)) ? "Run" : "") + words + "Test";
    }

    /** Returns a test method name that states the expected behavior, such as {@code aCrashDoesNotBreakStoredStays}. */
    private static String methodName(String check, List<String> kinds) {
        String failure = check.equals(FailedCode.DEADLOCK) ? "CauseADeadlock" : "CauseAnException";
        String object = FailedCode.isNamed(check) ? failure : "Break" + camel(check);
        if (kinds.isEmpty()) {
            return "aFaultFreeRunDoesNot" + object;
        } else if (kinds.size() > MAX_KINDS) {
            return "combinedFaultsDoNot" + object;
        }
        String subject = kinds.stream().map(TestSource::withArticle).collect(Collectors.joining("And"));
        return CaseFormat.UPPER_CAMEL.to(CaseFormat.LOWER_CAMEL, subject)
                + (kinds.size() == 1 ? "DoesNot" : "DoNot")
                + object;
    }

    /** Returns the distinct kinds of step in a scenario, such as {@code Crash} and {@code AddServer}. */
    private static List<String> kinds(Scenario scenario) {
        Stream<Class<?>> faults = scenario.faults().faults().stream().map(Fault::getClass);
        Stream<Class<?>> actions =
                scenario.administration().stream().map(ScheduledAction::action).map(Object::getClass);
        return Stream.concat(faults, actions)
                .map(Class::getSimpleName)
                .distinct()
                .toList();
    }

    private static String withArticle(String kind) {
        return ("AEIOU".indexOf(kind.charAt(0)) < 0 ? "A" : "An") + kind;
    }

    private static String camel(String words) {
        String dashed = words.replaceAll("[^A-Za-z0-9]+", "-").toLowerCase(Locale.ROOT);
        return CaseFormat.LOWER_HYPHEN.to(CaseFormat.UPPER_CAMEL, dashed);
    }
}
