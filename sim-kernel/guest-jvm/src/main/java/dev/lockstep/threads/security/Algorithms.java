package dev.lockstep.threads.security;

import dev.lockstep.threads.files.GuestFileInputStream;
import dev.lockstep.threads.substitution.Replaces;
import java.io.File;
import java.io.InputStream;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.NoSuchAlgorithmException;
import java.security.NoSuchProviderException;
import java.security.Provider;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Replaces {@code getInstance} in all engine classes, such as {@code Signature} and {@code SSLContext}, so that they search
 * the providers of the incarnation. The rewriter passes the engine class as an additional argument.
 */
public final class Algorithms {
    private static final Pattern ENGINES = Pattern.compile(
            "java/security/(AlgorithmParameter(s|Generator)|Key(Factory|PairGenerator|Store)|MessageDigest|Signature)"
                    + "|java/security/cert/Cert(ificateFactory|PathBuilder|PathValidator)"
                    + "|javax/crypto/(Cipher|KDF|KEM|Key(Agreement|Generator)|Mac|SecretKeyFactory)"
                    + "|javax/net/ssl/(SSLContext|(Key|Trust)ManagerFactory)");

    private static final List<Class<?>> WITH_COPIES =
            List.of(SSLContext.class, KeyManagerFactory.class, TrustManagerFactory.class, KeyStore.class);

    private static final Factories OF_ANY_PROVIDER = new Factories(List.of(String.class));
    private static final Factories OF_ONE_PROVIDER = new Factories(List.of(String.class, Provider.class));

    private Algorithms() {}

    /** Returns whether the class with this internal name is an engine class. */
    public static boolean isEngine(String name) {
        return ENGINES.matcher(name).matches();
    }

    public static Object ofAnyProvider(String algorithm, Class<?> engine) throws Throwable {
        if (SecuritySettings.hasOwnProviders() || WITH_COPIES.contains(engine)) {
            return search(algorithm, engine);
        }
        return DefaultRandomness.seeded(OF_ANY_PROVIDER.get(engine).invoke(algorithm));
    }

    public static Object ofNamedProvider(String algorithm, @Nullable String name, Class<?> engine) throws Throwable {
        if (name == null || name.isEmpty()) {
            throw new IllegalArgumentException("missing provider");
        }
        Provider provider = SecuritySettings.getProvider(name);
        if (provider == null) {
            throw new NoSuchProviderException("no such provider: " + name);
        }
        return ofProvider(algorithm, provider, engine);
    }

    public static Object ofProvider(String algorithm, @Nullable Provider provider, Class<?> engine) throws Throwable {
        Provider.Service service = provider != null && WITH_COPIES.contains(engine)
                ? provider.getService(engine.getSimpleName(), algorithm)
                : null;
        Provider chosen = service == null ? provider : SecurityCopies.providerOf(service);
        return DefaultRandomness.seeded(OF_ONE_PROVIDER.get(engine).invoke(algorithm, chosen));
    }

    /** Reads a PKCS12 or JKS file from the node's disk. */
    @Replaces(KeyStore.class)
    public static KeyStore getInstance(File file, char @Nullable [] password) throws Throwable {
        KeyStore store = (KeyStore) ofAnyProvider("PKCS12", KeyStore.class);
        try (InputStream in = new GuestFileInputStream(file)) {
            store.load(in, password);
        }
        return store;
    }

    /** Chooses the provider at once. The JDK would wait for the key, and then call the guest's provider under a real lock. */
    private static Object search(String algorithm, Class<?> engine) throws Throwable {
        String type = engine.getSimpleName();
        GeneralSecurityException failure = null;
        for (Provider provider : SecuritySettings.getProviders()) {
            // a cipher may be registered under a part of its transformation
            if (engine == Cipher.class || provider.getService(type, algorithm) != null) {
                try {
                    return ofProvider(algorithm, provider, engine);
                } catch (GeneralSecurityException e) {
                    failure = e;
                }
            }
        }
        if (failure != null) {
            throw failure;
        }
        throw engine == KeyStore.class
                ? new KeyStoreException(algorithm + " not found")
                : engine == CertificateFactory.class
                        ? new CertificateException(algorithm + " not found")
                        : new NoSuchAlgorithmException(algorithm + " " + type + " not available");
    }

    private static final class Factories extends ClassValue<MethodHandle> {
        private final List<Class<?>> parameters;

        Factories(List<Class<?>> parameters) {
            this.parameters = parameters;
        }

        @Override
        protected MethodHandle computeValue(Class<?> engine) {
            try {
                return MethodHandles.publicLookup()
                        .findStatic(engine, "getInstance", MethodType.methodType(engine, parameters));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(engine + " is not an engine class", e);
            }
        }
    }
}
