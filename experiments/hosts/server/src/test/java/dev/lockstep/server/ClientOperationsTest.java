package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.ClassFiles;
import dev.lockstep.protocol.OperationKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

class ClientOperationsTest {

    @TempDir
    private Path directory;

    @Test
    void aRecompiledClientIsLoadedAgain() throws IOException {
        writeClient(1_000, Type.getInternalName(ServerClient.class));
        assertThat(ClientOperations.of("Client", List.of(directory))).doesNotContain(OperationKind.APPEND);

        // a reproducible build keeps the modification time, and Windows has no other
        long stamp = ClassFiles.changeStamp(directory.resolve("Client.class"));
        for (int i = 0; i < 10_000 && ClassFiles.changeStamp(directory.resolve("Client.class")) == stamp; i++) {
            writeClient(OS.WINDOWS.isCurrentOs() ? 2_000 : 1_000);
        }
        assertThat(ClientOperations.of("Client", List.of(directory))).contains(OperationKind.APPEND);
    }

    private void writeClient(long modifiedMillis, String... interfaces) throws IOException {
        ClassWriter writer = new ClassWriter(0);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, "Client", null, "java/lang/Object", interfaces);
        Files.setLastModifiedTime(
                Files.write(directory.resolve("Client.class"), writer.toByteArray()),
                FileTime.fromMillis(modifiedMillis));
    }
}
