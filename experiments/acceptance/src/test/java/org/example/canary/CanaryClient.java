package org.example.canary;

import dev.lockstep.server.ClientConfig;
import dev.lockstep.server.OperationFailedException;
import dev.lockstep.server.ServerClient;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** A connection to the first {@link CanaryServer} that it may use. */
public final class CanaryClient implements ServerClient {
    private final Socket socket = new Socket();
    private int id;

    @Override
    public void connect(ClientConfig config) throws IOException {
        id = config.id();
        socket.connect(new InetSocketAddress(config.hosts().get(0), CanaryServer.PORT));
    }

    @Override
    public String get(String key) throws IOException {
        String value = execute(key);
        return value.isEmpty() ? null : value;
    }

    @Override
    public void put(String key, String value) throws IOException {
        var unused = execute(key + " " + value);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private String execute(String operation) throws IOException {
        String response = call(socket, id + " " + operation);
        if (response.equals(CanaryServer.UNAVAILABLE)) {
            throw new OperationFailedException(response);
        }
        return response;
    }

    static String call(Socket socket, String request) throws IOException {
        new DataOutputStream(socket.getOutputStream()).writeUTF(request);
        return new DataInputStream(socket.getInputStream()).readUTF();
    }
}
