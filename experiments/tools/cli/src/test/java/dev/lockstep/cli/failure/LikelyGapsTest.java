package dev.lockstep.cli.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

final class LikelyGapsTest {
    @Test
    void theClassesThatTheRunLoadedComeFirstAndUpgradesAreScanned(@TempDir Path root) throws IOException {
        Scenario scenario =
                Scenario.fromYaml("""
                protocol: server
                options: {jars: ['%s']}
                overrides: [{nodes: [0], from: 1s, options: {jars: ['%s']}}]
                """.formatted(withNativeMethod(root, "Old"), withNativeMethod(root, "New")));
        ByteArrayOutputStream printed = new ByteArrayOutputStream();

        LikelyGaps.of(scenario, List.of())
                .print(new PrintStream(printed, true, StandardCharsets.UTF_8), Set.of("New"), false);

        assertThat(printed.toString(StandardCharsets.UTF_8))
                .containsSubsequence(
                        "may never run",
                        "the run loaded:",
                        "declares native methods: 1 place in New",
                        "New.compress",
                        "did not load:",
                        "Old.compress");
    }

    private static Path withNativeMethod(Path root, String name) throws IOException {
        ClassWriter writer = new ClassWriter(0);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, name, null, "java/lang/Object", null);
        writer.visitMethod(Opcodes.ACC_NATIVE, "compress", "()V", null, null).visitEnd();
        Path directory = Files.createDirectory(root.resolve(name));
        Files.write(directory.resolve(name + ".class"), writer.toByteArray());
        return directory;
    }
}
