package dev.lockstep.cli.run;

import dev.lockstep.realtime.Transport;
import dev.lockstep.tcp.TcpTransport;
import java.io.PrintStream;
import picocli.CommandLine.Option;

/** What carries messages between real threads. */
final class TransportOption {

    @Option(
            names = "--transport",
            paramLabel = "KIND",
            description = "Message transport: ${COMPLETION-CANDIDATES}. MEMORY passes references; TCP serializes"
                    + " messages over local sockets. Default: ${DEFAULT-VALUE}.")
    private TransportKind transport = TransportKind.MEMORY;

    enum TransportKind {
        MEMORY,
        TCP
    }

    /** The transport of one run. */
    Transport create(PrintStream complaints) {
        return transport == TransportKind.TCP
                ? new TcpTransport(line -> complaints.println("lockstep: " + line))
                : Transport.memory();
    }
}
