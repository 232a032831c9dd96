package dev.lockstep.threads.net;

import dev.lockstep.node.RuntimeFeature;
import dev.lockstep.threads.process.SaslMechanisms;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.JdkInternals;
import dev.lockstep.threads.substitution.Replaces;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.jspecify.annotations.Nullable;

/**
 * Rejects the login modules and SASL mechanisms of the JDK that ask a server on the real network. A guest selects them by
 * name, so no call in its code shows them.
 */
public final class NetworkLogins {
    private static final String KERBEROS = "GSSAPI";
    private static final Set<String> MODULES = Set.of(
            "com.sun.security.auth.module.Krb5LoginModule",
            "com.sun.security.auth.module.JndiLoginModule",
            "com.sun.security.auth.module.LdapLoginModule");

    private NetworkLogins() {}

    @Replaces(value = LoginContext.class, delegates = true, since = RuntimeFeature.COMPLETE_JDK)
    public static void login(LoginContext context) throws LoginException {
        for (String module : modulesOf(context)) {
            if (MODULES.contains(module)) {
                throw reject("LoginContext.login with " + module);
            }
        }
        context.login();
    }

    @Replaces(value = Sasl.class, since = RuntimeFeature.COMPLETE_JDK)
    public static @Nullable SaslClient createSaslClient(
            String[] mechanisms,
            @Nullable String authorizationId,
            String protocol,
            String serverName,
            @Nullable Map<String, ?> properties,
            @Nullable CallbackHandler handler)
            throws SaslException {
        for (String mechanism : mechanisms) {
            if (KERBEROS.equalsIgnoreCase(mechanism)) {
                throw reject("Sasl.createSaslClient with " + KERBEROS);
            }
            SaslClient client = SaslMechanisms.createSaslClient(
                    new String[] {mechanism}, authorizationId, protocol, serverName, properties, handler);
            if (client != null) {
                return client;
            }
        }
        return null;
    }

    @Replaces(value = Sasl.class, since = RuntimeFeature.COMPLETE_JDK)
    public static @Nullable SaslServer createSaslServer(
            String mechanism,
            String protocol,
            @Nullable String serverName,
            @Nullable Map<String, ?> properties,
            @Nullable CallbackHandler handler)
            throws SaslException {
        if (KERBEROS.equalsIgnoreCase(mechanism)) {
            throw reject("Sasl.createSaslServer with " + KERBEROS);
        }
        return SaslMechanisms.createSaslServer(mechanism, protocol, serverName, properties, handler);
    }

    private static Error reject(String call) {
        return Incarnation.current()
                .reject("it authenticates with a server on the real network (" + call
                        + ") [remedy: configure passwords or TLS certificates instead]");
    }

    private static List<String> modulesOf(LoginContext context) {
        try {
            MethodHandles.Lookup lookup = JdkInternals.privilegedLookup();
            Class<?> stackType =
                    LoginContext.class.getDeclaredField("moduleStack").getType();
            List<String> names = new ArrayList<>();
            for (Object module : (Object[]) lookup.findVarHandle(LoginContext.class, "moduleStack", stackType)
                    .get(context)) {
                Object entry = lookup.findVarHandle(module.getClass(), "entry", AppConfigurationEntry.class)
                        .get(module);
                names.add(((AppConfigurationEntry) entry).getLoginModuleName());
            }
            return names;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JDK's LoginContext does not list its modules", e);
        }
    }
}
