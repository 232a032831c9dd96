package dev.lockstep.threads.process;

import dev.lockstep.threads.jdk.SystemProperties;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The guest's process is the only one on its machine. */
public final class ProcessHandles {
    private ProcessHandles() {}

    @Replaces(ProcessHandle.class)
    public static ProcessHandle current() {
        return Incarnation.current().service(OwnProcess.class, () -> new OwnProcess(GuestProcess.current()));
    }

    @Replaces(ProcessHandle.class)
    public static Optional<ProcessHandle> of(long pid) {
        return Optional.of(current()).filter(process -> process.pid() == pid);
    }

    @Replaces(ProcessHandle.class)
    public static Stream<ProcessHandle> allProcesses() {
        return Stream.of(current());
    }

    @Replaces(value = ProcessHandle.class, delegates = true)
    public static long pid(ProcessHandle process) {
        return process.pid();
    }

    /** The handle of the guest's process. */
    public static final class OwnProcess implements ProcessHandle {
        private final GuestProcess process;

        private OwnProcess(GuestProcess process) {
            this.process = process;
        }

        @Override
        public long pid() {
            return process.pid();
        }

        @Override
        public Optional<ProcessHandle> parent() {
            return Optional.empty();
        }

        @Override
        public Stream<ProcessHandle> children() {
            return Stream.empty();
        }

        @Override
        public Stream<ProcessHandle> descendants() {
            return Stream.empty();
        }

        @Override
        public ProcessHandle.Info info() {
            return new Snapshot(
                    Optional.of(SystemProperties.getProperty("java.home") + "/bin/java"),
                    process.jvmOptions(),
                    Optional.of(process.startTime()),
                    Optional.of(Duration.ofNanos(process.cpuNanos())),
                    Optional.ofNullable(SystemProperties.getProperty("user.name")));
        }

        @Override
        public CompletableFuture<ProcessHandle> onExit() {
            throw new IllegalStateException("onExit for current process not allowed");
        }

        @Override
        public boolean supportsNormalTermination() {
            return true;
        }

        @Override
        public boolean destroy() {
            throw new IllegalStateException("destroy of current process not allowed");
        }

        @Override
        public boolean destroyForcibly() {
            return destroy();
        }

        @Override
        public boolean isAlive() {
            return true;
        }

        @Override
        public int compareTo(ProcessHandle other) {
            return Long.compare(pid(), other.pid());
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof OwnProcess handle && handle.pid() == pid();
        }

        @Override
        public int hashCode() {
            return Long.hashCode(pid());
        }

        @Override
        public String toString() {
            return Long.toString(pid());
        }
    }

    private record Snapshot(
            Optional<String> command,
            List<String> options,
            Optional<Instant> startInstant,
            Optional<Duration> totalCpuDuration,
            Optional<String> user)
            implements ProcessHandle.Info {
        @Override
        public Optional<String> commandLine() {
            return command.map(program -> program + " " + String.join(" ", options));
        }

        @Override
        public Optional<String[]> arguments() {
            return Optional.of(options.toArray(String[]::new));
        }
    }
}
