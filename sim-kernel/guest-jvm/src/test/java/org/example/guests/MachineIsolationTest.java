package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.hosting.LogLine;
import dev.lockstep.threads.GuestProgram;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.invoke.CallSite;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.HttpCookie;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** The ways to the machine that no program of {@link DifferentialTest} can check. */
class MachineIsolationTest {
    private static final String CONCATENATOR = "Concatenator";

    static final class Concatenates extends Script {
        @Override
        void run() throws Exception {
            Object object = new Object();
            say(Class.forName(CONCATENATOR)
                    .getMethod("join", Object.class, long.class, List.class)
                    .invoke(null, object, 7, null));
            say("java.lang.Object@" + Integer.toHexString(object.hashCode()) + " 7 null");
        }
    }

    static final class ReplacesItsInput extends Script {
        @Override
        void run() throws IOException {
            say(System.in.read());
            System.setIn(new ByteArrayInputStream(new byte[] {1, 2}));
            say(System.in.read());
        }
    }

    static final class ReadsLines extends Script {
        @Override
        void run() throws Exception {
            System.setIn(new ByteArrayInputStream(new byte[] {'a', '\r', '\n'}));
            say(IO.readln());
            say(IO.class.getMethod("readln").invoke(null));
            IO.println("line");
        }
    }

    static final class LogsObjects extends Script {
        @Override
        void run() {
            List<Object> objects = List.of(new Object());
            say(objects);
            Logger.getLogger("jul").log(Level.INFO, "{0}", objects);
            org.slf4j.LoggerFactory.getLogger("slf4j").info("{}", objects);
            System.out.println(objects);
        }
    }

    static final class KeepsACookie extends Script {
        @Override
        void run() throws InterruptedException {
            HttpCookie cookie = HttpCookie.parse("name=value; Max-Age=60").get(0);
            Thread.sleep(59_000);
            say(cookie.hasExpired());
            Thread.sleep(3_000);
            say(cookie.hasExpired());
        }
    }

    @Test
    void dynamicConcatenationShowsTheGuestsIdentityHash(@TempDir Path directory) throws IOException {
        Files.write(directory.resolve(CONCATENATOR + ".class"), concatenator());

        List<String> said = Stage.run(1, GuestProgram.of(Concatenates.class).withClassPath(List.of(directory))).said;

        assertThat(said).containsExactly(said.get(1), said.get(1));
    }

    @Test
    void eachProcessHasItsOwnEmptyInput() {
        assertThat(new Stage(1, GuestProgram.of(ReplacesItsInput.class), 2).run().said)
                .containsExactly("-1", "1", "-1", "1");
    }

    @Test
    void theClassIoUsesTheStreamsOfTheProcess() {
        Stage stage = Stage.run(ReadsLines.class);

        assertThat(stage.said).containsExactly("a", "null");
        assertThat(stage.logged).extracting(LogLine::text).containsExactly("line");
    }

    @Test
    void logLinesShowTheGuestsIdentityHash() {
        Stage stage = Stage.run(LogsObjects.class);

        assertThat(stage.logged).extracting(LogLine::text).hasSize(3).containsOnly(stage.said.get(0));
    }

    @Test
    void aCookieExpiresInVirtualTime() {
        assertThat(Stage.run(KeepsACookie.class).said).containsExactly("false", "true");
    }

    /** The tests are compiled without {@code invokedynamic} for concatenation. */
    private static byte[] concatenator() {
        String descriptor = "(Ljava/lang/Object;JLjava/util/List;)Ljava/lang/String;";
        MethodType bootstrap = MethodType.methodType(
                CallSite.class,
                MethodHandles.Lookup.class,
                String.class,
                MethodType.class,
                String.class,
                Object[].class);
        Handle factory = new Handle(
                Opcodes.H_INVOKESTATIC,
                "java/lang/invoke/StringConcatFactory",
                "makeConcatWithConstants",
                bootstrap.toMethodDescriptorString(),
                false);
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, CONCATENATOR, null, Type.getInternalName(Object.class), null);
        MethodVisitor method =
                type.visitMethod(Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, "join", descriptor, null, null);
        method.visitVarInsn(Opcodes.ALOAD, 0);
        method.visitVarInsn(Opcodes.LLOAD, 1);
        method.visitVarInsn(Opcodes.ALOAD, 3);
        method.visitInvokeDynamicInsn("join", descriptor, factory, "\1 \1 \1");
        method.visitInsn(Opcodes.ARETURN);
        method.visitMaxs(0, 0);
        return type.toByteArray();
    }
}
