package dev.lockstep.threads.security;

import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.Incarnation;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Selects the JDK's security classes that run as guest code, and creates their instances. */
public final class SecurityCopies {
    /** The substitute classes of this package. Their nested classes are scanned too. */
    public static final List<Class<?>> SUBSTITUTES =
            List.of(Tls.class, Algorithms.class, SecuritySettings.class, Certificates.class);

    /** The packages of {@code java.base} that the copies use. */
    public static final List<String> INTERNAL_PACKAGES = List.of(
            "jdk.internal.event",
            "sun.net.util",
            "sun.security.internal.spec",
            "sun.security.jca",
            "sun.security.pkcs",
            "sun.security.provider",
            "sun.security.provider.certpath",
            "sun.security.tools",
            "sun.security.validator",
            "sun.security.x509");

    private static final Pattern COPIED =
            Pattern.compile("(java/security/SignedObject|javax/net/ssl/(SSL(Server)?Socket|HandshakeCompleted\\w+)"
                    + "|sun/security/(ssl|pkcs12|action)/\\w+"
                    + "|sun/security/provider/(JavaKeyStore|KeyProtector)"
                    + "|sun/security/util/(\\w*Cache|(Abstract|Disabled|Legacy)AlgorithmConstraints|AlgorithmDecomposer|KeyStoreDelegator|SecurityProperties)"
                    + ")(\\$.*)?");

    private SecurityCopies() {}

    /** Returns whether guests have their own copy of the class with this internal name. */
    public static boolean contain(String name) {
        return (name.startsWith("sun/security/") || name.startsWith("javax/net/") || name.startsWith("java/security/"))
                && COPIED.matcher(name).matches();
    }

    /** Returns a provider that creates the copy of the service's class, or the service's own provider if there is no copy. */
    static Provider providerOf(Provider.Service service) {
        return !(service instanceof CopiedService)
                        && contain(service.getClassName().replace('.', '/'))
                ? new CopiedProvider(service.getProvider())
                : service.getProvider();
    }

    static final class CopiedProvider extends Provider {
        private static final long serialVersionUID = 1L;

        private final Provider original;

        CopiedProvider(Provider original) {
            super(original.getName(), original.getVersionStr(), original.getInfo());
            this.original = original;
        }

        @Override
        public @Nullable Service getService(String type, String algorithm) {
            Service service = original.getService(type, algorithm);
            return service != null && contain(service.getClassName().replace('.', '/'))
                    ? new CopiedService(this, service)
                    : service;
        }
    }

    private static final class CopiedService extends Provider.Service {
        CopiedService(Provider provider, Provider.Service original) {
            super(provider, original.getType(), original.getAlgorithm(), original.getClassName(), null, null);
        }

        @Override
        public Object newInstance(@Nullable Object parameter) throws NoSuchAlgorithmException {
            try {
                return Class.forName(
                                CallSites.COPY_PREFIX + getClassName(),
                                true,
                                Incarnation.current().loader())
                        .getConstructor()
                        .newInstance();
            } catch (ReflectiveOperationException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw new NoSuchAlgorithmException(
                        "Error constructing " + getClassName(), Objects.requireNonNullElse(e.getCause(), e));
            }
        }
    }
}
