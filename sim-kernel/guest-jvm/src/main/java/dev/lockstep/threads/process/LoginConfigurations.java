package dev.lockstep.threads.process;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Privileged;
import dev.lockstep.threads.substitution.Replaces;
import java.security.NoSuchAlgorithmException;
import java.security.URIParameter;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.jspecify.annotations.Nullable;

/** The JAAS configuration of an incarnation. */
public final class LoginConfigurations {
    private @Nullable Configuration installed;

    private LoginConfigurations() {}

    @Replaces(Configuration.class)
    public static void setConfiguration(@Nullable Configuration configuration) {
        current().installed = configuration;
    }

    @Replaces(Configuration.class)
    public static Configuration getConfiguration() {
        LoginConfigurations own = current();
        if (own.installed == null) {
            own.installed = new LoginFile(null);
        }
        return own.installed;
    }

    @Replaces(Configuration.class)
    public static Configuration getInstance(String type, Configuration.@Nullable Parameters parameters)
            throws NoSuchAlgorithmException {
        if (!type.equalsIgnoreCase("JavaLoginConfig")) {
            return Configuration.getInstance(type, parameters);
        }
        return new LoginFile(
                parameters instanceof URIParameter file ? file.getURI().toString() : null);
    }

    private static LoginConfigurations current() {
        return Incarnation.current().service(LoginConfigurations.class, LoginConfigurations::new);
    }

    /** A login context that finds its configuration and its modules in the guest. */
    @Replaces(LoginContext.class)
    @SuppressWarnings("this-escape") // only a field of the superclass is set
    public static class GuestLoginContext extends LoginContext {
        public GuestLoginContext(String name) throws LoginException {
            this(name, null, null, null);
        }

        public GuestLoginContext(String name, Subject subject) throws LoginException {
            this(name, subject, null, null);
        }

        public GuestLoginContext(String name, CallbackHandler handler) throws LoginException {
            this(name, null, handler, null);
        }

        public GuestLoginContext(String name, Subject subject, CallbackHandler handler) throws LoginException {
            this(name, subject, handler, null);
        }

        public GuestLoginContext(
                String name,
                @Nullable Subject subject,
                @Nullable CallbackHandler handler,
                @Nullable Configuration configuration)
                throws LoginException {
            super(name, subject, handler, configuration == null ? getConfiguration() : configuration);
            Privileged.write(this, "contextClassLoader", Plugins.loader());
        }
    }
}
