package dev.lockstep.threads.substitution;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleReader;
import java.lang.module.ResolvedModule;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The libraries of the JDK that run as guest code. Their classes are read from the running JDK, renamed and rewritten, so
 * they use the threads, clocks, sockets and files of the incarnation, which has its own static fields for them.
 */
public final class JdkCopies {
    private static final List<Library> LIBRARIES = List.of(
            new Library(
                    "java.base",
                    false,
                    List.of("sun/security/", "javax/net/", "java/security/"),
                    "java/security/SignedObject|javax/net/ssl/(SSL(Server)?Socket|HandshakeCompleted\\w+)"
                            + "|sun/security/(ssl|pkcs12)/\\w+"
                            + "|sun/security/provider/(JavaKeyStore|KeyProtector)"
                            + "|sun/security/util/(\\w*Cache|(Abstract|Disabled|Legacy)AlgorithmConstraints|AlgorithmDecomposer|KeyStoreDelegator|SecurityProperties)",
                    List.of(
                            "jdk/internal/event/*",
                            "sun/net/util/*",
                            "sun/security/internal/spec/*",
                            "sun/security/jca/*",
                            "sun/security/pkcs/*",
                            "sun/security/provider/*",
                            "sun/security/provider/certpath/*",
                            "sun/security/tools/*",
                            "sun/security/validator/*",
                            "sun/security/x509/*")),
            new Library(
                    "java.base",
                    true,
                    List.of("sun/net/", "javax/net/ssl/Https", "java/net/CookieManager", "java/net/InMemory"),
                    "javax/net/ssl/HttpsURLConnection|sun/net/(NetworkClient|spi/DefaultProxySelector)"
                            + "|java/net/(CookieManager|InMemoryCookieStore)"
                            + "|sun/net/www/(HeaderParser|MessageHeader|MeteredStream|URLConnection)"
                            + "|sun/net/www/(http|protocol/https?|protocol/http/ntlm)/\\w+",
                    List.of(
                            "jdk/internal/access/JavaNetHttpCookieAccess",
                            "jdk/internal/access/SharedSecrets",
                            "jdk/internal/util/Exceptions",
                            "sun/net/ApplicationProxy",
                            "sun/net/SocksProxy",
                            "sun/net/util/IPAddressUtil",
                            "sun/net/util/ProxyUtil",
                            "sun/net/www/ParseUtil",
                            "sun/nio/cs/ISO_8859_1",
                            "sun/nio/cs/US_ASCII",
                            "sun/nio/cs/UTF_8",
                            "sun/security/util/HostnameChecker",
                            "sun/security/util/KnownOIDs")),
            new Library(
                    "java.net.http",
                    true,
                    List.of("java/net/http/", "jdk/internal/net/http/"),
                    "(?!java/net/http/\\w*TimeoutException).*",
                    List.of(
                            "jdk/internal/ref/CleanerFactory",
                            "jdk/internal/util/Exceptions",
                            "sun/net/util/IPAddressUtil")),
            new Library(
                    "java.security.sasl",
                    true,
                    List.of("com/sun/security/sasl/"),
                    "com/sun/security/sasl/(?!Provider)((digest|util)/)?\\w+",
                    List.of("sun/security/util/HexDumpEncoder")),
            new Library(
                    "jdk.httpserver", true, List.of("com/sun/net/httpserver/", "sun/net/httpserver/"), ".*", List.of()),
            new Library(
                    "java.base",
                    true,
                    List.of("java/nio/channels/Asynchronous", "java/nio/channels/spi/Asynchronous"),
                    ".*/Asynchronous((Byte|Socket|ServerSocket)Channel|ChannelGroup|ChannelProvider)",
                    List.of()));

    /**
     * The copied classes of one library.
     *
     * @param module the module that contains them; if the JDK's image lacks it, guests lack it too
     * @param isPatched whether the copies need the changes of {@code LibraryCopyPatcher}
     * @param prefixes how the internal names of the classes begin, which is cheaper to test than the pattern
     * @param classes the internal names of the top-level classes
     * @param internals the classes of {@code java.base} that are not exported and that the copies use as they are, because
     *     they only compute; {@code *} stands for all of a package
     */
    public record Library(
            String module, boolean isPatched, List<String> prefixes, Pattern classes, List<String> internals) {
        Library(String module, boolean isPatched, List<String> prefixes, String classes, List<String> internals) {
            this(module, isPatched, prefixes, Pattern.compile("(" + classes + ")(\\$.*)?"), internals);
        }

        /** Returns whether the copies may use the internal class with this internal name. */
        public boolean mayUse(String name) {
            int nested = name.indexOf('$');
            return internals.contains(nested < 0 ? name : name.substring(0, nested))
                    || internals.contains(packageOf(name) + "/*");
        }

        private boolean contains(String name) {
            for (String prefix : prefixes) {
                if (name.startsWith(prefix)) {
                    return classes.matcher(name).matches() && find().isPresent();
                }
            }
            return false;
        }

        private Optional<Module> find() {
            return ModuleLayer.boot().findModule(module);
        }
    }

    private JdkCopies() {}

    /** Returns whether guests have their own copy of the class with this internal name. */
    public static boolean contain(String name) {
        return libraryOf(name) != null;
    }

    /** Returns false if no class with this internal name can have a copy or a substitute. */
    public static boolean hasJdkPrefix(String name) {
        return name.startsWith("java")
                || name.startsWith("sun/")
                || name.startsWith("jdk/")
                || name.startsWith("com/sun/");
    }

    /** Returns the library that contains the class with this internal name, or null if there is none. */
    public static @Nullable Library libraryOf(String name) {
        if (hasJdkPrefix(name)) {
            for (Library library : LIBRARIES) {
                if (library.contains(name)) {
                    return library;
                }
            }
        }
        return null;
    }

    /** Returns the module from which the original of a copy is read. Copies that are in no library are of {@code java.base}. */
    public static Module moduleOf(String name) {
        Library library = libraryOf(name);
        return library == null ? Object.class.getModule() : library.find().orElseThrow();
    }

    /** Implements {@link Module#getResourceAsStream} for a copy, whose own module lacks the resources of its library. */
    public static @Nullable InputStream resource(Module ofCopy, String path) throws IOException {
        String name = path.startsWith("/") ? path.substring(1) : path;
        ResolvedModule module = ModuleLayer.boot()
                .configuration()
                .findModule(moduleOf(name).getName())
                .orElseThrow();
        try (ModuleReader reader = module.reference().open();
                InputStream in = reader.open(name).orElse(null)) {
            return in == null ? null : new ByteArrayInputStream(in.readAllBytes());
        }
    }

    /** Returns the packages of {@code java.base} that must be exported to the copies. */
    public static String[] internalPackages() {
        return LIBRARIES.stream()
                .flatMap(library -> library.internals.stream())
                .map(name -> packageOf(name).replace('/', '.'))
                .distinct()
                .toArray(String[]::new);
    }

    private static String packageOf(String name) {
        return name.substring(0, name.lastIndexOf('/'));
    }
}
