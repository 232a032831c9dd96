package dev.lockstep.cli.history;

import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.HistoryOption;
import dev.lockstep.cli.Interruption;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.Terminal;
import dev.lockstep.cli.Workers;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.serve.LabServer;
import java.net.URI;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lockstep serve}. */
@Command(
        name = "serve",
        description = "Shows the history in a browser, and starts and follows runs from there. Ends with Ctrl-C.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        sortOptions = false,
        footer = {
            "",
            "It listens to this machine only, unless --address names another address. Whoever can reach that may start and",
            "stop runs: there are no users. /metrics has what Prometheus asks for."
        })
public final class ServeCommand implements Callable<Integer> {

    private static final int MOST_PORT = 65_535;

    private final Terminal terminal;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "7700",
            description = "${DEFAULT-VALUE} if not given; 0 for any that is free.")
    private int port;

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            defaultValue = "127.0.0.1",
            description = "Where it listens; ${DEFAULT-VALUE} if not given.")
    private String address = "";

    @Option(
            names = "--webhook",
            paramLabel = "URL",
            description = "Is told of each run that fails a check or a threshold, as JSON.")
    private @Nullable URI webhook;

    @Mixin
    private Workers workers = new Workers();

    @Mixin
    private final HistoryOption history = new HistoryOption();

    public ServeCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (port < 0 || port > MOST_PORT) {
            throw new InvalidInputException("--port " + port + " must be between 0 and " + MOST_PORT);
        }
        if (webhook != null
                && (webhook.getHost() == null
                        || !String.valueOf(webhook.getScheme()).matches("https?"))) {
            throw new InvalidInputException("--webhook " + webhook + " must be an address that begins with http");
        }
        LabServer.Settings settings =
                new LabServer.Settings(address, port, history.filesIfKept(), workers.count(), webhook);
        CountDownLatch end = new CountDownLatch(1);
        try (Interruption interruption = new Interruption(end::countDown);
                LabServer server = new LabServer(settings, this::complain)) {
            String host = address.contains(":") ? "[" + address + "]" : address;
            terminal.out().println("lockstep is at http://" + host + ":" + server.port() + "; Ctrl-C ends it");
            terminal.out().flush();
            end.await();
            return ExitCode.HELD;
        }
    }

    private void complain(String message) {
        terminal.err().println("lockstep: " + message);
    }
}
