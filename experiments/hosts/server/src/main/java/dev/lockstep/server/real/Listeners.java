package dev.lockstep.server.real;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.stream.Stream;

/** Looks up listening TCP sockets in the kernel's tables. A trial connection would disturb the server. */
record Listeners(Path tables) {
    static final Listeners SYSTEM = new Listeners(Path.of("/proc/net"));

    private static final String LISTEN = "0A";

    boolean has(InetAddress address, int port) throws IOException {
        int number = ByteBuffer.wrap(address.getAddress())
                .order(ByteOrder.nativeOrder())
                .getInt();
        return contains("tcp", HexFormat.of().toHexDigits(number), port);
    }

    /** Returns whether a program listens on a port of all addresses, which no child can. */
    boolean hasWildcard(int port) throws IOException {
        return contains("tcp", "0".repeat(8), port)
                || (Files.exists(tables.resolve("tcp6")) && contains("tcp6", "0".repeat(32), port));
    }

    private boolean contains(String table, String address, int port) throws IOException {
        String wanted = address + ":" + HexFormat.of().toHexDigits((short) port);
        try (Stream<String> lines = Files.lines(tables.resolve(table))) {
            return lines.skip(1)
                    .map(line -> line.strip().split(" ", 5))
                    .anyMatch(row -> row[3].equals(LISTEN) && row[1].equalsIgnoreCase(wanted));
        }
    }
}
