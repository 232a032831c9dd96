package org.example.guests.programs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.net.CookieManager;
import java.net.CookiePolicy;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.URIParameter;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Scanner;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.login.Configuration;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslServer;

/** Uses the parts of the JDK that would read a setting, the clock or randomness of the real JVM by themselves. */
public final class SettingsPrograms {
    private SettingsPrograms() {}

    public static Object digestAuthentication() throws Exception {
        Map<String, String> encrypted = Map.of(Sasl.QOP, "auth-conf");
        SaslServer server = Sasl.createSaslServer("DIGEST-MD5", "test", "host", encrypted, SettingsPrograms::answer);
        SaslClient client = Sasl.createSaslClient(
                new String[] {"DIGEST-MD5"}, null, "test", "host", encrypted, SettingsPrograms::answer);
        client.evaluateChallenge(
                server.evaluateResponse(client.evaluateChallenge(server.evaluateResponse(new byte[0]))));
        byte[] wrapped = client.wrap("secret".getBytes(UTF_8), 0, 6);
        return List.of(
                client.isComplete(),
                server.getAuthorizationID(),
                new String(server.unwrap(wrapped, 0, wrapped.length), UTF_8));
    }

    public static Object cramAuthentication() throws Exception {
        SaslServer server = Sasl.createSaslServer("CRAM-MD5", "test", "host", null, SettingsPrograms::answer);
        SaslClient client =
                Sasl.createSaslClient(new String[] {"CRAM-MD5"}, null, "test", "host", null, SettingsPrograms::answer);
        server.evaluateResponse(client.evaluateChallenge(server.evaluateResponse(new byte[0])));
        return server.getAuthorizationID();
    }

    public static Object namesOfSaslMechanisms() {
        return Collections.list(Sasl.getSaslClientFactories()).stream()
                .flatMap(factory -> Arrays.stream(factory.getMechanismNames(null)))
                .sorted()
                .toList();
    }

    public static Object principalWithARealm() {
        return new KerberosPrincipal("user/host@EXAMPLE.TEST").getRealm();
    }

    public static Object loginConfigurationByUri() throws Exception {
        Path file =
                Files.writeString(Files.createTempFile("jaas", ".conf"), "Server { a.Module required user=\"u\"; };");
        try {
            return Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toUri()))
                    .getAppConfigurationEntry("Server")[0]
                    .getOptions();
        } finally {
            Files.delete(file);
        }
    }

    /** Only selects proxies, and connects to none. */
    public static Object proxyProperties() {
        System.setProperty("http.proxyHost", "localhost");
        System.setProperty("http.nonProxyHosts", "*.direct.test");
        try {
            ProxySelector selector = ProxySelector.getDefault();
            return List.of(
                    selector.select(URI.create("http://a.test/")),
                    selector.select(URI.create("http://a.direct.test/")));
        } finally {
            System.clearProperty("http.proxyHost");
            System.clearProperty("http.nonProxyHosts");
        }
    }

    public static Object cookies() throws Exception {
        CookieManager manager = new CookieManager(null, CookiePolicy.ACCEPT_ALL);
        URI uri = URI.create("http://a.test/");
        manager.put(uri, Map.of("Set-Cookie", List.of("a=1", "b=2", "c=3; Expires=Thu, 01-Jan-1998 00:00:00 GMT")));
        return manager.get(uri, Map.of());
    }

    public static Object orderOfProperties() {
        Properties properties = new Properties();
        for (Object key : List.of("one", "two", "three", 4, List.of("five"))) {
            properties.put(key, "");
        }
        return properties;
    }

    public static Object parallelSortOfComparables() {
        String[] words = {"b", "c", "a"};
        Arrays.parallelSort(words);
        return List.of(words);
    }

    public static Object scannerOfAFile() throws Exception {
        File file =
                Files.writeString(Files.createTempFile("numbers", ".txt"), "12").toFile();
        try (Scanner scanner = new Scanner(file, UTF_8)) {
            return scanner.nextInt();
        } finally {
            Files.delete(file.toPath());
        }
    }

    static void answer(Callback[] callbacks) {
        for (Callback callback : callbacks) {
            if (callback instanceof NameCallback name) {
                name.setName("user");
            } else if (callback instanceof PasswordCallback password) {
                password.setPassword("password".toCharArray());
            } else if (callback instanceof RealmCallback realm) {
                realm.setText(realm.getDefaultText());
            } else if (callback instanceof AuthorizeCallback authorization) {
                authorization.setAuthorized(true);
            }
        }
    }
}
