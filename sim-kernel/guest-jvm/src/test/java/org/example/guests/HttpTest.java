package org.example.guests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.Network;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.threads.GuestProgram;
import java.io.IOException;
import java.io.InputStream;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.net.URLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The JDK's HTTP server and clients on several nodes, and under faults. */
class HttpTest {
    private static final int PORT = 8080;
    private static final int TIMEOUT_MILLIS = 1000;

    private boolean isPartitioned;

    /** Node 0 tells the time. Node 1 uses {@code HttpClient} and node 2 a URL, at 1, 4, 7 and 10 s. */
    static final class TellsTime extends Script {
        private final String keys;
        private HttpClient client;

        TellsTime(String keys) {
            this.keys = keys;
        }

        @Override
        void run() throws Exception {
            if (!keys.isEmpty()) {
                SSLContext.setDefault(TestKeys.context(Base64.getDecoder().decode(keys)));
            }
            if (services.id() == 0) {
                serve();
            } else {
                client = HttpClient.newHttpClient();
                fork("client", this::ask);
            }
        }

        private void serve() throws Exception {
            HttpServer server = keys.isEmpty() ? HttpServer.create() : HttpsServer.create();
            if (server instanceof HttpsServer secure) {
                secure.setHttpsConfigurator(new HttpsConfigurator(SSLContext.getDefault()));
            }
            server.bind(new InetSocketAddress(PORT), 0);
            server.setExecutor(Executors.newCachedThreadPool());
            server.createContext("/", exchange -> {
                try (exchange) {
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody()
                            .write(exchange.getResponseHeaders()
                                    .getFirst("Date")
                                    .substring(17, 25)
                                    .getBytes(UTF_8));
                }
            });
            server.start();
        }

        private void ask() throws Exception {
            URI uri = URI.create((keys.isEmpty() ? "http" : "https") + "://node-0:" + PORT);
            long start = System.currentTimeMillis();
            for (int second = 1; second <= 10; second += 3) {
                Thread.sleep(start + 1000L * second - System.currentTimeMillis());
                try {
                    say(services.id() + " " + (services.id() == 1 ? send(uri) : read(uri)));
                } catch (IOException e) {
                    say(services.id() + " " + e.getClass().getSimpleName());
                }
            }
        }

        private String send(URI uri) throws Exception {
            HttpRequest request = HttpRequest.newBuilder(uri)
                    .timeout(Duration.ofMillis(TIMEOUT_MILLIS))
                    .build();
            return client.send(request, BodyHandlers.ofString()).body();
        }

        private static String read(URI uri) throws IOException {
            URLConnection connection = uri.toURL().openConnection();
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            try (InputStream in = connection.getInputStream()) {
                return new String(in.readAllBytes(), UTF_8);
            }
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({
        "pause, HttpTimeoutException HttpConnectTimeoutException, SocketTimeoutException SocketTimeoutException",
        "partition, HttpTimeoutException HttpConnectTimeoutException, SocketTimeoutException SocketTimeoutException",
        "crash, HttpTimeoutException HttpConnectTimeoutException, SocketTimeoutException SocketTimeoutException",
        "kill, ConnectException ConnectException, ConnectException ConnectException"
    })
    void clientsFailDuringAFaultAndRecover(String fault, String ofClient, String ofUrl) {
        Stage stage = run("", simulation -> {
            simulation.runUntil(SECONDS.toNanos(3));
            switch (fault) {
                case "pause" -> simulation.pause(0);
                case "crash" -> simulation.crash(0, DiskFate.KEEP);
                case "kill" -> simulation.kill(0);
                default -> isPartitioned = true;
            }
            simulation.runUntil(SECONDS.toNanos(9));
            switch (fault) {
                case "pause" -> simulation.resume(0);
                case "partition" -> isPartitioned = false;
                default -> simulation.restart(0);
            }
        });

        assertThat(saidBy(1, stage)).isEqualTo("00:00:01 " + ofClient + " 00:00:10");
        assertThat(saidBy(2, stage)).isEqualTo("00:00:01 " + ofUrl + " 00:00:10");
    }

    @Tag("ci")
    @Test
    void httpsRepeatsFromItsSeedAndLeavesNoThreadBehind() throws Exception {
        String keys = Base64.getEncoder()
                .encodeToString(TestKeys.bytes(TestKeys.store("EC", "20190101000000", "20990101000000")));
        Stage first = run(keys, simulation -> {});
        int threads = Thread.getAllStackTraces().size();
        Stage second = run(keys, simulation -> {});

        assertThat(List.of(saidBy(1, first), saidBy(2, first))).containsOnly("00:00:01 00:00:04 00:00:07 00:00:10");
        assertThat(second.simulation.fingerprint()).isEqualTo(first.simulation.fingerprint());
        assertThat(Thread.getAllStackTraces().size()).isLessThanOrEqualTo(threads);
    }

    static final class ChangesDefaults extends Script {
        @Override
        void run() throws IOException {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create("http://localhost").toURL().openConnection();
            say(connection.getInstanceFollowRedirects() + " " + connection.getUseCaches());
            HttpURLConnection.setFollowRedirects(false);
            connection.setDefaultUseCaches(false);
        }
    }

    @Test
    void eachNodeHasItsOwnDefaults() {
        assertThat(new Stage(1, GuestProgram.of(ChangesDefaults.class), 2).run().said)
                .containsExactly("true true", "true true");
        assertThat(HttpURLConnection.getFollowRedirects()).isTrue();
    }

    static final class Authenticates extends Script {
        private final String scheme;

        Authenticates(String scheme) {
            this.scheme = scheme;
        }

        @Override
        void run() throws IOException {
            HttpServer server = HttpServer.create(new InetSocketAddress(PORT), 0);
            server.createContext("/", exchange -> {
                exchange.getResponseHeaders().add("WWW-Authenticate", scheme);
                exchange.sendResponseHeaders(401, -1);
            });
            server.start();
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://localhost:" + PORT).toURL().openConnection();
            connection.setAuthenticator(new Authenticator() {
                @Override
                protected PasswordAuthentication getPasswordAuthentication() {
                    return new PasswordAuthentication("user", "password".toCharArray());
                }
            });
            say(connection.getResponseCode());
        }
    }

    @ParameterizedTest
    @CsvSource({"NTLM, com.sun.security.ntlm.Client|native code .*NTLMAuthentication", "Negotiate, Kerberos"})
    void authenticationThatWouldLeaveTheSimulationIsRejected(String scheme, String reason) {
        assertThatThrownBy(() -> Stage.run(Authenticates.class, scheme))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageFindingMatch(reason);
    }

    /** Runs long enough for idle connections and threads to time out. */
    private Stage run(String keys, Consumer<Simulation> faults) {
        Network network = message -> {
            if (!isPartitioned) {
                message.deliver(message.sentNanos() + MILLISECONDS.toNanos(1));
            }
        };
        GuestProgram program =
                GuestProgram.of(TellsTime.class, keys).withHosts(3).withPreemption(3);
        Stage stage = new Stage(Simulation.builder().seed(1).network(network), program, 3);
        try (Simulation simulation = stage.simulation) {
            faults.accept(simulation);
            simulation.runUntil(SECONDS.toNanos(200));
        }
        return stage;
    }

    private static String saidBy(int node, Stage stage) {
        return String.join(
                " ",
                stage.said.stream()
                        .filter(line -> line.startsWith(node + " "))
                        .map(line -> line.substring(2))
                        .toList());
    }
}
