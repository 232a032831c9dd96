package dev.lockstep.server.child;

import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.server.guest.ClientProcess;
import dev.lockstep.server.guest.ServerProcess;
import dev.lockstep.threads.GuestEvents;
import dev.lockstep.threads.ThreadedGuest;
import dev.lockstep.threads.jdk.Slf4jLoggers;
import java.io.File;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/** The Java agent and main class of a child. It runs the same programs as a simulated node, without rewriting them. */
public final class ChildMain {
    private static final Parent PARENT = new Parent();
    private static final ChildLog LOG = new ChildLog(PARENT);
    private static final UsageReporter USAGE = new UsageReporter(PARENT);
    private static final CompletableFuture<Frame> PROGRAM = new CompletableFuture<>();
    private static final CompletableFuture<ThreadedGuest> GUEST = new CompletableFuture<>();

    private ChildMain() {}

    /**
     * Confines the process before any code of the server runs.
     *
     * @param patches a directory with the patched classes of the JDK, each in a file with the name of its class
     */
    public static void premain(String patches, Instrumentation jvm) throws Exception {
        JdkHooks.install(PARENT.machine());
        // loading a class opens files, so the hook must not be the first to need one
        var _ = JdkHooks.path("/..");
        List<ClassDefinition> classes = new ArrayList<>();
        for (File patch : Objects.requireNonNull(new File(patches).listFiles())) {
            classes.add(new ClassDefinition(
                    Class.forName(patch.getName(), false, null), Files.readAllBytes(patch.toPath())));
        }
        jvm.redefineModule(
                Object.class.getModule(), Set.of(JdkHooks.class.getModule()), Map.of(), Map.of(), Set.of(), Map.of());
        jvm.redefineClasses(classes.toArray(new ClassDefinition[0]));
        startDaemon("lockstep-input", ChildMain::readInput);
    }

    /** Starts the server or client that Lockstep names. */
    public static void main(String[] arguments) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, cause) -> PARENT.abort(cause));
        LOG.install();
        GuestEvents.installInJvm(PARENT);
        startDaemon("lockstep-usage", USAGE);
        Frame program = PROGRAM.join();
        boolean isServer = program.kind() == Frame.Kind.SERVER;
        ThreadedGuest guest =
                isServer ? new ServerProcess(Frames.command(program)) : ClientProcess.threadSafe(Frames.plan(program));
        guest.start(PARENT);
        GUEST.complete(guest);
        if (!isServer) {
            // an idle client has no thread that keeps its JVM alive
            Thread.currentThread().join();
        }
    }

    /** Replaces SLF4J's search for a binding. */
    public static Object loggerFactory() throws ClassNotFoundException {
        return Slf4jLoggers.factory(ClassLoader.getSystemClassLoader(), LOG);
    }

    private static void readInput() {
        Executor threads = Executors.newCachedThreadPool();
        while (true) {
            Frame frame = PARENT.read();
            switch (frame.kind()) {
                case SERVER, CLIENT -> PROGRAM.complete(frame);
                case PROBE_HEAP -> USAGE.requestProbe();
                case ROUTE, RECORDED -> PARENT.replied(frame);
                case INVOKE -> threads.execute(() -> deliver(Frames.invoke(frame)));
                case LOAD_ENDED ->
                    threads.execute(
                            () -> deliver(new ExternalSystem.LoadEnded(ExternalSystem.Faults.valueOf(frame.text(0)))));
                default -> throw new IllegalStateException("unexpected " + frame);
            }
        }
    }

    private static void deliver(Message message) {
        try {
            GUEST.join().receive(NodeContext.ENVIRONMENT, message);
        } catch (Exception e) {
            PARENT.abort(e);
        }
    }

    private static void startDaemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }
}
