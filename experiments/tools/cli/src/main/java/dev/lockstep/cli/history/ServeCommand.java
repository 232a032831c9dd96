package dev.lockstep.cli.history;

import dev.lockstep.cli.shared.AddedProtocols;
import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.cli.shared.Workers;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.serve.LabServer;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code lockstep serve}. */
@Command(
        name = "serve",
        description =
                "Serve a web UI to browse the run database and to start and monitor runs. Stop it with" + " Ctrl-C.%n",
        footer = {
            "",
            "Listens on loopback unless --address is set. Every request needs the token in the printed URL,",
            "which is random unless LOCKSTEP_SERVE_TOKEN sets it. Prometheus metrics are at /metrics."
        })
public final class ServeCommand extends Subcommand {

    private static final int MAX_PORT = 65_535;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "7700",
            description = "Port to listen on; 0 selects a free port. Default: ${DEFAULT-VALUE}.")
    private int port;

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            defaultValue = "127.0.0.1",
            description = "Address to listen on. Default: ${DEFAULT-VALUE}.")
    private String address = "";

    @Option(
            names = "--webhook",
            paramLabel = "URL",
            description = "POST a JSON notification to URL for each run that fails a check or crosses a threshold.")
    private @Nullable URI webhook;

    @Mixin
    private Workers workers = new Workers();

    public ServeCommand(Terminal terminal) {
        super(terminal, SharedOption.HISTORY);
    }

    @Override
    protected int execute() throws InterruptedException {
        if (port < 0 || port > MAX_PORT) {
            throw new InvalidInputException("--port " + port + " must be between 0 and " + MAX_PORT);
        }
        if (webhook != null
                && (webhook.getHost() == null
                        || !String.valueOf(webhook.getScheme()).matches("https?"))) {
            throw new InvalidInputException("--webhook " + webhook + " must be an http or https URL");
        }
        LabServer.Settings settings =
                new LabServer.Settings(address, port, session.historyFiles().orElse(null), workers.count(), webhook);
        List<String> plugIns = AddedProtocols.inUse().stream()
                .flatMap(path -> Stream.of(AddedProtocols.OPTION, path))
                .toList();
        CountDownLatch end = new CountDownLatch(1);
        session.onInterrupt(end::countDown);
        try (LabServer server = new LabServer(settings, plugIns, System.getenv(), session::warn)) {
            String host = address.contains(":") ? "[" + address + "]" : address;
            session.out()
                    .println("listening on http://" + host + ":" + server.port() + "/?token=" + server.token()
                            + " (press Ctrl-C to stop)");
            session.out().flush();
            end.await();
            return ExitCode.HELD;
        }
    }
}
