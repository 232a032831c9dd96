package dev.lockstep.threads.process;

import dev.lockstep.threads.files.GuestFileInputStream;
import dev.lockstep.threads.jdk.SystemProperties;
import dev.lockstep.threads.scheduler.Incarnation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.kerberos.KerberosPrincipal;
import org.jspecify.annotations.Nullable;

/** Completes the name of a {@link KerberosPrincipal}, for which the JDK would read the machine's configuration. Servers create one even without Kerberos. */
public final class KerberosNames {
    private static final Pattern REALM_IN_NAME = Pattern.compile("(?<!\\\\)@");
    private static final Pattern DEFAULT_REALM = Pattern.compile("(?m)^\\s*default_realm\\s*=\\s*\"?([^\\s\"]+)");

    private KerberosNames() {}

    /** Returns the name with a realm, by default that of the node. */
    public static @Nullable String withRealm(@Nullable String name, int type) {
        if (type == KerberosPrincipal.KRB_NT_SRV_HST) {
            throw Incarnation.current()
                    .reject("it looks up names on the machine (new KerberosPrincipal with KRB_NT_SRV_HST)"
                            + " [remedy: configure passwords or TLS certificates instead of Kerberos]");
        }
        return name == null || REALM_IN_NAME.matcher(name).find() ? name : name + "@" + defaultRealm();
    }

    private static String defaultRealm() {
        String realm = SystemProperties.getProperty("java.security.krb5.realm");
        if (realm != null) {
            return realm;
        }
        Matcher setting = DEFAULT_REALM.matcher(configuration());
        if (!setting.find()) {
            throw new IllegalArgumentException("KrbException: Cannot locate default realm");
        }
        return setting.group(1);
    }

    private static String configuration() {
        String file =
                Objects.requireNonNullElse(SystemProperties.getProperty("java.security.krb5.conf"), "/etc/krb5.conf");
        try (InputStream in = new GuestFileInputStream(file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException absent) {
            return "";
        }
    }
}
