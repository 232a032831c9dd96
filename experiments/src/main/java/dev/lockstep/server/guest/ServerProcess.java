package dev.lockstep.server.guest;

import dev.lockstep.hosting.LogLine;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.node.Message;
import dev.lockstep.server.ServerCommand;
import dev.lockstep.threads.GuestServices;
import dev.lockstep.threads.ThreadedGuest;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Does what an installer and the {@code java} launcher would: writes the configuration files and calls {@code main}. */
public final class ServerProcess implements ThreadedGuest {
    private static final int MAX_CAUSES = 5;
    private static final Pattern JDK_CLASS = Pattern.compile("(java|javax|jdk|sun|simulated|dev\\.lockstep)\\.");

    private final ServerCommand command;

    /** Creates the process of one boot. */
    public ServerProcess(ServerCommand command) {
        this.command = command;
    }

    @Override
    public void start(GuestServices services) throws IOException {
        Method main = mainMethod();
        for (Map.Entry<String, String> file : command.files().entrySet()) {
            install(Path.of(file.getKey()).toAbsolutePath(), file.getValue());
        }
        Log4jAppender.install(services);
        Thread thread = new Thread(() -> run(main, services), "main");
        thread.setDaemon(false);
        thread.start();
    }

    @Override
    public void receive(int from, Message message) {}

    private Method mainMethod() {
        String option = "options.mainClass=" + command.mainClass();
        try {
            Method main = Class.forName(command.mainClass(), false, ClassLoader.getSystemClassLoader())
                    .getMethod("main", String[].class);
            if (!Modifier.isStatic(main.getModifiers())) {
                throw new NoSuchMethodException();
            }
            main.setAccessible(true);
            return main;
        } catch (UnsupportedClassVersionError e) {
            throw new UnsupportedGuestException(option + " needs a newer JDK: " + e.getMessage());
        } catch (ClassNotFoundException | NoClassDefFoundError e) {
            throw new UnsupportedGuestException(option + " must be a class in options.jars (" + e + ")");
        } catch (NoSuchMethodException e) {
            throw new UnsupportedGuestException(option + " must have a method public static void main(String[])");
        }
    }

    /**
     * Writes a file unless it exists, because a server may have rewritten it. The file is durable and complete, as if
     * it had been installed long before.
     */
    private static void install(Path file, String text) throws IOException {
        if (Files.exists(file)) {
            return;
        }
        Path directory = Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Path partial = directory.resolve(".installing");
        Files.write(partial, text.getBytes(StandardCharsets.UTF_8));
        sync(partial);
        Files.move(partial, file);
        for (Path parent = directory; parent != null; parent = parent.getParent()) {
            sync(parent);
        }
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Exits with status 1 if {@code main} throws, and otherwise with status 0 once only daemon threads are left. */
    private void run(Method main, GuestServices services) {
        try {
            main.invoke(null, (Object) command.arguments().toArray(new String[0]));
            joinOtherThreads();
            System.exit(0);
        } catch (ReflectiveOperationException | InterruptedException | ExceptionInInitializerError e) {
            Throwable thrown = e instanceof InvocationTargetException ? Objects.requireNonNull(e.getCause()) : e;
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
