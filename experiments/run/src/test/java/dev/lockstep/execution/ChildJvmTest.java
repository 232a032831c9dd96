package dev.lockstep.execution;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ChildJvmTest {

    @Test
    void aChildInheritsAllOptionsExceptHeapSizesAndTheCollector() {
        assertThat(ChildJvm.withoutConflicts("-Xmx256m -Dname=-Xmx1g -XX:+UseG1GC -XX:MaxHeapSize=1g"))
                .isEqualTo("-Dname=-Xmx1g");
    }
}
