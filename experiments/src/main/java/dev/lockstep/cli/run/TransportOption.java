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
            description =
                    "What carries messages: ${COMPLETION-CANDIDATES}; ${DEFAULT-VALUE} if not given. In memory they are"
                            + " handed over as they are; by TCP they go through sockets of this machine as bytes.")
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
