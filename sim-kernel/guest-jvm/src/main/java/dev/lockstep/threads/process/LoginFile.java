package dev.lockstep.threads.process;

import dev.lockstep.threads.files.GuestFileInputStream;
import dev.lockstep.threads.http.Urls;
import dev.lockstep.threads.jdk.SystemProperties;
import java.io.IOException;
import java.io.InputStream;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;

/** The JAAS configuration in the file on the node's disk. */
final class LoginFile extends Configuration {
    private static final Pattern PROPERTY = Pattern.compile("\\$\\{([^}]+)}");

    private final @Nullable String given;
    private Map<String, List<AppConfigurationEntry>> entries;

    /** @param given the file's location, or null for that in {@code java.security.auth.login.config} */
    LoginFile(@Nullable String given) {
        this.given = given;
        entries = read(given);
    }

    @Override
    public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String name) {
        List<AppConfigurationEntry> modules = entries.getOrDefault(name, List.of());
        return modules.isEmpty() ? null : modules.toArray(AppConfigurationEntry[]::new);
    }

    @Override
    public void refresh() {
        entries = read(given);
    }

    private static Map<String, List<AppConfigurationEntry>> read(@Nullable String given) {
        String location = given == null ? SystemProperties.getProperty("java.security.auth.login.config") : given;
        if (location == null) {
            return Map.of();
        }
        try (InputStream in = open(location.replaceFirst("^=", ""))) {
            return parse(new Tokens(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new SecurityException(e);
        }
    }

    private static InputStream open(String location) throws IOException {
        return location.startsWith("file:") || location.startsWith("jar:")
                ? Urls.openStream(URI.create(location.replace(" ", "%20")).toURL())
                : new GuestFileInputStream(location);
    }

    private static Map<String, List<AppConfigurationEntry>> parse(Tokens tokens) throws IOException {
        Map<String, List<AppConfigurationEntry>> entries = new HashMap<>();
        while (!tokens.skip(StreamTokenizer.TT_EOF)) {
            String name = tokens.word();
            List<AppConfigurationEntry> modules = new ArrayList<>();
            tokens.require('{');
            while (!tokens.skip('}')) {
                modules.add(module(tokens));
            }
            tokens.require(';');
            if (entries.put(name, modules) != null) {
                throw new IOException("Configuration Error: Can not specify multiple entries for " + name);
            }
        }
        return entries;
    }

    private static AppConfigurationEntry module(Tokens tokens) throws IOException {
        String className = tokens.word();
        String word = tokens.word();
        LoginModuleControlFlag flag = switch (word.toLowerCase(Locale.ROOT)) {
            case "required" -> LoginModuleControlFlag.REQUIRED;
            case "requisite" -> LoginModuleControlFlag.REQUISITE;
            case "sufficient" -> LoginModuleControlFlag.SUFFICIENT;
            case "optional" -> LoginModuleControlFlag.OPTIONAL;
            default -> throw new IOException("Configuration Error: Invalid control flag, " + word);
        };
        Map<String, String> options = new HashMap<>();
        while (!tokens.skip(';')) {
            String key = tokens.word();
            tokens.require('=');
            options.put(key, expanded(tokens.word()));
        }
        return new AppConfigurationEntry(className, flag, options);
    }

    private static String expanded(String text) throws IOException {
        StringBuilder result = new StringBuilder();
        Matcher property = PROPERTY.matcher(text);
        while (property.find()) {
            String value = property.group(1).equals("/") ? "/" : SystemProperties.getProperty(property.group(1));
            if (value == null) {
                throw new IOException("Configuration Error: unable to expand property " + property.group(1));
            }
            property.appendReplacement(result, Matcher.quoteReplacement(value));
        }
        return property.appendTail(result).toString();
    }

    private static final class Tokens extends StreamTokenizer {
        Tokens(String text) {
            super(new StringReader(text));
            "$_-*".chars().forEach(character -> wordChars(character, character));
            slashSlashComments(true);
            slashStarComments(true);
        }

        /** Consumes the next token if it has the given type. */
        boolean skip(int type) throws IOException {
            boolean matches = nextToken() == type;
            if (!matches) {
                pushBack();
            }
            return matches;
        }

        void require(char symbol) throws IOException {
            if (!skip(symbol)) {
                throw expected(String.valueOf(symbol));
            }
        }

        String word() throws IOException {
            if (!skip(TT_WORD) && !skip('"')) {
                throw expected("a name or value");
            }
            return sval;
        }

        private IOException expected(String what) {
            return new IOException("Configuration Error: Line " + lineno() + ": expected [" + what + "]");
        }
    }
}
