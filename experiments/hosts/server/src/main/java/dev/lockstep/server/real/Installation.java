package dev.lockstep.server.real;

import dev.lockstep.scenario.real.ProcessCluster;
import dev.lockstep.server.child.ChildMain;
import dev.lockstep.server.child.Frame;
import dev.lockstep.server.child.JdkHooks;
import dev.lockstep.server.child.Subnet;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.net.InetAddress;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of a run: the agent, the hosts file and the directory of each node. Also builds the command lines. */
final class Installation {
    /** Moves Lockstep's pipes to the descriptors 3 and 4. The new session keeps Ctrl-C away from the child. */
    private static final List<String> LAUNCHER =
            List.of("setsid", "/bin/sh", "-c", "exec \"$@\" 3>&1 4<&0 1>&2 </dev/null", "lockstep-child");

    private static final List<String> SYSTEM_FILES = List.of(
            "/proc", "/sys", "/dev/null", "/dev/zero", "/dev/random", "/dev/urandom", "/dev/stdout", "/dev/stderr");
    private static final String LOGGER_FACTORY = "org/slf4j/LoggerFactory.class";

    /** The options that would let a child escape from its address or directory. */
    private static final Pattern RESERVED = Pattern.compile(
            "-D(jdk\\.net\\.(hosts\\.file|usePlain)|user\\.dir=|java\\.net\\.preferIPv4Stack(?!=true))|-agentlib:jdwp|-Xrunjdwp");

    private final Path shared;
    private final Path nodes;
    private final Subnet subnet;
    private final ProcessCluster.Setup setup;
    private final Map<List<?>, List<Path>> classPaths = new HashMap<>();

    Installation(Path temporary, Subnet subnet, ProcessCluster.Setup setup) throws IOException {
        this.subnet = subnet;
        this.setup = setup;
        shared = Files.createDirectory(temporary.resolve("shared")).toRealPath();
        nodes = Files.createDirectories(Objects.requireNonNullElse(setup.directory(), temporary))
                .toRealPath();
        Patches.writeJdk(Files.createDirectory(shared.resolve("jdk")));
        writeAgent();
        List<String> hosts = new ArrayList<>(List.of("127.0.0.1 localhost"));
        for (int node = 0; node < setup.cluster().size(); node++) {
            InetAddress address = subnet.address(node);
            String ofKind = setup.cluster().kindOf(node).isPresent()
                    ? " " + setup.cluster().nameOf(node)
                    : "";
            hosts.add(address.getHostAddress() + ofKind + " " + address.getHostName());
            Files.createDirectories(root(node).resolve("tmp"));
            // a process can see the real name of its working directory, and may sync the parents in that name
            Files.createDirectories(Path.of(root(node).toString(), nodes.toString()));
        }
        Files.write(shared.resolve("hosts"), hosts);
    }

    /** Returns the user's options for a JVM, and rejects those that would break its confinement. */
    static List<String> userOptions(Launch launch, List<String> jvmOptions) {
        List<String> options = new ArrayList<>(launch.jvmOptions());
        options.addAll(jvmOptions);
        for (String option : options) {
            if (!option.startsWith("-") || option.matches("-(cp|classpath|jar|-class-path.*)")) {
                throw new IllegalArgumentException("the JVM option '" + option
                        + "' must be one argument such as -Xmx512m; the class path is options.jars");
            } else if (RESERVED.matcher(option).lookingAt()) {
                throw new IllegalArgumentException(option
                        + " must not be set for real processes, which are confined to their own address and directory");
            }
        }
        return options;
    }

    ProcessBuilder command(int node, Launch launch) throws IOException {
        Path agent = shared.resolve("agent.jar");
        List<String> command = new ArrayList<>(LAUNCHER);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-Xbootclasspath/a:" + agent);
        command.add("-javaagent:" + agent + "=" + shared.resolve("jdk"));
        command.add("-Djdk.net.hosts.file=" + shared.resolve("hosts"));
        command.add("-Djava.net.preferIPv4Stack=true");
        // otherwise the serial collector leaves dead objects in place, which a probe would count
        command.add("-XX:MarkSweepAlwaysCompactCount=1");
        command.addAll(userOptions(launch, setup.jvmOptions()));
        command.add("-cp");
        command.add(classPath(launch).stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        command.add(ChildMain.class.getName());
        // only for ps
        command.add(nameOf(node));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(root(node).toFile());
        List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS").forEach(builder.environment()::remove);
        builder.environment().putAll(launch.environment());
        return builder;
    }

    /** Returns the first frame for a child. */
    Frame machine(int node, Launch launch) throws IOException {
        Path jdk = Path.of(System.getProperty("java.home"));
        // some distributions link the JDK's configuration to /etc
        Path security = Objects.requireNonNull(
                jdk.resolve("conf/security/java.security").toRealPath().getParent());
        return Frame.of(
                Frame.Kind.MACHINE,
                node,
                setup.cluster().size(),
                subnet.number(),
                shared,
                jdk,
                security,
                SYSTEM_FILES,
                classPath(launch));
    }

    /** Opens the log of a node, which is saved only with its directory. */
    Writer log(int node) throws IOException {
        return setup.directory() == null
                ? Writer.nullWriter()
                : Files.newBufferedWriter(
                        nodes.resolve(nameOf(node) + ".log"), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private Path root(int node) {
        return nodes.resolve(nameOf(node));
    }

    private String nameOf(int node) {
        return setup.cluster().kindOf(node).map(kind -> kind.nameOf(node)).orElse("node-" + node);
    }

    private void writeAgent() throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", ChildMain.class.getName());
        manifest.getMainAttributes().putValue("Can-Redefine-Classes", "true");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(shared.resolve("agent.jar")), manifest)) {
            for (Class<?> type : JdkHooks.class.getNestMembers()) {
                jar.putNextEntry(new JarEntry(fileOf(type.getName())));
                try (InputStream in = Objects.requireNonNull(type.getResourceAsStream("/" + fileOf(type.getName())))) {
                    in.transferTo(jar);
                }
            }
        }
    }

    private synchronized List<Path> classPath(Launch launch) throws IOException {
        List<?> key = List.of(launch.jars(), launch.className());
        List<Path> known = classPaths.get(key);
        if (known != null) {
            return known;
        }
        List<Path> entries = ClassPaths.of(launch.jars(), fileOf(launch.className()));
        try (URLClassLoader loader = ClassPaths.loader(entries);
                InputStream original = loader.getResourceAsStream(LOGGER_FACTORY)) {
            if (original != null) {
                Path patched = shared.resolve("slf4j-" + classPaths.size());
                Files.createDirectories(patched.resolve("org/slf4j"));
                Files.write(patched.resolve(LOGGER_FACTORY), Patches.loggerFactory(original));
                entries = Stream.concat(Stream.of(patched), entries.stream()).toList();
            }
        }
        classPaths.put(key, entries);
        return entries;
    }

    private static String fileOf(String className) {
        return className.replace('.', '/') + ".class";
    }
}
