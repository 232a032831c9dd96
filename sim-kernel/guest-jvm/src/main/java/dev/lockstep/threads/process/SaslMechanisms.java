package dev.lockstep.threads.process;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.security.SecuritySettings;
import dev.lockstep.threads.substitution.JdkCopies;
import dev.lockstep.threads.substitution.Replaces;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslClientFactory;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import javax.security.sasl.SaslServerFactory;
import org.jspecify.annotations.Nullable;

/** Finds SASL mechanisms in the guest's security providers. Those of the JDK run as copies, so their nonces follow from the seed. */
public final class SaslMechanisms {
    private SaslMechanisms() {}

    @Replaces(Sasl.class)
    public static @Nullable SaslClient createSaslClient(
            String[] mechanisms,
            @Nullable String authorizationId,
            String protocol,
            String serverName,
            @Nullable Map<String, ?> properties,
            @Nullable CallbackHandler handler)
            throws SaslException {
        for (String mechanism : mechanisms) {
            for (SaslClientFactory factory : factoriesFor(SaslClientFactory.class, mechanism)) {
                SaslClient client = factory.createSaslClient(
                        new String[] {mechanism}, authorizationId, protocol, serverName, properties, handler);
                if (client != null) {
                    return client;
                }
            }
        }
        return null;
    }

    @Replaces(Sasl.class)
    public static @Nullable SaslServer createSaslServer(
            String mechanism,
            String protocol,
            @Nullable String serverName,
            @Nullable Map<String, ?> properties,
            @Nullable CallbackHandler handler)
            throws SaslException {
        for (SaslServerFactory factory : factoriesFor(SaslServerFactory.class, mechanism)) {
            SaslServer server = factory.createSaslServer(mechanism, protocol, serverName, properties, handler);
            if (server != null) {
                return server;
            }
        }
        return null;
    }

    @Replaces(Sasl.class)
    public static Enumeration<SaslClientFactory> getSaslClientFactories() {
        return allFactories(SaslClientFactory.class);
    }

    @Replaces(Sasl.class)
    public static Enumeration<SaslServerFactory> getSaslServerFactories() {
        return allFactories(SaslServerFactory.class);
    }

    private static <T> List<T> factoriesFor(Class<T> type, String mechanism) throws SaslException {
        String disabled = SecuritySettings.getProperty("jdk.sasl.disabledMechanisms");
        List<T> factories = new ArrayList<>();
        if (mechanism.isEmpty()
                || (disabled != null
                        && List.of(disabled.trim().split("\\s*,\\s*", -1)).contains(mechanism))) {
            return factories;
        }
        for (Provider provider : SecuritySettings.getProviders()) {
            Provider.Service service = provider.getService(type.getSimpleName(), mechanism);
            try {
                if (service != null) {
                    factories.add(factoryOf(service, type));
                }
            } catch (NoSuchAlgorithmException e) {
                throw new SaslException("Cannot instantiate service " + service, e);
            }
        }
        return factories;
    }

    private static <T> Enumeration<T> allFactories(Class<T> type) {
        List<T> factories = new ArrayList<>();
        for (Provider provider : SecuritySettings.getProviders()) {
            for (Provider.Service service : provider.getServices().stream()
                    .filter(service -> service.getType().equals(type.getSimpleName()))
                    .sorted(Comparator.comparing(Provider.Service::getAlgorithm))
                    .toList()) {
                try {
                    factories.add(factoryOf(service, type));
                } catch (NoSuchAlgorithmException skippedAsByTheJdk) {
                    Incarnation.current().caught(skippedAsByTheJdk);
                }
            }
        }
        Collections.shuffle(factories, new Random(Incarnation.current().hashSalt()));
        return Collections.enumeration(factories);
    }

    private static <T> T factoryOf(Provider.Service service, Class<T> type) throws NoSuchAlgorithmException {
        if (JdkCopies.contain(service.getClassName().replace('.', '/'))) {
            return Plugins.createCopy(service.getClassName(), type);
        }
        Object factory = service.newInstance(null);
        return type.cast(
                factory.getClass().getModule().isNamed() ? new Rejected(service.getAlgorithm(), factory) : factory);
    }

    /** Stands for the JDK's factories of Kerberos and NTLM, which a guest may list but not use. */
    private record Rejected(String name, Object original) implements SaslClientFactory, SaslServerFactory {
        @Override
        public String[] getMechanismNames(@Nullable Map<String, ?> properties) {
            return original instanceof SaslClientFactory client
                    ? client.getMechanismNames(properties)
                    : ((SaslServerFactory) original).getMechanismNames(properties);
        }

        @Override
        public @Nullable SaslClient createSaslClient(
                String[] mechanisms,
                @Nullable String authorizationId,
                String protocol,
                String serverName,
                @Nullable Map<String, ?> properties,
                @Nullable CallbackHandler handler) {
            rejectIfAmong("createSaslClient", mechanisms);
            return null;
        }

        @Override
        public @Nullable SaslServer createSaslServer(
                String mechanism,
                String protocol,
                @Nullable String serverName,
                @Nullable Map<String, ?> properties,
                @Nullable CallbackHandler handler) {
            rejectIfAmong("createSaslServer", mechanism);
            return null;
        }

        private void rejectIfAmong(String method, String... mechanisms) {
            if (Arrays.asList(mechanisms).contains(name)) {
                throw Incarnation.current()
                        .reject("it authenticates with a mechanism that is not simulated (Sasl." + method + " with "
                                + name + ") [remedy: configure passwords or TLS certificates instead]");
            }
        }
    }
}
