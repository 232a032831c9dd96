package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Throwables;
import dev.lockstep.threads.GuestProgram;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.security.Signature;
import java.security.cert.PKIXBuilderParameters;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.KeyGenerator;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
final class TlsTest {
    private static final int PORT = 443;
    private static final String FROM = "20400101000000";
    private static final String UNTIL = "20410101000000";

    @ParameterizedTest
    @CsvSource({"TLSv1.2, RSA", "TLSv1.2, EC", "TLSv1.3, RSA", "TLSv1.3, EC"})
    void socketsAuthenticateBothSidesResumeSessionsAndRepeat(String protocol, String algorithm) throws Exception {
        GuestProgram program = GuestProgram.of(Echo.class, keys(algorithm, FROM, UNTIL), protocol)
                .withHosts(1)
                .withSocketBuffer(512)
                .withShortTransfers(4)
                .withPreemption(3);

        List<String> said = Stage.run(1, program).said;

        assertThat(said)
                .filteredOn(line -> !line.startsWith("sent"))
                .containsExactly(
                        "client is CN=node-0", protocol + " echoed 20000, resumed false",
                        "client is CN=node-0", protocol + " echoed 20000, resumed true");
        assertThat(Stage.run(1, program).said).isEqualTo(said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void theBytesOfEnginesFollowFromTheSeed(String protocol) throws Exception {
        GuestProgram program = GuestProgram.of(Engines.class, keys("EC", FROM, UNTIL), protocol, 0);

        List<String> said = Stage.run(1, program).said;

        assertThat(said)
                .startsWith("connected")
                .isEqualTo(Stage.run(1, program).said)
                .isNotEqualTo(Stage.run(2, program).said);
    }

    @ParameterizedTest
    @CsvSource({
        "20190101000000, 20200101000100, 0, connected",
        "20190101000000, 20200101000100, 61, CertificateExpiredException",
        "20200101000100, 20900101000000, 0, CertificateNotYetValidException",
        "20200601000000, 20900101000000, 0, connected",
        "20220101000000, 20220102000000, 0, connected"
    })
    void certificatesAreValidatedByTheClockOfTheNode(String from, String until, int seconds, String result)
            throws Exception {
        assertThat(Stage.run(Engines.class, keys("EC", from, until), "TLSv1.3", seconds).said)
                .startsWith(result);
    }

    @Test
    void theDefaultFactoriesUseThePropertiesAndFilesOfTheNode() throws Exception {
        GuestProgram program = GuestProgram.of(Defaults.class, keys("EC", FROM, UNTIL))
                .withProperty("java.security.properties", "security")
                .withProperty("javax.net.ssl.keyStore", "keys")
                .withProperty("javax.net.ssl.keyStorePassword", TestKeys.PASSWORD);

        assertThat(Stage.run(1, program.withProperty("javax.net.ssl.trustStore", "keys")).said)
                .containsExactly("TLSv1.2", "SocketTimeoutException");
        assertThat(Stage.run(1, program).said).singleElement().asString().startsWith("SSL");
    }

    @Test
    void keysSignaturesAndKeyStoresFollowFromTheSeed() {
        GuestProgram program = GuestProgram.of(Generated.class);

        List<String> said = Stage.run(1, program).said;

        assertThat(said)
                .hasSize(12)
                .isEqualTo(Stage.run(1, program).said)
                .doesNotContainAnyElementsOf(Stage.run(2, program).said);
    }

    @Test
    void trustedAuthoritiesAreListedInARepeatableOrder() {
        assertThat(Stage.run(Authorities.class).said).hasSize(1).isEqualTo(Stage.run(Authorities.class).said);
    }

    @Test
    void aGuestChangesNeitherTheJvmNorOtherNodes() throws Exception {
        Provider[] providers = Security.getProviders();
        SSLContext context = SSLContext.getDefault();

        assertThat(new Stage(1, GuestProgram.of(Installer.class), 2).run().said)
                .containsExactly("null 1 Own Own true", "null 1 Own Own true");

        assertThat(Security.getProviders()).containsExactly(providers);
        assertThat(Security.getProperty("own")).isNull();
        assertThat(SSLContext.getDefault()).isSameAs(context);
        assertThat(TestKeys.pair("EC").getPublic())
                .isNotEqualTo(TestKeys.pair("EC").getPublic());
    }

    @Test
    void aKeyThatIsDerivedFromASharedSecretIsTheSameAsOnARealJvm() throws Exception {
        assertThat(Stage.run(Derived.class).said).containsExactly(Derived.key());
    }

    private static byte[] keys(String algorithm, String from, String until) throws Exception {
        return TestKeys.bytes(TestKeys.store(algorithm, from, until));
    }

    static final class Echo extends Script {
        private final byte[] keys;
        private final String protocol;

        Echo(byte[] keys, String protocol) {
            this.keys = keys;
            this.protocol = protocol;
        }

        @Override
        void run() throws Exception {
            SSLContext context = TestKeys.context(keys);
            SSLServerSocket server =
                    (SSLServerSocket) context.getServerSocketFactory().createServerSocket(PORT);
            server.setNeedClientAuth(true);
            for (int i = 0; i < 2; i++) {
                fork("server", () -> {
                    try (SSLSocket socket = (SSLSocket) server.accept()) {
                        say("client is " + socket.getSession().getPeerPrincipal());
                        socket.getOutputStream().write(socket.getInputStream().readNBytes(20_000));
                        socket.getInputStream().readAllBytes();
                    }
                });
                connect(context);
                Thread.sleep(1_000);
            }
        }

        /** The reader and the writer both start the handshake, so one waits for a lock that the other holds while it blocks. */
        private void connect(SSLContext context) throws Exception {
            long start = System.currentTimeMillis();
            MessageDigest sent = MessageDigest.getInstance("SHA-256");
            Socket plain = new Socket("node-0", PORT) {
                @Override
                public OutputStream getOutputStream() throws IOException {
                    return new DigestOutputStream(super.getOutputStream(), sent);
                }
            };
            try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, "node-0", PORT, true)) {
                SSLParameters parameters = context.getDefaultSSLParameters();
                parameters.setProtocols(new String[] {protocol});
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                socket.setSSLParameters(parameters);
                fork("writer", () -> socket.getOutputStream().write(new byte[20_000]));
                int length = socket.getInputStream().readNBytes(20_000).length;
                say(socket.getSession().getProtocol() + " echoed " + length + ", resumed "
                        + (socket.getSession().getCreationTime() < start));
            }
            say("sent " + HexFormat.of().formatHex(sent.digest()));
        }
    }

