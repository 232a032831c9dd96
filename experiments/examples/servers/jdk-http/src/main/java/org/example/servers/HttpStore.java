package org.example.servers;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.lockstep.server.ClientConfig;
import dev.lockstep.server.ServerClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** A store with one file for each key, and its client. It does not sync, so it survives only the end of its process. */
public final class HttpStore implements ServerClient {
    private final HttpClient http = HttpClient.newHttpClient();
    private URI server;

    public static void main(String[] arguments) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", HttpStore::handle);
        server.start();
    }

    /** Without an executor, the server handles one request at a time. */
    private static void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Path file = Path.of(exchange.getRequestURI().getPath().substring(1) + ".value");
            if (exchange.getRequestMethod().equals("PUT")) {
                Path next =
                        Files.write(Path.of("next"), exchange.getRequestBody().readAllBytes());
                Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            }
            if (Files.exists(file)) {
                exchange.sendResponseHeaders(200, Files.size(file));
                Files.copy(file, exchange.getResponseBody());
            } else {
                exchange.sendResponseHeaders(404, -1);
            }
        }
    }

    @Override
    public void connect(ClientConfig config) {
        server = URI.create("http://" + config.hosts().getFirst() + ":8080/");
    }

    @Override
    public String get(String key) throws Exception {
        return send(HttpRequest.newBuilder(server.resolve(key)));
    }

    @Override
    public void put(String key, String value) throws Exception {
        send(HttpRequest.newBuilder(server.resolve(key)).PUT(BodyPublishers.ofString(value)));
    }

    private String send(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
        return response.statusCode() == 404 ? null : response.body();
    }

    @Override
    public boolean isUsable() {
        return true;
    }
}
