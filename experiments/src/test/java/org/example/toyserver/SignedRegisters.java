package org.example.toyserver;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.security.Signature;
import java.security.SignedObject;
import java.util.AbstractMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * A stand-in for BFT-SMaRt's map demo: ABD registers, not consensus. It reads the same files, and also uses mutual TLS,
 * serialization, PBKDF2 and ECDSA. The property {@code provider} names the class of a provider to install for signatures.
 */
public final class SignedRegisters extends AbstractMap<String, String> {
    public static final String PASSWORD = "password";
    private static final Version ABSENT = new Version(0, 0, null);

    private final int id;
    private final List<String> hosts = Files.readAllLines(Path.of("config/hosts.config"));
    private final Properties config = new Properties();
    private final SSLContext context = SSLContext.getInstance("TLSv1.2");
    private final Map<Integer, Socket> sockets = new TreeMap<>();
    private final KeyPair keys;
    private final String provider;

    private record Version(
            long number, int writer, @Nullable String value) implements Serializable {
        Version max(Version other) {
            return number > other.number || (number == other.number && writer > other.writer) ? this : other;
        }
    }

    private record Request(String key, Version version) implements Serializable {}

    public SignedRegisters(int id) throws Exception {
        this.id = id;
        try (InputStream in = new FileInputStream("config/system.config")) {
            config.load(in);
        }
        char[] password = PASSWORD.toCharArray();
        KeyStore store = KeyStore.getInstance(new File("config/keysSSL_TLS/EC_KeyPair_256.pkcs12"), password);
        KeyManagerFactory own = KeyManagerFactory.getInstance("SunX509");
        own.init(store, password);
        TrustManagerFactory trusted = TrustManagerFactory.getInstance("SunX509");
        trusted.init(store);
        context.init(own.getKeyManagers(), trusted.getTrustManagers(), new SecureRandom());
        keys = new KeyPair(store.getCertificate("mykey").getPublicKey(), (PrivateKey) store.getKey("mykey", password));
        provider = installProvider();
        var unused = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA1", Security.getProvider("SunJCE"))
                .generateSecret(new PBEKeySpec(password, new byte[8], 10, 64));
    }

    private static String installProvider() throws ReflectiveOperationException {
        String name = System.getProperty("provider");
        Provider chosen = name == null
                ? Security.getProvider("SunEC")
                : Class.forName(name)
                        .asSubclass(Provider.class)
                        .getConstructor()
                        .newInstance();
        Security.removeProvider(chosen.getName());
        Security.addProvider(chosen);
        return chosen.getName();
    }

    public static void main(String[] arguments) throws Exception {
        new SignedRegisters(Integer.parseInt(arguments[0])).listen();
    }

    private void listen() throws IOException {
        Map<String, Version> registers = new ConcurrentHashMap<>();
        SSLServerSocket server =
                (SSLServerSocket) context.getServerSocketFactory().createServerSocket();
        server.bind(address(id));
        server.setEnabledCipherSuites(new String[] {config.getProperty("system.ssltls.enabled_ciphers")});
        server.setNeedClientAuth(true);
        System.out.println("listening");
        while (true) {
            Socket socket = server.accept();
            new Thread(() -> serve(socket, registers)).start();
        }
    }

    private void serve(Socket socket, Map<String, Version> registers) {
        try (socket) {
            while (true) {
                SignedObject signed = (SignedObject) read(socket);
                if (signed.verify(keys.getPublic(), signature())) {
                    Request request = (Request) signed.getObject();
                    write(socket, registers.merge(request.key, request.version, Version::max));
                }
            }
        } catch (IOException | GeneralSecurityException | ClassNotFoundException e) {
            System.out.println("disconnected: " + e);
        }
    }

    @Override
    public @Nullable String get(Object key) {
        Version latest = merge((String) key, ABSENT);
        var unused = merge((String) key, latest);
        return latest.value;
    }

    @Override
    public @Nullable String put(String key, String value) {
        Version latest = merge(key, ABSENT);
        var unused = merge(key, new Version(latest.number + 1, id, value));
        return latest.value;
    }

    /** Sends a version to all but f servers, and returns the latest that they have. */
    private Version merge(String key, Version version) {
        int missing = hosts.size() - Integer.parseInt(config.getProperty("system.servers.f"));
        int first = new SecureRandom().nextInt(hosts.size());
        Version latest = version;
        for (int i = 0; i < hosts.size() && missing > 0; i++) {
            int server = (first + i) % hosts.size();
            try {
                latest = latest.max(call(server, new Request(key, version)));
                missing--;
            } catch (IOException | GeneralSecurityException | ClassNotFoundException e) {
                sockets.remove(server);
            }
        }
        if (missing > 0) {
            throw new IllegalStateException("no quorum");
        }
        return latest;
    }

    private Version call(int server, Request request)
            throws IOException, GeneralSecurityException, ClassNotFoundException {
        Socket socket = sockets.get(server);
        if (socket == null) {
            socket = context.getSocketFactory().createSocket();
            socket.connect(address(server));
            sockets.put(server, socket);
        }
        write(socket, new SignedObject(request, keys.getPrivate(), signature()));
        return (Version) read(socket);
    }

    private Signature signature() throws GeneralSecurityException {
        return Signature.getInstance("SHA256withECDSA", Security.getProvider(provider));
    }

    private InetSocketAddress address(int server) {
        String[] fields = hosts.get(server).split(" ", -1);
        return new InetSocketAddress(fields[1], Integer.parseInt(fields[2]));
    }

    private static Object read(Socket socket) throws IOException, ClassNotFoundException {
        return new ObjectInputStream(socket.getInputStream()).readObject();
    }

    private static void write(Socket socket, Object message) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new ObjectOutputStream(bytes).writeObject(message);
        socket.getOutputStream().write(bytes.toByteArray());
    }

    public void close() throws IOException {
        for (Socket socket : sockets.values()) {
            socket.close();
        }
    }

    @Override
    public Set<Entry<String, String>> entrySet() {
        throw new UnsupportedOperationException();
    }
}
