package dev.lockstep.threads.net;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Privileged;
import dev.lockstep.threads.substitution.Replaces;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;

/**
 * Rejects the login modules of the JDK that ask a server on the real network. A guest selects them by
 * name, so no call in its code shows them.
 */
public final class NetworkLogins {
    private static final Set<String> MODULES = Set.of(
            "com.sun.security.auth.module.Krb5LoginModule",
            "com.sun.security.auth.module.JndiLoginModule",
            "com.sun.security.auth.module.LdapLoginModule");

    private NetworkLogins() {}

    @Replaces(value = LoginContext.class, delegates = true)
    public static void login(LoginContext context) throws LoginException {
        for (String module : modulesOf(context)) {
            if (MODULES.contains(module)) {
                throw reject("LoginContext.login with " + module);
            }
        }
        context.login();
    }

    private static Error reject(String call) {
        return Incarnation.current()
                .reject("it authenticates with a server on the real network (" + call
                        + ") [remedy: configure passwords or TLS certificates instead]");
    }

    private static List<String> modulesOf(LoginContext context) {
        List<String> names = new ArrayList<>();
        for (Object module : (Object[]) Objects.requireNonNull(Privileged.read(context, "moduleStack"))) {
            Object entry = Objects.requireNonNull(Privileged.read(module, "entry"));
            names.add(((AppConfigurationEntry) entry).getLoginModuleName());
        }
        return names;
    }
}
