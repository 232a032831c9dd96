package dev.lockstep.threads.security;

import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.JdkCopies;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Creates the instances of the security classes among the {@link JdkCopies}. */
public final class SecurityCopies {
    /** The substitute classes of this package. Their nested classes are scanned too. */
    public static final List<Class<?>> SUBSTITUTES =
            List.of(KeyStoreFiles.class, Tls.class, Algorithms.class, SecuritySettings.class, Certificates.class);

    private SecurityCopies() {}

    /** Returns a provider that creates the copy of the service's class, or the service's own provider if there is no copy. */
    static Provider providerOf(Provider.Service service) {
        return !(service instanceof CopiedService)
                        && JdkCopies.contain(service.getClassName().replace('.', '/'))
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
            return service != null && JdkCopies.contain(service.getClassName().replace('.', '/'))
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