    static final class Engines extends Script {
        private final byte[] keys;
        private final String protocol;
        private final int seconds;

        Engines(byte[] keys, String protocol, int seconds) {
            this.keys = keys;
            this.protocol = protocol;
            this.seconds = seconds;
        }

        @Override
        void run() throws Exception {
            Thread.sleep(seconds * 1_000L);
            SSLContext context = TestKeys.context(keys);
            SSLEngine client = context.createSSLEngine("node-0", PORT);
            client.setUseClientMode(true);
            client.setEnabledProtocols(new String[] {protocol});
            SSLEngine server = context.createSSLEngine();
            server.setUseClientMode(false);
            server.setSSLParameters(context.getSupportedSSLParameters());
            server.setNeedClientAuth(true);
            MessageDigest sent = MessageDigest.getInstance("SHA-256");
            try {
                for (int i = 0; i < 15; i++) {
                    transfer(client, server, sent);
                    transfer(server, client, sent);
                }
                say(server.getSession().getProtocol().equals(protocol) ? "connected" : "not connected");
                say(HexFormat.of().formatHex(sent.digest()));
            } catch (SSLException e) {
                say(Throwables.getRootCause(e).getClass().getSimpleName());
            }
        }

        private static void transfer(SSLEngine from, SSLEngine to, MessageDigest sent) throws SSLException {
            ByteBuffer wire = ByteBuffer.allocate(1 << 16);
            while (from.wrap(ByteBuffer.allocate(0), wire).bytesProduced() > 0) {
                sent.update(wire.duplicate().flip());
            }
            wire.flip();
            while (wire.hasRemaining()) {
                if (to.unwrap(wire, ByteBuffer.allocate(1 << 15)).bytesConsumed() == 0) {
                    transfer(to, from, sent);
                }
                for (Runnable task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
                    task.run();
                }
            }
        }
    }

