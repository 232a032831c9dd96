package org.example.guests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.threads.GuestProgram;
import dev.lockstep.threads.RuntimePool;
import dev.lockstep.threads.guest.Launcher;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

class ClassPathTest {
    @TempDir
    Path directory;

    /** The release of a library that the guests are compiled against. */
    static final class Library {
        private Library() {}

        static String release() {
            return "compiled";
        }
    }

    public static final class SaysRelease extends Script {
        @Override
        void run() {
            say(Library.release());
        }
    }

    public static final class ReadsResources extends Script {
        @Override
        void run() throws IOException {
            ClassLoader loader = getClass().getClassLoader();
            try (InputStream in = Objects.requireNonNull(loader.getResourceAsStream("release.txt"))) {
                say(new String(in.readAllBytes(), UTF_8));
            }
            say(Collections.list(loader.getResources("release.txt")).size());
            say(Collections.list(loader.getResources("META-INF/MANIFEST.MF")).size());
        }
    }

    static final class LooksForGuava extends Script {
        @Override
        void run() {
            try {
                say(Class.forName("com.google.common.base.Ascii").getSimpleName());
            } catch (ClassNotFoundException e) {
                say("hidden");
            }
        }
    }

    static final class RevealsItsLoader extends Script {
        private final AtomicReference<Object> loader;

        RevealsItsLoader(AtomicReference<Object> loader) {
            this.loader = loader;
        }

        @Override
        void run() throws InterruptedException {
            fork("second", () -> loader.set(getClass().getClassLoader())).join();
        }
    }

    @Test
    @Tag("ci")
    void theClassesOfAClassPathThatLeftTheCacheAreUnloaded() throws IOException {
        AtomicReference<Object> revealed = new AtomicReference<>();
        Stage.run(1, GuestProgram.of(RevealsItsLoader.class, revealed).withClassPath(List.of(jar("1"))))
                .simulation
                .close();
        WeakReference<Object> loader = new WeakReference<>(Objects.requireNonNull(revealed.getAndSet(null)));

        RuntimePool.forget(getClass().getClassLoader());
        for (int i = 0; i < 20 && !loader.refersTo(null); i++) {
            System.gc();
        }

        assertThat(loader.get()).isNull();
    }

    @Test
    void eachNodeRunsTheReleaseInItsOwnJars() throws IOException {
        GuestProgram program = GuestProgram.of(SaysRelease.class);
        GuestProgram second = program.withClassPath(List.of(jar("2"), jar("1")));
        Stage stage = new Stage(1, program.withClassPath(List.of(jar("1"))), 1);
        stage.simulation.addNode(context -> second.node());
        stage.simulation.addNode(context -> program.node());

        assertThat(said(stage)).containsExactly("1", "2", "compiled");
    }

    @Test
    void resourcesComeFromTheJarsAndNotFromLockstepsLibraries() throws IOException {
        GuestProgram program = GuestProgram.of(ReadsResources.class).withClassPath(List.of(jar("2"), jar("1")));

        assertThat(said(new Stage(1, program, 1))).containsExactly("2", "2", "2");
    }

    @Test
    void lockstepsLibrariesAreHiddenOnlyFromAGuestWithJars() throws IOException {
        GuestProgram program = GuestProgram.of(LooksForGuava.class);

        assertThat(said(new Stage(1, program, 1))).containsExactly("Ascii");
        assertThat(said(new Stage(1, program.withClassPath(List.of(jar("1"))), 1)))
                .containsExactly("hidden");
    }

    @Test
    void anEntryPointOfLockstepStartsTheUsersCode() throws IOException {
        GuestProgram program = GuestProgram.of(Launcher.class, new Launcher.Plan(SaysRelease.class.getName()));

        assertThat(said(new Stage(1, program.withClassPath(List.of(jar("1"))), 1)))
                .containsExactly("1");
    }

    @Test
    void addedJarsFollowTheProgramsOwn() throws IOException {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader added =
                new URLClassLoader(new URL[] {jar("added").toUri().toURL()}, before)) {
            thread.setContextClassLoader(added);
            GuestProgram program = GuestProgram.of(Launcher.class, new Launcher.Plan(ReadsResources.class.getName()));

            assertThat(said(new Stage(1, program.withClassPath(List.of(jar("1"))), 1)))
                    .containsExactly("1", "2", "2");
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    @Test
    void aRebuiltJarIsReadAgain() throws IOException {
        GuestProgram program = GuestProgram.of(SaysRelease.class);
        Path jar = jar("1");
        assertThat(said(new Stage(1, program.withClassPath(List.of(jar)), 1))).containsExactly("1");
        Files.move(jar("1.1-rebuilt"), jar, StandardCopyOption.REPLACE_EXISTING);

        assertThat(said(new Stage(1, program.withClassPath(List.of(jar)), 1))).containsExactly("1.1-rebuilt");
    }

    @Test
    void aMissingJarOrClassIsKnownBeforeTheRun() throws IOException {
        GuestProgram program = GuestProgram.of(SaysRelease.class).withClassPath(List.of(jar("1")));

        assertThat(program.hasClass(Library.class.getName())).isTrue();
        assertThat(program.hasClass("org.example.Missing")).isFalse();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> program.withClassPath(List.of(directory.resolve("missing.jar"))))
                .withMessageEndingWith("missing.jar must be an existing jar or directory");
    }

    /** Also ends the guests, whose jars are open until then. */
    private static List<String> said(Stage stage) {
        stage.run().simulation.close();
        return stage.said;
    }

    /** Returns a jar with another release of {@link Library}, and a resource that names the release. */
    private Path jar(String release) throws IOException {
        Path jar = directory.resolve("library " + release + ".jar");
        if (Files.exists(jar)) {
            return jar;
        }
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            out.putNextEntry(new JarEntry("release.txt"));
            out.write(release.getBytes(UTF_8));
            out.putNextEntry(new JarEntry(Type.getInternalName(Library.class) + ".class"));
            out.write(libraryClass(release));
        }
        return jar;
    }

    private static byte[] libraryClass(String release) {
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(Opcodes.V17, 0, Type.getInternalName(Library.class), null, "java/lang/Object", null);
        MethodVisitor method = type.visitMethod(Opcodes.ACC_STATIC, "release", "()Ljava/lang/String;", null, null);
        method.visitLdcInsn(release);
        method.visitInsn(Opcodes.ARETURN);
        method.visitMaxs(0, 0);
        return type.toByteArray();
    }
}
