package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.threads.GuestProgram;
import dev.lockstep.threads.JvmOptions;
import dev.lockstep.threads.loader.GapScanner;
import dev.lockstep.threads.loader.LoadSettings;
import dev.lockstep.threads.scheduler.GapTracker;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A process that ends because something is not simulated is rejected. One that ends for its own reasons fails. */
class GapsTest {
    private static final String OPENS = "--add-opens=java.base/java.util.zip=ALL-UNNAMED";

    static final class Binding {
        static {
            System.loadLibrary("absent");
        }

        private Binding() {}

        static native void call();
    }

    static final class Throws extends Script {
        private final String what;

        Throws(String what) {
            this.what = what;
        }

        @Override
        @SuppressWarnings("ReturnValueIgnored") // only the exceptions matter
        void run() throws Exception {
            switch (what) {
                case "closed package" -> open();
                case "method handle" ->
                    MethodHandles.lookup()
                            .unreflect(Class.forName("sun.nio.ch.DirectBuffer").getMethod("address"));
                case "own link error" -> throw new UnsatisfiedLinkError("no libdispatch in the jar");
                case "aftermath" -> {
                    try {
                        Binding.call();
                    } catch (LinkageError probe) {
                        say("absent");
                    }
                    Binding.call();
                }
                case "internal class" -> Class.forName("sun.nio.ch.SelChImpl").cast(SocketChannel.open());
                case "internal method" -> Thread.class.getDeclaredMethod("start0");
                case "rewritten class" -> throw new VerifyError("Bad type on operand stack\nException Details:");
                case "rejected" -> new java.net.Socket().sendUrgentData(1);
                case "unsupported" -> Files.readAttributes(Path.of("/"), "acl:*");
                case "marked" ->
                    throw GapTracker.mark(new IOException("no df"), "it starts the program df", "Do without.");
                case "internal field" ->
                    throw GapTracker.markIfSubstituted(new NoSuchFieldException(), Thread.class, "eetop");
                case "misspelt field" ->
                    throw GapTracker.markIfSubstituted(new NoSuchFieldException(), Thread.class, "nmae");
                case "cast of a copy" -> say((List<?>) (Object) new HashMap<>());
                case "cast of a renamed copy" -> say((CompletableFuture<?>) (Object) new ConcurrentHashMap<>());
                case "cast of a thread" -> say((Worker) new Thread());
                case "cast of a channel" -> say((FileChannel) (Object) SocketChannel.open());
                case "misspelt method" -> Thread.class.getDeclaredMethod("strat");
                case "wrong parameters" -> ConcurrentHashMap.class.getMethod("get", String.class);
                case "immutable set" -> Set.of(1, 2, 3).remove(1);
                default -> FileSystems.getDefault().close();
            }
        }
    }

    static final class Worker extends Thread {}

    static final class Ends extends Script {
        private static final Logger LOG = Logger.getLogger("server");

        private final String how;

        Ends(String how) {
            this.how = how;
        }

        @Override
        void run() throws Exception {
            switch (how) {
                case "wraps" -> CompletableFuture.runAsync(GapsTest::open).join();
                case "exits in the catch block" -> exitInCatchBlock();
                case "exits through a helper" -> exitThroughHelper();
                case "throws another exception" -> replace(true);
                case "probes and throws in the same method" -> replace(false);
                case "returns a status" -> System.exit(status());
                case "exits in a handler" -> {
                    Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> exit());
                    fork("worker", GapsTest::open).join();
                }
                case "exits in a class of its own loader" ->
                    ((Runnable) new PluginLoader().define().getConstructor().newInstance()).run();
                case "warns of a probe and ends" -> {
                    try {
                        open();
                    } catch (RuntimeException e) {
                        LOG.log(Level.WARNING, "falling back", e);
                    }
                    System.exit(0);
                }
                case "probes and exits" -> {
                    probe();
                    System.exit(1);
                }
                case "probes and throws" -> {
                    probe();
                    throw new IllegalStateException("a bug");
                }
                case "logs a probe and exits later" -> {
                    var unused = status();
                    Thread.sleep(1);
                    System.exit(1);
                }
                case "logs a probe and another error" -> {
                    var unused = status();
                    LOG.severe("the log is corrupt");
                    System.exit(1);
                }
                case "probes while it handles a bug" -> probeInCatchBlock();
                case "exits in its fallback" -> fallBack();
                default -> catchBothInOneBlock();
            }
        }

        private static void exitInCatchBlock() throws InterruptedException {
            try {
                open();
            } catch (RuntimeException e) {
                try {
                    Files.delete(Path.of("/absent.lock"));
                } catch (IOException ignored) {
                    Thread.sleep(100);
                }
                System.exit(1);
            }
        }

