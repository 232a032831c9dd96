package dev.lockstep.cli.run;

import dev.lockstep.realtime.Transport;
import dev.lockstep.tcp.TcpTransport;
import java.io.PrintStream;
import picocli.CommandLine.Option;

/** The {@code --transport} mixin, which selects how messages travel between real threads. */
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

    boolean isTcp() {
        return transport == TransportKind.TCP;
    }

    /** Creates the transport for one run. */
    Transport create(PrintStream warnings) {
        return isTcp() ? new TcpTransport(line -> warnings.println("lockstep: " + line)) : Transport.memory();
    }
}
