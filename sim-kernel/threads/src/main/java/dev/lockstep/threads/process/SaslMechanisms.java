package dev.lockstep.threads.process;

import dev.lockstep.threads.security.SecuritySettings;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslClientFactory;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import javax.security.sasl.SaslServerFactory;
import org.jspecify.annotations.Nullable;

/** Finds SASL mechanisms in the security providers that a guest has added, which the JDK does not know, and then in the JDK. */
public final class SaslMechanisms {
    private SaslMechanisms() {}

    /** Implements {@link Sasl#createSaslClient}. */
    public static @Nullable SaslClient createSaslClient(
            String[] mechanisms,
            @Nullable String authorizationId,
            String protocol,
            String serverName,
            @Nullable Map<String, ?> properties,
            @Nullable CallbackHandler handler)
            throws SaslException {
        for (String mechanism : mechanisms) {
            String[] one = {mechanism};
            SaslClient client = null;
            for (SaslClientFactory factory : factoriesOfGuest(SaslClientFactory.class, mechanism)) {
                client = client == null
                        ? factory.createSaslClient(one, authorizationId, protocol, serverName, properties, handler)
                        : client;
            }
            client = client == null
                    ? Sasl.createSaslClient(one, authorizationId, protocol, serverName, properties, handler)
                    : client;
            if (client != null) {
                return client;
            }
        }
        return null;
    }

    /** Implements {@link Sasl#createSaslServer}. */
    public static @Nullable SaslServer createSaslServer(
            String mechanism,
            String protocol,
            @Nullable String serverName,
            @Nullable Map<String, ?> properties,
            @Nullable CallbackHandler handler)
            throws SaslException {
        for (SaslServerFactory factory : factoriesOfGuest(SaslServerFactory.class, mechanism)) {
            SaslServer server = factory.createSaslServer(mechanism, protocol, serverName, properties, handler);
            if (server != null) {
                return server;
            }
        }
        return Sasl.createSaslServer(mechanism, protocol, serverName, properties, handler);
    }

    private static <T> List<T> factoriesOfGuest(Class<T> type, String mechanism) throws SaslException {
        List<T> factories = new ArrayList<>();
        for (Provider provider : SecuritySettings.getProviders()) {
            Provider.Service service = provider.getClass().getModule().isNamed()
                    ? null
                    : provider.getService(type.getSimpleName(), mechanism);
            try {
                if (service != null) {
                    factories.add(type.cast(service.newInstance(null)));
                }
            } catch (NoSuchAlgorithmException e) {
                throw new SaslException("Cannot instantiate service " + service, e);
            }
        }
        return factories;
    }
}