        private static void exitThroughHelper() {
            try {
                open();
            } catch (RuntimeException e) {
                LOG.log(Level.SEVERE, "cannot start", e);
                LOG.info("exiting");
                exit();
            }
        }

        private static void replace(boolean isRequired) {
            try {
                open();
            } catch (RuntimeException e) {
                if (isRequired) {
                    throw new IllegalStateException("cannot start");
                }
            }
            throw new IllegalStateException("a bug");
        }

        private static int status() {
            try {
                open();
                return 0;
            } catch (RuntimeException e) {
                LOG.log(Level.SEVERE, "cannot start", e);
                return 1;
            }
        }

        @SuppressWarnings("CatchAndPrintStackTrace") // as servers do
        private static void probe() {
            try {
                open();
            } catch (RuntimeException e) {
                e.printStackTrace();
            }
        }

        private static void probeInCatchBlock() {
            try {
                throw new IOException("a bug");
            } catch (IOException e) {
                probe();
                System.exit(1);
            }
        }

        private static void fallBack() {
            try {
                open();
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "falling back", e);
                serve();
            }
        }

        private static void serve() {
            LOG.severe("the log is corrupt");
            System.exit(1);
        }

        private static void catchBothInOneBlock() {
            for (Runnable step : List.<Runnable>of(GapsTest::open, () -> Integer.parseInt("a bug"))) {
                try {
                    step.run();
                } catch (RuntimeException e) {
                    if (e instanceof NumberFormatException) {
                        System.exit(1);
                    }
                }
            }
        }

        private static void exit() {
            System.exit(1);
        }
    }

    public static final class Plugin implements Runnable {
        @Override
        public void run() {
            try {
                Opener.open();
            } catch (RuntimeException e) {
                System.exit(1);
            }
        }
    }

    public static final class Opener {
        private Opener() {}

        public static void open() {
            GapsTest.open();
        }
    }

    static final class PluginLoader extends ClassLoader {
        Class<?> define() throws IOException {
            try (InputStream in = GapsTest.class.getResourceAsStream("GapsTest$Plugin.class")) {
                byte[] bytes = in.readAllBytes();
                return defineClass(null, bytes, 0, bytes.length);
            }
        }
    }

    static void open() {
        try {
            java.util.zip.CRC32.class.getDeclaredField("crc").setAccessible(true);
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException(e);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "closed package, " + OPENS,
        "method handle, --add-exports=java.base/sun.nio.ch=ALL-UNNAMED",
        "own link error, needs native code (no libdispatch in the jar)",
        "aftermath, (java.lang.System.loadLibrary) from absent",
        "internal class, sun.nio.ch.SelChImpl",
        "internal method, start0",
        "internal field, java.lang.Thread.eetop",
        "rewritten class, (Bad type on operand stack)",
        "rejected, turn off the feature",
        "unsupported, view=acl",
        "marked, it starts the program df"
    })
    void anExceptionThatAGapCausesIsRejectedWithItsCallSite(String what, String text) {
        assertThatThrownBy(() -> Stage.run(Throws.class, what))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContainingAll("cannot be simulated", text, "Throws.run");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cast of a copy",
                "cast of a renamed copy",
                "cast of a thread",
                "cast of a channel",
                "misspelt method",
                "misspelt field",
                "wrong parameters",
                "immutable set",
                "default file system"
            })
    void anExceptionThatARealJvmAlsoThrowsIsAViolation(String what) {
        assertThatThrownBy(() -> Stage.run(Throws.class, what)).isInstanceOf(InvariantViolation.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "wraps",
                "throws another exception",
                "exits in the catch block",
                "exits through a helper",
                "returns a status",
                "exits in a handler",
                "exits in a class of its own loader"
            })
    void anExitBecauseOfAGapIsRejectedWithTheRemedy(String how) {
        assertThatThrownBy(() -> Stage.run(Ends.class, how))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContainingAll("GapsTest.open", "Add '" + OPENS + "' to jvmOptions");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "probes and exits",
                "warns of a probe and ends",
                "probes and throws",
                "probes and throws in the same method",
                "logs a probe and exits later",
                "logs a probe and another error",
                "probes while it handles a bug",
                "exits in its fallback",
                "catches both in one block"
            })
    void aBugAfterAHarmlessProbeIsAViolation(String how) {
        assertThatThrownBy(() -> Stage.run(Ends.class, how)).isInstanceOf(InvariantViolation.class);
    }

    static final class ChecksAtStart extends Script {
        private final String complaint;
        private final int delayMillis;

        ChecksAtStart(String complaint, int delayMillis) {
            this.complaint = complaint;
            this.delayMillis = delayMillis;
        }

        @Override
        void run() throws InterruptedException {
            for (String library : List.of("before", "required", "after")) {
                try {
                    System.loadLibrary(library);
                } catch (LinkageError e) {
                    Logger.getLogger("server").log(library.equals("required") ? Level.SEVERE : Level.INFO, "absent", e);
                }
            }
            Thread.sleep(delayMillis);
            Logger.getLogger("server").severe(complaint);
            System.exit(3);
        }
    }

    @Test
    void aLaterExitIsRejectedOnlyIfItSoonComplainsOfTheMissingNativeCode() {
        assertThatThrownBy(() -> Stage.run(ChecksAtStart.class, "The native library is required", 1))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContaining("loadLibrary) from required");
        assertThatThrownBy(() -> Stage.run(ChecksAtStart.class, "The native transport has no port", 1))
                .isInstanceOf(InvariantViolation.class);
        assertThatThrownBy(() -> Stage.run(ChecksAtStart.class, "Corrupt block (native code is off)", 5_000))
                .isInstanceOf(InvariantViolation.class);
    }

    static final class RefusesItsDisk extends Script {
        @Override
        void run() throws IOException {
            var unused = Ends.status();
            if (Files.exists(Path.of("/lock"))) {
                System.exit(1);
            }
            Files.createFile(Path.of("/lock"));
        }
    }

    @Test
    void aSilentExitAfterARestartIsNotBlamedOnAProbe() {
        Stage stage = new Stage(1, GuestProgram.of(RefusesItsDisk.class), 1);
        stage.simulation.runUntil(1_000_000_000);
        stage.simulation.kill(0);

        assertThatThrownBy(() -> {
                    stage.simulation.restart(0);
                    stage.run();
                })
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("exits with status 1");
    }

    @Test
    void theRemedyWorks() {
        GuestProgram program = GuestProgram.of(Throws.class, "closed package").withJvmOptions(List.of(OPENS));

        assertThat(Stage.run(1, program).logged).isEmpty();
    }

    static final class LooksUpFields extends Script {
        @Override
        void run() {
            lookUp(java.io.FileDescriptor.class, "fd");
            lookUp(Thread.class, "threadLocalRandomProbe");
        }

        private void lookUp(Class<?> type, String field) {
            try {
                say(type.getDeclaredField(field).getName());
            } catch (NoSuchFieldException e) {
                say("absent");
            }
        }
    }

    @Test
    void substitutesHaveThePrivateFieldsThatLibrariesLookUp() {
        assertThat(Stage.run(LooksUpFields.class).said).containsExactly("fd", "threadLocalRandomProbe");
    }

    static final class Scanned {
        private Scanned() {}

        static native void compress();

        static Object rejected() throws IOException {
            return java.rmi.registry.LocateRegistry.createRegistry(1099);
        }

        static Object program() throws IOException {
            return new ProcessBuilder("df").start();
        }

        static Object publicMethod() throws NoSuchMethodException {
            return java.util.zip.CRC32.class.getDeclaredMethod("reset");
        }

        static Object simulated() throws IOException {
            return SocketChannel.open();
        }

        static Object reflective() throws NoSuchFieldException {
            return java.util.zip.CRC32.class.getDeclaredField("crc");
        }
    }

    @Test
    void aScanFindsGapsWithoutARun(@TempDir Path classes) throws IOException {
        String file = Scanned.class.getName().replace('.', '/') + ".class";
        Files.createDirectories(classes.resolve(file).getParent());
        try (InputStream in = getClass().getResourceAsStream("/" + file)) {
            Files.copy(in, classes.resolve(file));
        }
        Files.writeString(classes.resolve("Broken.class"), "no class");

        GapScanner.Result result = scan(classes, LoadSettings.DEFAULTS);

        assertThat(result.places())
                .extracting(GapScanner.Place::method)
                .containsExactly("compress", "rejected", "program", "reflective");
        assertThat(result.places().get(1).target()).isEqualTo("java.rmi.registry.LocateRegistry.createRegistry");
        assertThat(result.places().get(3).kind()).isEqualTo(OPENS);
        assertThat(result.unreadable()).singleElement().asString().endsWith("Broken.class");
        assertThat(scan(classes, JvmOptions.parse(List.of(OPENS)).loadSettings())
                        .places())
                .hasSize(3);
    }

    private GapScanner.Result scan(Path classes, LoadSettings settings) {
        return GapScanner.scan(List.of(classes), getClass().getClassLoader(), settings);
    }
}
