package dev.lockstep.threads.security;

import dev.lockstep.threads.files.GuestFileInputStream;
import dev.lockstep.threads.jdk.SystemProperties;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.io.InputStream;
import java.security.Provider;
import java.security.Security;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** The security providers and properties of one incarnation. They start as the JVM's, which no guest changes. */
public final class SecuritySettings {
    private final List<Provider> providers = new ArrayList<>();
    private boolean hasListedProviders;
    private boolean hasChangedProviders;
    private @Nullable Properties overrides;

    private SecuritySettings() {}

    @Replaces(Security.class)
    public static Provider[] getProviders() {
        return current().providers().toArray(Provider[]::new);
    }

    @Replaces(Security.class)
    public static @Nullable Provider getProvider(String name) {
        return hasOwnProviders()
                ? current().providers().stream()
                        .filter(provider -> provider.getName().equals(name))
                        .findFirst()
                        .orElse(null)
                : Security.getProvider(name);
    }

    @Replaces(Security.class)
    public static int addProvider(Provider provider) {
        return insertProviderAt(provider, 0);
    }

    @Replaces(Security.class)
    public static int insertProviderAt(Provider provider, int position) {
        if (getProvider(provider.getName()) != null) {
            return -1;
        }
        List<Provider> all = current().providersToChange();
        int index = position < 1 || position > all.size() ? all.size() : position - 1;
        all.add(index, provider);
        return index + 1;
    }

    @Replaces(Security.class)
    public static void removeProvider(String name) {
        current().providersToChange().removeIf(provider -> provider.getName().equals(name));
    }

    @Replaces(Security.class)
    public static @Nullable String getProperty(String name) {
        String value = current().overrides().getProperty(name);
        return value == null ? Security.getProperty(name) : value.trim();
    }

    @Replaces(Security.class)
    public static void setProperty(String name, String value) {
        current().overrides().setProperty(name, value);
    }

    static boolean hasOwnProviders() {
        return current().hasChangedProviders;
    }

    private List<Provider> providers() {
        if (!hasListedProviders) {
            hasListedProviders = true;
            providers.addAll(Arrays.asList(Security.getProviders()));
        }
        return providers;
    }

    private List<Provider> providersToChange() {
        hasChangedProviders = true;
        return providers();
    }

    private Properties overrides() {
        if (overrides == null) {
            overrides = readOverrides();
        }
        return overrides;
    }

    private static Properties readOverrides() {
        Properties properties = new Properties();
        String file = SystemProperties.getProperty("java.security.properties");
        if (file != null) {
            try (InputStream in = new GuestFileInputStream(file.replaceFirst("^=?(file:)?", ""))) {
                properties.load(in);
            } catch (IOException ignoredAsByTheJdk) {
                properties.clear();
            }
        }
        return properties;
    }

    private static SecuritySettings current() {
        return Incarnation.current().service(SecuritySettings.class, SecuritySettings::new);
    }
}
