package dev.lockstep.server.guest;

import dev.lockstep.check.FailedCode;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.Shutdown;
import dev.lockstep.server.ServerCommand;
import dev.lockstep.threads.GuestServices;
import dev.lockstep.threads.ThreadedGuest;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Does what an installer and the {@code java} launcher would: writes the configuration files and calls {@code main}. */
public final class ServerProcess implements ThreadedGuest {
    private static final int MAX_CAUSES = 5;
    private static final int SIGTERM_STATUS = 143;
    private static final Pattern JDK_CLASS = Pattern.compile("(java|javax|jdk|sun|simulated|dev\\.lockstep)\\.");

    private final ServerCommand command;
    private volatile boolean isStopping;

    /** Creates the process of one boot. */
    public ServerProcess(ServerCommand command) {
        this.command = command;
    }

    @Override
    public void start(GuestServices services) throws IOException {
        MainMethod main = mainMethod();
        install(services);
        Log4jAppender.install(services);
        Thread thread = new Thread(() -> run(main, services), "main");
        thread.setDaemon(false);
        thread.start();
    }

    @Override
    public void receive(int from, Message message) {
        if (message instanceof Shutdown) {
            isStopping = true;
            System.exit(SIGTERM_STATUS);
        }
    }

    private void install(GuestServices services) throws IOException {
        Installer installer = new Installer(command.files(), command.resources());
        try {
            installer.removeOutdated();
            installer.addMissing();
        } catch (IOException e) {
            // after a disk fault, the node starts again when the disk has recovered
            services.abort(e);
        }
    }

    private MainMethod mainMethod() {
        String option = command.owner() + ".mainClass=" + command.mainClass();
        try {
            return MainMethod.of(Class.forName(command.mainClass(), false, ClassLoader.getSystemClassLoader()), option);
        } catch (UnsupportedClassVersionError e) {
            throw new UnsupportedGuestException(option + " needs a newer JDK: " + e.getMessage());
        } catch (ClassNotFoundException e) {
            throw new UnsupportedGuestException(
                    option + " must be a class in " + command.owner() + ".jars (" + e + ")");
        } catch (NoClassDefFoundError e) {
            throw new UnsupportedGuestException(
                    option + " needs a library that is not in " + command.owner() + ".jars (" + e + ")");
        }
    }

    private void run(MainMethod main, GuestServices services) {
        try {
            main.invoke(command.arguments().toArray(new String[0]));
            afterMain(services, null);
        } catch (ReflectiveOperationException | ExceptionInInitializerError e) {
            if (isStopping && e.getCause() instanceof Error error) {
                // an exit would pass for the one that was requested
                services.abort(error);
            }
            afterMain(services, e);
        }
    }

    /** Lets the main thread terminate, because a shutdown hook may join it. */
    private static void afterMain(GuestServices services, @Nullable Throwable failure) {
        new Thread(() -> exit(services, failure), "DestroyJavaVM").start();
    }

    /** Exits with status 1 if {@code main} has thrown, and otherwise with status 0 once only daemon threads are left. */
    private static void exit(GuestServices services, @Nullable Throwable failure) {
        try {
            if (failure != null) {
                // an exit is identified by the exception that its thread has just caught
                throw failure;
            }
            joinOtherThreads();
            System.exit(0);
        } catch (Throwable e) {
            Throwable thrown = e instanceof InvocationTargetException ? Objects.requireNonNull(e.getCause()) : e;
            services.emit(FailedCode.logged("main", thrown));
            services.emit(new LogLine(LogLine.Level.ERROR, "stderr", "main", describe(thrown)));
            System.exit(1);
        }
    }

    private static void joinOtherThreads() throws InterruptedException {
        ThreadGroup all = Objects.requireNonNull(Thread.currentThread().getThreadGroup());
        for (boolean hasWaited = true; hasWaited; ) {
            hasWaited = false;
            Thread[] threads = new Thread[2 * all.activeCount()];
            int count = all.enumerate(threads);
            for (int i = 0; i < count; i++) {
                // in a real JVM, the launcher's thread waits for this one
                if (!threads[i].isDaemon()
                        && !threads[i].getName().equals("DestroyJavaVM")
                        && !threads[i].equals(Thread.currentThread())) {
                    threads[i].join();
                    hasWaited = true;
                }
            }
        }
    }

    private static String describe(Throwable thrown) {
        StringBuilder text = new StringBuilder("Exception in thread \"main\" ").append(thrown);
        Throwable root = thrown;
        for (int depth = 0; depth < MAX_CAUSES && root.getCause() != null; depth++) {
            root = root.getCause();
            text.append(", caused by ").append(root);
        }
        StackTraceElement[] frames = root.getStackTrace();
        return Arrays.stream(frames)
                .filter(frame -> !JDK_CLASS.matcher(frame.getClassName()).lookingAt())
                .findFirst()
                .map(frame -> text + " at " + frame)
                .orElse(text.toString());
    }
}
