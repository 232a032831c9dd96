package dev.lockstep.threads.loader;

import dev.lockstep.threads.files.NodeFiles;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The JDK calls through which a guest would escape the simulation. This guards against accidents; it is not a sandbox.
 */
final class RejectedCalls {
    private static final List<Rule> RULES = List.of(
            new Rule(
                    "opens a socket that is not simulated",
                    "java/net/(DatagramSocket|MulticastSocket|URLConnection|HttpURLConnection)\\.<init>",
                    "java/net/(Inet[46]?Address\\.isReachable|URL\\.getContent)",
                    "java/nio/channels/(Asynchronous\\w*SocketChannel|Pipe)\\.open",
                    "java/nio/channels/(AsynchronousChannelGroup\\..*|spi/AsynchronousChannelProvider\\.(provider|open.*))",
                    "(javax/rmi/ssl|java/rmi/server)/\\w*SocketFactory\\.create.*",
                    "java/net/http/HttpClient\\..*",
                    "com/sun/net/httpserver/(Https?Server|spi/HttpServerProvider)\\..*",
                    "com/sun/net/httpserver/SimpleFileServer\\.createFileServer",
                    "com/sun/nio/sctp/Sctp\\w*Channel\\.open",
                    "java/rmi/(Naming|registry/LocateRegistry|server/UnicastRemoteObject)\\..*",
                    "javax/naming/.*Initial\\w*Context\\..*",
                    "java/sql/DriverManager\\..*",
                    "javax/management/remote/(\\w+Factory|rmi/RMI\\w+)\\..*",
                    "java/util/logging/SocketHandler\\.<init>",
                    "java/lang/System\\.inheritedChannel"),
            new Rule(
                    "reads the machine's network interfaces",
                    "java/net/NetworkInterface\\.(getBy.*|networkInterfaces|getNetworkInterfaces)"),
            new Rule("loads native code", "java/lang/foreign/(Linker|SymbolLookup)\\..*"),
            new Rule("starts a process", "java/lang/(Runtime\\.exec|ProcessBuilder\\.start.*)"),
            new Rule(
                    "defines classes at run time",
                    "java/(lang/ClassLoader|security/SecureClassLoader|net/URLClassLoader)\\.(defineClass|newInstance)",
                    "java/net/URLClassLoader\\.<init>",
                    "java/lang/invoke/MethodHandles\\$Lookup\\.define.*"),
            new Rule("uses the JDK's real threads", "java/util/Arrays\\.parallel.*", "java/lang/Process\\.onExit"),
            new Rule(
                    "needs real randomness",
                    "java/util/random/RandomGenerator(Factory)?\\.(of|getDefault)",
                    "java/security/SecureRandom\\.getInstance"),
            new Rule(
                    "changes the JVM for all nodes",
                    "java/util/(Locale|TimeZone)\\.setDefault",
                    "java/net/(Server)?Socket\\.setSocket(Impl)?Factory",
                    "java/lang/System\\.(setSecurityManager|setIn)"));

    /** The verdict on each JDK member so far. Reflective calls ask again every time. */
    private static final Map<List<String>, Optional<String>> VERDICTS = new ConcurrentHashMap<>();

    private RejectedCalls() {}

    /**
     * Returns why a JDK call cannot be simulated, or null if it is allowed. Not invoked for calls that have a
     * substitute.
     */
    static @Nullable String describe(String owner, String name, String descriptor) {
        return VERDICTS.computeIfAbsent(
                        List.of(owner, name, descriptor), key -> Optional.ofNullable(match(owner, name, descriptor)))
                .orElse(null);
    }

    private static @Nullable String match(String owner, String name, String descriptor) {
        String member = owner + "." + name;
        for (Rule rule : RULES) {
            if (rule.members.matcher(member).matches()) {
                return phrase(rule.activity, owner, name);
            }
        }
        return NodeFiles.reachesRealFiles(owner, name, descriptor)
                ? phrase("uses the machine's files", owner, name)
                : null;
    }

    static String phrase(String activity, String owner, String name) {
        String type = owner.replace('/', '.');
        return "it " + activity + " (" + (name.equals("<init>") ? "new " + type : type + "." + name) + ")";
    }

    private record Rule(String activity, Pattern members) {
        Rule(String activity, String... members) {
            this(activity, Pattern.compile(String.join("|", members)));
        }
    }
}
