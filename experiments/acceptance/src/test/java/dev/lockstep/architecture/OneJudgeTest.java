package dev.lockstep.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.lockstep.check.Examined;
import dev.lockstep.check.Undecided;
import dev.lockstep.scenario.Cause;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Verdict;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Only the judge derives a verdict, and no code decides by the words of a reason. */
@Tag("ci")
class OneJudgeTest {

    private static final List<Class<?>> WITH_REASONS = List.of(
            CheckResult.class,
            CheckSummary.Total.class,
            FaultWindow.NoEffect.class,
            Examined.class,
            Undecided.class,
            Cause.class,
            Verdict.class);

    private static final Set<String> MATCHERS = Set.of("startsWith", "endsWith", "contains", "matches", "indexOf");

    @Test
    void onlyTheJudgeDerivesAVerdict() {
        JavaClasses ours = MainClasses.load();

        assertThat(owners(ours, OneJudgeTest::createsVerdict)).containsExactly("Judge");
        assertThat(owners(ours, OneJudgeTest::combinesChecks)).containsExactly("Judge");
        // CheckStatus and Counts only order statuses by precedence, and UnorderedWrites returns the outcome of its own
        // check
        assertThat(owners(ours, OneJudgeTest::choosesStatus))
                .containsOnly("Judge", "CheckStatus", "Counts", "UnorderedWrites");
        assertThat(owners(ours, OneJudgeTest::matchesReason)).isEmpty();
    }

    @Test
    void aSecondJudgeIsFound() {
        JavaClasses planted = new ClassFileImporter().importClasses(SecondJudge.class);

        assertThat(owners(planted, OneJudgeTest::combinesChecks)).containsExactly("SecondJudge");
        assertThat(owners(planted, OneJudgeTest::choosesStatus)).containsExactly("SecondJudge");
        assertThat(owners(planted, OneJudgeTest::matchesReason)).containsExactly("SecondJudge");
    }

    static final class SecondJudge {
        CheckStatus status(RunResult result) {
            boolean isExcused = result.checks().getFirst().reason().startsWith("known");
            return isExcused ? CheckStatus.PASSED : CheckStatus.of(result.checks());
        }
    }

    private static List<String> owners(JavaClasses classes, Predicate<JavaCodeUnit> rule) {
        return classes.stream()
                .filter(type -> type.getCodeUnits().stream().anyMatch(rule))
                .map(JavaClass::getSimpleName)
                .toList();
    }

    private static boolean createsVerdict(JavaCodeUnit code) {
        return code.getConstructorCallsFromSelf().stream()
                .anyMatch(call -> call.getTargetOwner().isEquivalentTo(Verdict.class));
    }

    private static boolean combinesChecks(JavaCodeUnit code) {
        return calls(code)
                .anyMatch(call -> call.getTargetOwner().isEquivalentTo(CheckStatus.class)
                        && call.getName().equals("of"));
    }

    /** A method that returns a status and names one has decided something. One that only passes a status on names none. */
    private static boolean choosesStatus(JavaCodeUnit code) {
        JavaClass returned = code.getRawReturnType();
        return (returned.isEquivalentTo(CheckStatus.class) || returned.isEquivalentTo(Conclusion.class))
                && code.getFieldAccesses().stream()
                        .anyMatch(field -> field.getTargetOwner().equals(returned));
    }

    /** Class files show no flow of data, so this looks for a line that both reads a reason and searches a string. */
    private static boolean matchesReason(JavaCodeUnit code) {
        List<Integer> lines = calls(code)
                .filter(call -> Set.of("reason", "text").contains(call.getName())
                        && WITH_REASONS.stream().anyMatch(call.getTargetOwner()::isAssignableTo))
                .map(JavaAccess::getLineNumber)
                .toList();
        return calls(code)
                .anyMatch(call -> call.getTargetOwner().isEquivalentTo(String.class)
                        && MATCHERS.contains(call.getName())
                        && lines.contains(call.getLineNumber()));
    }

    private static Stream<JavaAccess<?>> calls(JavaCodeUnit code) {
        return Stream.concat(code.getMethodCallsFromSelf().stream(), code.getMethodReferencesFromSelf().stream());
    }
}
