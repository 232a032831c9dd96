package dev.lockstep.shrink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.base.Preconditions;
import dev.lockstep.check.FailedCode;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.scenario.Violation;
import org.junit.jupiter.api.Test;

class FailureShapeTest {

    @Test
    void checkAndRuleIdentifyAFailure() {
        FailureShape lost =
                shape(violation("entry 205 is lost").rule("lost").nodes(1).index(205));

        assertThat(shape(violation("reworded").rule("lost").nodes(4, 2))).isEqualTo(lost);
        assertThat(shape(violation("entry 205 is lost").rule("other"))).isNotEqualTo(lost);
        assertThat(shape(new InvariantViolation("other", "entry 205 is lost").rule("lost")))
                .isNotEqualTo(lost);
    }

    @Test
    void aRuleNeedsAName() {
        assertThatIllegalArgumentException().isThrownBy(() -> violation("lost").rule(" "));
    }

    @Test
    void withoutARuleTheThrowSiteIdentifiesAFailureEvenThroughAHelper() {
        FailureShape apples = shape(unnamed(true, "apples"));

        assertThat(shape(unnamed(true, "pears"))).isEqualTo(apples);
        assertThat(shape(unnamed(true, "apples").withDetail("wrapped").at(1, 2, 3, 4)))
                .isEqualTo(apples);
        assertThat(shape(unnamed(false, "apples"))).isNotEqualTo(apples);
    }

    @Test
    void theClassAndSiteOfTheRootCauseIdentifyAnException() {
        Throwable negative = catchThrowable(() -> handle(-1));
        FailureShape shape = shape(FailedCode.ofNode(1, "starting", negative));

        assertThat(shape.words()).startsWith("java.lang.IllegalStateException ");
        assertThat(shape(FailedCode.ofNode(2, "handling a timer", catchThrowable(() -> handle(-2)))))
                .isEqualTo(shape);
        assertThat(shape(FailedCode.ofNode(1, "starting", new RuntimeException(negative))))
                .isEqualTo(shape);
        assertThat(shape(FailedCode.ofNode(1, "starting", catchThrowable(() -> handle(11)))))
                .isNotEqualTo(shape);
    }

    private static void handle(int index) {
        Preconditions.checkState(index >= 0, "index %s", index);
        Preconditions.checkState(index < 10, "index %s", index);
    }

    private static InvariantViolation unnamed(boolean firstRule, Object value) {
        if (firstRule) {
            return violation("lost " + value);
        }
        return violation("lost " + value).nodes(0);
    }

    private static InvariantViolation violation(String detail) {
        return new InvariantViolation("check", detail);
    }

    private static FailureShape shape(InvariantViolation thrown) {
        return FailureShape.of(new Violation(thrown.invariant(), thrown.detail(), 1, 1, 1, thrown.facts()));
    }
}
