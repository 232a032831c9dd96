package dev.lockstep.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ClassFileTest {

    enum Sample implements Supplier<String> {
        FIRST,
        SECOND;

        @Override
        public String get() {
            return Long.toString(1L << 40).concat("constant");
        }
    }

    @Test
    void aClassOfAnyFutureJdkHasItsNamesRead() throws IOException {
        ClassFile file = ClassFile.read(
                ByteBuffer.wrap(sample()).putShort(6, (short) 200).array());

        assertThat(ClassFile.simpleName(file.name())).isEqualTo("Sample");
        assertThat(file.supertypes()).containsExactly("java/lang/Enum", "java/util/function/Supplier");
        assertThat(file.enumConstants()).containsExactly("FIRST", "SECOND");
        assertThat(file.strings()).containsExactlyInAnyOrder("FIRST", "SECOND", "constant");
        assertThat(file.used()).contains("java/lang/Long").doesNotContain("java/util/function/Supplier");
        assertThat(file.texts()).contains("concat", "ClassFileTest.java");
        assertThat(file.declaresMethod("get")).isTrue();
    }

    @Test
    void aTruncatedClassIsUnreadable() {
        assertThatThrownBy(() -> ClassFile.read(Arrays.copyOf(sample(), 100))).isInstanceOf(IOException.class);
    }

    private static byte[] sample() throws IOException {
        try (InputStream in = Sample.class.getResourceAsStream("ClassFileTest$Sample.class")) {
            return Objects.requireNonNull(in).readAllBytes();
        }
    }
}
