package org.example.guests.programs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.BasicAuthenticator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Authenticator;
import java.net.CookieManager;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.Channels;
import java.nio.channels.CompletionHandler;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import org.example.guests.TestKeys;

/** The JDK's HTTP server and clients, pipes and asynchronous channels, on loopback ports that the programs bind. */
public final class HttpPrograms {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final int LARGE = 700_000;

    private HttpPrograms() {}

    public static Object clientSends() throws Exception {
        try (Site site = new Site(HttpServer.create(ANY_PORT, 0))) {
            HttpClient client = HttpClient.newHttpClient();
            HttpResponse<String> response = client.send(site.post("/echo", "a\nb"), BodyHandlers.ofString());
            return List.of(
                    response.statusCode(),
                    response.body(),
                    response.version(),
                    response.headers().map().keySet(),
                    response.headers().allValues("Offered"),
                    client.send(site.post("/echo", "c\nd"), BodyHandlers.ofLines())
                            .body()
                            .toList(),
                    client.send(site.post("/echo", "x".repeat(LARGE)), BodyHandlers.ofInputStream())
                            .body()
                            .readAllBytes()
                            .length,
                    text(client, site.get("/port")).equals(text(client, site.get("/port"))),
                    client.send(site.get("/moved"), BodyHandlers.discarding()).statusCode(),
                    outcome(() -> text(client, site.get("/broken"))));
        }
    }