    static final class Defaults extends Script {
        private final byte[] keys;

        Defaults(byte[] keys) {
            this.keys = keys;
        }

        @Override
        void run() throws Exception {
            Files.write(Path.of("keys"), keys);
            Files.writeString(Path.of("security"), "jdk.tls.disabledAlgorithms=TLSv1.3");
            ServerSocket server = SSLServerSocketFactory.getDefault().createServerSocket(PORT);
            fork("server", () -> ((SSLSocket) server.accept()).getSession());
            try (SSLSocket socket = (SSLSocket) SSLSocketFactory.getDefault().createSocket("localhost", PORT)) {
                socket.addHandshakeCompletedListener(
                        event -> say(event.getSocket().getSession().getProtocol()));
                socket.setSoTimeout(1_000);
                say(socket.getInputStream().read());
            } catch (IOException e) {
                say(e.getClass().getSimpleName());
            }
        }
    }

    static final class Generated extends Script {
        @Override
        void run() throws Exception {
            for (String algorithm : List.of("EC", "Ed25519", "XDH", "DSA")) {
                show(KeyPairGenerator.getInstance(algorithm)
                        .generateKeyPair()
                        .getPublic()
                        .getEncoded());
            }
            for (String algorithm : List.of("AES", "HmacSHA256", "ChaCha20")) {
                show(KeyGenerator.getInstance(algorithm, "SunJCE").generateKey().getEncoded());
            }
            Signature signature = Signature.getInstance("SHA256withECDSA");
            signature.initSign(TestKeys.pair("EC").getPrivate(), null);
            show(signature.sign());
            show(SecureRandom.getInstance("SHA1PRNG", "SUN").generateSeed(8));
            say(SecureRandom.getInstance("SHA1PRNG").nextLong());

            KeyStore jks = TestKeys.store("RSA", FROM, UNTIL);
            show(TestKeys.bytes(jks));
            KeyStore pkcs12 = KeyStore.getInstance("PKCS12");
            pkcs12.load(null, null);
            var password = new KeyStore.PasswordProtection(TestKeys.PASSWORD.toCharArray());
            pkcs12.setEntry("node", jks.getEntry("node", password), password);
            show(TestKeys.bytes(pkcs12));
        }

        private void show(byte[] bytes) {
            say(Arrays.hashCode(bytes));
        }
    }

    static final class Derived extends Script {
        @Override
        void run() throws Exception {
            say(key());
        }

        static String key() throws Exception {
            SecureRandom random = SecureRandom.getInstance("SHA1PRNG", "SUN");
            random.setSeed(new byte[] {1, 2, 3});
            KeyGenerator generator = KeyGenerator.getInstance("AES");
            generator.init(128, random);
            return HexFormat.of().formatHex(generator.generateKey().getEncoded());
        }
    }

    static final class Authorities extends Script {
        @Override
        void run() throws Exception {
            KeyPair pair = TestKeys.pair("EC");
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            for (int i = 0; i < 24; i++) {
                store.setCertificateEntry("ca" + i, TestKeys.certificate("ca" + i, pair, pair, FROM, UNTIL));
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(new CertPathTrustManagerParameters(new PKIXBuilderParameters(store, null)));
            say(Arrays.hashCode(((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()));
        }
    }

    static final class Installer extends Script {
        @Override
        void run() throws Exception {
            SSLContext context = SSLContext.getInstance("TLS");
            SSLContext.setDefault(context);
            say(Security.getProperty("own") + " " + Security.insertProviderAt(new OwnProvider(), 1) + " "
                    + KeyPairGenerator.getInstance("EC").getProvider().getName() + " "
                    + KeyPairGenerator.getInstance("EC", "Own").getProvider().getName() + " "
                    + SSLContext.getDefault().equals(context));
            Security.setProperty("own", "set");
        }
    }

    static final class OwnProvider extends Provider {
        private static final long serialVersionUID = 1L;

        OwnProvider() {
            super("Own", "1", "");
            putService(new Service(this, "KeyPairGenerator", "EC", "", null, null) {
                @Override
                public Object newInstance(Object parameter) {
                    return new KeyPairGenerator("EC") {};
                }
            });
        }
    }
}
