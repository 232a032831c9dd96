package dev.lockstep.threads.security;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.security.KeyManagementException;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.util.Objects;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The default TLS context of an incarnation. Servers without TLS often ask the default context what it supports, which
 * should not cost them the initialization of the copied classes. A guest therefore holds the JVM's default context and
 * factories, and they are exchanged for the incarnation's when it uses them.
 */
public final class Tls {
    private @Nullable SSLContext chosen;
    private @Nullable SSLContext standard;

    private Tls() {}

    @Replaces(SSLContext.class)
    public static SSLContext getDefault() throws NoSuchAlgorithmException {
        SSLContext context = current().chosen;
        return context == null ? SSLContext.getDefault() : context;
    }

    @Replaces(SSLContext.class)
    public static void setDefault(SSLContext context) {
        current().chosen = Objects.requireNonNull(context);
    }

    @Replaces(SSLContext.class)
    public static void init(
            SSLContext context,
            KeyManager @Nullable [] keys,
            TrustManager @Nullable [] trust,
            @Nullable SecureRandom random)
            throws KeyManagementException {
        if (isOfJvm(context.getProvider()) && !context.getProtocol().equals("Default")) {
            throw Incarnation.current()
                    .reject("it uses an SSLContext that was created by reflection or inside the JDK");
        }
        context.init(keys, trust, random);
    }

    @Replaces(SSLContext.class)
    public static SSLEngine createSSLEngine(SSLContext context) throws IOException {
        return own(context).createSSLEngine();
    }

    @Replaces(SSLContext.class)
    public static SSLEngine createSSLEngine(SSLContext context, String host, int port) throws IOException {
        return own(context).createSSLEngine(host, port);
    }

    @Replaces(SSLContext.class)
    public static SSLSessionContext getClientSessionContext(SSLContext context) throws IOException {
        return own(context).getClientSessionContext();
    }

    @Replaces(SSLContext.class)
    public static SSLSessionContext getServerSessionContext(SSLContext context) throws IOException {
        return own(context).getServerSessionContext();
    }

    /** The JDK asks a client socket, which it casts to the original {@code SSLSocket}. An engine has the same parameters. */
    @Replaces(SSLContext.class)
    public static SSLParameters getDefaultSSLParameters(SSLContext context) {
        if (!(context.getProvider() instanceof SecurityCopies.CopiedProvider)) {
            return context.getDefaultSSLParameters();
        }
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        return engine.getSSLParameters();
    }

    @Replaces(SSLContext.class)
    public static SSLParameters getSupportedSSLParameters(SSLContext context) {
        if (!(context.getProvider() instanceof SecurityCopies.CopiedProvider)) {
            return context.getSupportedSSLParameters();
        }
        SSLEngine engine = context.createSSLEngine();
        return new SSLParameters(engine.getSupportedCipherSuites(), engine.getSupportedProtocols());
    }

    @Replaces(value = SSLSocketFactory.class, delegates = true)
    public static Socket createSocket(
            SSLSocketFactory factory, Socket plain, String host, int port, boolean closesPlain) throws IOException {
        return ((SSLSocketFactory) own(factory)).createSocket(plain, host, port, closesPlain);
    }

    @Replaces(value = SSLSocketFactory.class, delegates = true)
    public static Socket createSocket(
            SSLSocketFactory factory, Socket plain, @Nullable InputStream consumed, boolean closesPlain)
            throws IOException {
        return ((SSLSocketFactory) own(factory)).createSocket(plain, consumed, closesPlain);
    }

    /** Returns the incarnation's default TLS factory instead of the JVM's, and a guest's factory unchanged. */
    public static SocketFactory own(SocketFactory factory) throws IOException {
        return isOfGuest(factory) ? factory : current().standard().getSocketFactory();
    }

    /** See {@link #own(SocketFactory)}. */
    public static ServerSocketFactory own(ServerSocketFactory factory) throws IOException {
        return isOfGuest(factory) ? factory : current().standard().getServerSocketFactory();
    }

    private static SSLContext own(SSLContext context) throws IOException {
        return isOfJvm(context.getProvider()) ? current().standard() : context;
    }

    private static boolean isOfGuest(Object factory) {
        return Incarnation.current().loader().equals(factory.getClass().getClassLoader());
    }

    private static boolean isOfJvm(@Nullable Provider provider) {
        return provider != null && provider.getClass().getClassLoader() == null;
    }

    private SSLContext standard() throws IOException {
        if (standard == null) {
            try {
                standard = SSLContext.getInstance(
                        "Default",
                        SecurityCopies.providerOf(
                                Security.getProvider("SunJSSE").getService("SSLContext", "Default")));
            } catch (NoSuchAlgorithmException e) {
                throw new SSLException("cannot create the default SSLContext: " + e.getCause(), e);
            }
        }
        return standard;
    }

    private static Tls current() {
        return Incarnation.current().service(Tls.class, Tls::new);
    }

    /** The default factory of client sockets. */
    public static final class Client {
        private Client() {}

        @Replaces(SSLSocketFactory.class)
        public static SocketFactory getDefault() throws NoSuchAlgorithmException {
            return Tls.getDefault().getSocketFactory();
        }
    }

    /** The default factory of server sockets. */
    public static final class Server {
        private Server() {}

        @Replaces(SSLServerSocketFactory.class)
        public static ServerSocketFactory getDefault() throws NoSuchAlgorithmException {
            return Tls.getDefault().getServerSocketFactory();
        }
    }
}
