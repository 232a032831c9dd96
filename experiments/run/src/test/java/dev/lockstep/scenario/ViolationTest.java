package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ViolationTest {

    @Test
    void controlCharactersOtherThanWhiteSpaceAreEscaped() {
        Violation violation = new Violation("check", "found \0\033[2J in\n\ta file", 1, 0, 0);

        assertThat(violation.detail()).isEqualTo("found \\x00\\x1b[2J in\n\ta file");
    }
}
