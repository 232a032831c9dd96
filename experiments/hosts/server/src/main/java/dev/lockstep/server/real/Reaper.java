package dev.lockstep.server.real;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A shell that signals the children, and cleans up when its input closes. The kernel closes that pipe however Lockstep
 * ends, and a paused child could not notice that by itself. The shell has its own session, so that a signal to Lockstep's
 * process group does not end it first.
 */
final class Reaper implements AutoCloseable {
    private static final String SCRIPT = """
            live=
            while read -r command pids; do
                if [ "$command" = live ]; then live=$pids; else kill -s "$command" $pids; fi
            done
            [ -z "$live" ] || { kill -s KILL $live; sleep 1; }
            rm -rf -- "$1"
            """;

    private final Process shell;
    private final Set<Long> live = new LinkedHashSet<>();

    /** Starts the shell, which finally deletes the given directory. */
    Reaper(Path temporary) throws IOException {
        shell = new ProcessBuilder("setsid", "sh", "-c", SCRIPT, "lockstep-reaper", temporary.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    synchronized void watch(Process child) throws IOException {
        live.add(child.pid());
        send("live", live);
    }

    /** Forgets a child that has ended, because another process may get its id. */
    synchronized void forget(Process child) throws IOException {
        live.remove(child.pid());
        send("live", live);
    }

    synchronized void signal(String name, Process child) throws IOException {
        if (child.isAlive()) {
            send(name, List.of(child.pid()));
        }
    }

    private void send(String command, Collection<Long> pids) throws IOException {
        String line = pids.stream().map(pid -> " " + pid).collect(Collectors.joining("", command, "\n"));
        shell.getOutputStream().write(line.getBytes(StandardCharsets.US_ASCII));
        shell.getOutputStream().flush();
    }

    @Override
    public void close() {
        Background.close(shell.getOutputStream());
        shell.onExit().join();
    }
}