    public static Object clientSendsConcurrentlyAndCloses() throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(3);
        HttpServer server = HttpServer.create(ANY_PORT, 0);
        server.setExecutor(pool);
        try (Site site = new Site(server)) {
            HttpClient client =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
            List<CompletableFuture<String>> bodies = IntStream.range(0, 5)
                    .mapToObj(i -> client.sendAsync(site.post("/echo", "n" + i), BodyHandlers.ofString())
                            .thenApply(HttpResponse::body))
                    .toList();
            if ((Object) client instanceof AutoCloseable closeable) {
                closeable.close();
            }
            return List.of(
                    bodies.stream().map(CompletableFuture::join).toList(),
                    outcome(() -> text(client, site.get("/echo"))));
        } finally {
            pool.shutdown();
        }
    }

    public static Object clientUsesFiles() throws Exception {
        try (Site site = new Site(HttpServer.create(ANY_PORT, 0))) {
            HttpClient client = HttpClient.newHttpClient();
            Path sent = Files.writeString(Path.of("sent"), "from a file");
            HttpRequest upload =
                    site.request("/echo").PUT(BodyPublishers.ofFile(sent)).build();
            HttpRequest stream = site.request("/echo")
                    .PUT(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(new byte[] {'s'})))
                    .build();
            return List.of(
                    Files.readString(client.send(upload, BodyHandlers.ofFile(Path.of("received")))
                            .body()),
                    text(client, stream),
                    outcome(() -> BodyPublishers.ofFile(Path.of("absent"))));
        }
    }

    public static Object clientRedirectsAuthenticatesAndUsesAProxy() throws Exception {
        try (Site site = new Site(HttpServer.create(ANY_PORT, 0))) {
            CookieManager cookies = new CookieManager();
            HttpClient client = HttpClient.newBuilder()
                    .followRedirects(HttpClient.Redirect.NORMAL)
                    .cookieHandler(cookies)
                    .authenticator(new Password())
                    .proxy(ProxySelector.of(site.server.getAddress()))
                    .build();
            return List.of(
                    client.send(site.get("/moved"), BodyHandlers.discarding())
                            .uri()
                            .getPath(),
                    cookies.getCookieStore().getCookies(),
                    text(client, site.get("/secret")));
        }
    }

    public static Object clientsTimeOutAndAreRefused() throws Exception {
        List<Object> seen = new ArrayList<>();
        HttpClient client = HttpClient.newHttpClient();
        URI uri;
        try (ServerSocket silent = new ServerSocket(0, 5, ANY_PORT.getAddress())) {
            uri = URI.create("http://127.0.0.1:" + silent.getLocalPort());
            seen.add(outcome(() -> text(
                    client,
                    HttpRequest.newBuilder(uri).timeout(Duration.ofMillis(300)).build())));
            URLConnection connection = uri.toURL().openConnection();
            connection.setReadTimeout(20);
            seen.add(outcome(connection::getInputStream));
        }
        seen.add(outcome(() -> text(client, HttpRequest.newBuilder(uri).build())));
        seen.add(outcome(() -> uri.toURL().openStream()));
        return seen;
    }

    public static Object clientUpgradesToHttp2() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 5, ANY_PORT.getAddress())) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + listener.getLocalPort()))
                    .build();
            Future<HttpResponse<String>> response =
                    HttpClient.newHttpClient().sendAsync(request, BodyHandlers.ofString());
            try (Socket socket = listener.accept()) {
                new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                        .lines()
                        .takeWhile(line -> !line.isEmpty())
                        .forEach(line -> {});
                OutputStream out = socket.getOutputStream();
                out.write("HTTP/1.1 101 OK\r\nUpgrade: h2c\r\nConnection: Upgrade\r\n\r\n".getBytes(UTF_8));
                byte[] preface = socket.getInputStream().readNBytes(14);
                // RFC 9113: empty SETTINGS, HEADERS with status 200, and the last DATA
                out.write(HexFormat.of()
                        .parseHex("000000040000000000" + "00000101040000000188" + "00000100010000000161"));
                return List.of(
                        new String(preface, UTF_8),
                        response.get().version(),
                        response.get().body());
            }
        }
    }

    public static Object webSocket() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 5, ANY_PORT.getAddress())) {
            CompletableFuture<String> received = new CompletableFuture<>();
            CompletableFuture<WebSocket> opened = HttpClient.newHttpClient()
                    .newWebSocketBuilder()
                    .buildAsync(URI.create("ws://127.0.0.1:" + listener.getLocalPort()), new WebSocket.Listener() {
                        @Override
                        public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean isLast) {
                            received.complete(text.toString());
                            return received;
                        }
                    });
            try (Socket socket = listener.accept()) {
                upgrade(socket);
                opened.get().sendText("ping", true).get();
                byte[] frame = socket.getInputStream().readNBytes(10);
                socket.getOutputStream().write(new byte[] {(byte) 0x81, 1, (byte) (frame[6] ^ frame[2])});
                return received.get();
            }
        }
    }

    public static Object connectionGetsAndPosts() throws Exception {
        try (Site site = new Site(HttpServer.create(ANY_PORT, 0))) {
            List<Object> seen = new ArrayList<>();
            for (String mode : List.of("buffered", "fixed", "chunked")) {
                HttpURLConnection connection = site.open("/echo");
                connection.setDoOutput(true);
                if (mode.equals("fixed")) {
                    connection.setFixedLengthStreamingMode(LARGE);
                } else if (mode.equals("chunked")) {
                    connection.setChunkedStreamingMode(1000);
                }
                try (OutputStream out = connection.getOutputStream()) {
                    out.write(new byte[LARGE]);
                }
                seen.add(text(connection.getInputStream()).length() + connection.getResponseMessage());
            }
            HttpURLConnection missing = site.open("/absent");
            seen.add(missing.getResponseCode() + text(missing.getErrorStream()) + missing.getContentType());
            seen.add(text(site.uri("/port").toURL().openStream())
                    .equals(text(site.open("/port").getInputStream())));
            seen.add(outcome(() -> site.open("/broken").getResponseCode()));
            seen.add(Math.abs(site.open("/echo").getDate() - System.currentTimeMillis()) < 3_600_000);
            return seen;
        }
    }

    public static Object connectionRedirectsAuthenticatesAndUsesAProxy() throws Exception {
        try (Site site = new Site(HttpServer.create(ANY_PORT, 0))) {
            HttpURLConnection following = site.open("/moved");
            HttpURLConnection.setFollowRedirects(false);
            HttpURLConnection staying = site.open("/moved");
            HttpURLConnection.setFollowRedirects(true);
            HttpURLConnection known = site.open("/secret");
            known.setAuthenticator(new Password());
            HttpURLConnection proxied = (HttpURLConnection)
                    site.uri("/echo").toURL().openConnection(new Proxy(Proxy.Type.HTTP, site.server.getAddress()));
            return List.of(
                    following.getResponseCode() + following.getURL().getPath(),
                    staying.getResponseCode(),
                    site.open("/secret").getResponseCode(),
                    text(known.getInputStream()),
                    proxied.getResponseCode() + " " + proxied.usingProxy());
        }
    }

    public static Object ownConnection() throws Exception {
        URLConnection connection =
                new URLConnection(URI.create("http://localhost/").toURL()) {
                    @Override
                    public void connect() {}

                    @Override
                    public InputStream getInputStream() {
                        return new ByteArrayInputStream(new byte[] {'a'});
                    }
                };
        return text(connection.getInputStream()) + connection.getUseCaches();
    }

    public static Object https() throws Exception {
        SSLContext context = TestKeys.context(TestKeys.bytes(TestKeys.store("EC", "20190101000000", "20990101000000")));
        HttpsServer server = HttpsServer.create(ANY_PORT, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        try (Site site = new Site(server)) {
            HttpsURLConnection lenient = (HttpsURLConnection) site.open("/echo");
            lenient.setSSLSocketFactory(context.getSocketFactory());
            lenient.setHostnameVerifier((host, session) -> true);
            HttpClient client = HttpClient.newBuilder().sslContext(context).build();
            return List.of(
                    lenient.getResponseCode() + " " + lenient.getPeerPrincipal(),
                    outcome(() -> text(client, site.get("/echo"))));
        }
    }

    public static Object pipe() throws Exception {
        Pipe pipe = Pipe.open();
        List<Object> seen = new ArrayList<>();
        try (Selector selector = Selector.open()) {
            pipe.source().configureBlocking(false).register(selector, SelectionKey.OP_READ);
            seen.add(selector.selectNow() + " " + pipe.source().read(ByteBuffer.allocate(1)));
            pipe.sink().write(ByteBuffer.allocate(3));
            seen.add(selector.select() + " " + pipe.source().read(ByteBuffer.allocate(8)));
        }
        pipe.source().configureBlocking(true);
        FutureTask<Integer> reader =
                new FutureTask<>(() -> Channels.newInputStream(pipe.source()).readAllBytes().length);
        new Thread(reader).start();
        seen.add(pipe.sink().write(ByteBuffer.allocate(LARGE)));
        pipe.sink().close();
        seen.add(reader.get());
        Pipe broken = Pipe.open();
        broken.source().close();
        seen.add(outcome(() -> broken.sink().write(ByteBuffer.allocate(1))));
        return seen;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the listener reports the outcome
    public static Object asynchronousChannels() throws Exception {
        List<Object> seen = new ArrayList<>();
        AsynchronousChannelGroup group =
                AsynchronousChannelGroup.withFixedThreadPool(2, Executors.defaultThreadFactory());
        AsynchronousServerSocketChannel listener =
                AsynchronousServerSocketChannel.open(group).bind(ANY_PORT);
        SocketAddress address = listener.getLocalAddress();
        Future<AsynchronousSocketChannel> accepted = listener.accept();
        seen.add(outcome(listener::accept));
        try (AsynchronousSocketChannel client = AsynchronousSocketChannel.open()) {
            seen.add(outcome(() -> client.read(ByteBuffer.allocate(1))));
            client.connect(address).get();
            AsynchronousSocketChannel served = accepted.get();
            CompletableFuture<Object> read = new CompletableFuture<>();
            served.read(ByteBuffer.allocate(8), read, new Completes());
            seen.add(outcome(() -> served.read(ByteBuffer.allocate(1))));
            seen.add(client.write(ByteBuffer.allocate(5)).get() + " " + read.get());
            CompletableFuture<Object> late = new CompletableFuture<>();
            served.read(ByteBuffer.allocate(8), 20, TimeUnit.MILLISECONDS, late, new Completes());
            seen.add(late.get() + " " + outcome(() -> served.read(ByteBuffer.allocate(1))));
            Future<?> pending = listener.accept();
            group.shutdownNow();
            seen.add(outcome(pending::get) + " " + group.awaitTermination(1, TimeUnit.MINUTES));
            seen.add(client.read(ByteBuffer.allocate(1)).get());
        }
        AsynchronousSocketChannel refused = AsynchronousSocketChannel.open();
        seen.add(outcome(() -> refused.connect(address).get()) + " " + refused.isOpen());
        return seen;
    }

    private static void upgrade(Socket socket) throws Exception {
        BufferedReader reader = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        String key = "";
        for (String line = reader.readLine(); !line.isEmpty(); line = reader.readLine()) {
            key = line.startsWith("Sec-WebSocket-Key") ? line.substring(line.indexOf(' ') + 1) : key;
        }
        byte[] digest = MessageDigest.getInstance("SHA-1")
                .digest((key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(UTF_8));
        String response = "HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: "
                + Base64.getEncoder().encodeToString(digest) + "\r\n\r\n";
        socket.getOutputStream().write(response.getBytes(UTF_8));
    }

    private static String text(HttpClient client, HttpRequest request) throws Exception {
        return client.send(request, BodyHandlers.ofString()).body();
    }

    private static String text(InputStream in) throws IOException {
        try (in) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private static String outcome(Callable<?> action) {
        try {
            return String.valueOf(action.call());
        } catch (ExecutionException e) {
            return "later " + e.getCause();
        } catch (Exception e) {
            return e.toString();
        }
    }

    private static final class Completes implements CompletionHandler<Integer, CompletableFuture<Object>> {
        @Override
        public void completed(Integer count, CompletableFuture<Object> result) {
            result.complete(count);
        }

        @Override
        public void failed(Throwable failure, CompletableFuture<Object> result) {
            result.complete(failure);
        }
    }

    private static final class Password extends Authenticator {
        @Override
        protected PasswordAuthentication getPasswordAuthentication() {
            return new PasswordAuthentication("user", "password".toCharArray());
        }
    }

    private static final class Site implements AutoCloseable {
        final HttpServer server;

        Site(HttpServer server) {
            this.server = server;
            server.createContext("/echo", exchange -> {
                exchange.getResponseHeaders()
                        .add(
                                "Offered",
                                String.valueOf(exchange.getRequestHeaders().getFirst("Upgrade")));
                reply(exchange, 200, text(exchange.getRequestBody()));
            });
            server.createContext(
                    "/port",
                    exchange -> reply(exchange, 200, exchange.getRemoteAddress().toString()));
            server.createContext("/broken", exchange -> {
                throw new IOException("planted");
            });
            server.createContext("/moved", exchange -> {
                exchange.getResponseHeaders().add("Location", "/echo");
                exchange.getResponseHeaders().add("Set-Cookie", "a=b");
                reply(exchange, 302, "");
            });
            server.createContext(
                            "/secret",
                            exchange ->
                                    reply(exchange, 200, exchange.getPrincipal().getUsername()))
                    .setAuthenticator(new BasicAuthenticator("realm") {
                        @Override
                        public boolean checkCredentials(String user, String password) {
                            return password.equals("password");
                        }
                    });
            server.start();
        }

        static void reply(HttpExchange exchange, int status, String body) throws IOException {
            try (exchange) {
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        }

        URI uri(String path) {
            return URI.create((server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                    + server.getAddress().getPort() + path);
        }

        HttpRequest.Builder request(String path) {
            return HttpRequest.newBuilder(uri(path));
        }

        HttpRequest get(String path) {
            return request(path).build();
        }

        HttpRequest post(String path, String body) {
            return request(path).POST(BodyPublishers.ofString(body)).build();
        }

        HttpURLConnection open(String path) throws IOException {
            return (HttpURLConnection) uri(path).toURL().openConnection();
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }
}
