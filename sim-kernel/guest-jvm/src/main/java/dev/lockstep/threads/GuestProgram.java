package dev.lockstep.threads;

import com.google.common.primitives.Primitives;
import dev.lockstep.library.Libraries;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Node;
import dev.lockstep.threads.loader.GuestLoader;
import dev.lockstep.threads.net.TcpSettings;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.ProcessLaunch;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** An immutable description of a program that uses threads: its entry point, arguments and settings. */
public final class GuestProgram {
    private static final Duration DEFAULT_SPIN_LIMIT = Duration.ofSeconds(1);

    private final Class<? extends ThreadedGuest> main;
    private final List<Object> arguments;
    private final GuestClassPath classPath;
    private final Launch launch;
    private final int preemptOneIn;
    private final Duration spinLimit;
    private final TcpSettings tcp;
    private final boolean hasDurableNewFiles;

    /** What a start script would set. */
    private record Launch(JvmOptions options, Map<String, String> properties, Map<String, String> environment) {}

    private GuestProgram(
            Class<? extends ThreadedGuest> main,
            List<Object> arguments,
            GuestClassPath classPath,
            Launch launch,
            int preemptOneIn,
            Duration spinLimit,
            TcpSettings tcp,
            boolean hasDurableNewFiles) {
        this.main = main;
        this.arguments = arguments;
        this.classPath = classPath;
        this.launch = launch;
        this.preemptOneIn = preemptOneIn;
        this.spinLimit = spinLimit;
        this.tcp = tcp;
        this.hasDurableNewFiles = hasDurableNewFiles;
    }

    /**
     * Returns a program with the given entry point and no preemption.
     *
     * @param main the entry point, which is instantiated at each boot
     * @param arguments the arguments to the constructor of {@code main}, such as the options and the cluster;
     *     {@link GuestServices} lists the allowed types
     * @throws IllegalArgumentException if {@code main} does not have exactly one matching constructor, or is in a
     *     Lockstep package
     */
    public static GuestProgram of(Class<? extends ThreadedGuest> main, Object... arguments) {
        Libraries.THREADS.require();
        if (GuestLoader.isLockstep(main)) {
            throw new IllegalArgumentException(
                    "main=" + main.getName() + " must be outside dev.lockstep, whose classes are not rewritten");
        }
        var _ = constructorFor(main, arguments);
        return new GuestProgram(
                main,
                List.of(arguments),
                GuestClassPath.of(main, List.of(arguments)),
                new Launch(JvmOptions.NONE, Map.of(), Map.of()),
                0,
                DEFAULT_SPIN_LIMIT,
                TcpSettings.DEFAULT,
                false);
    }

    /**
     * Returns a copy in which a thread may be preempted where threads can race: at locks, monitors, atomics, volatile
     * fields, concurrent collections, futures and the start of a thread.
     *
     * @param oneIn the inverse of the highest preemption probability at each such place; 0, the default, disables preemption
     * @throws IllegalArgumentException if {@code oneIn} is negative
     */
    public GuestProgram withPreemption(int oneIn) {
        if (oneIn < 0) {
            throw new IllegalArgumentException("preemption=" + oneIn + " must be at least 0");
        }
        return new GuestProgram(main, arguments, classPath, launch, oneIn, spinLimit, tcp, hasDurableNewFiles);
    }

    /** Returns a copy with the given system property set on the node. Guests do not see the JVM's system properties. */
    public GuestProgram withProperty(String name, String value) {
        return with(new Launch(launch.options, extended(launch.properties, name, value), launch.environment));
    }

    /**
     * Returns a copy with the given environment variable set on the node. Guests do not see the JVM's environment.
     *
     * @throws IllegalArgumentException if the name is not valid, or is that of a variable for JVM options
     */
    public GuestProgram withEnvironmentVariable(String name, String value) {
        JvmOptions.requireVariable(name, value);
        return with(new Launch(launch.options, launch.properties, extended(launch.environment, name, value)));
    }

    /**
     * Returns a copy whose JVM has these options instead of the earlier ones. They affect no other program.
     *
     * <p>{@code --add-opens}, {@code --add-exports}, {@code -ea}, {@code -da} and {@code -D} are honoured; assertions are
     * enabled by default, and {@link #withProperty} takes precedence. {@code -Xmx}, {@code -Xms} and {@code
     * -XX:ActiveProcessorCount} set what {@link Runtime} reports. Options that tune the JVM or make it log have no effect.
     *
     * @throws IllegalArgumentException for any other option
     */
    public GuestProgram withJvmOptions(List<String> options) {
        return with(new Launch(JvmOptions.parse(options), launch.properties, launch.environment));
    }

    private GuestProgram with(Launch changed) {
        GuestClassPath path = classPath.with(changed.options.loadSettings());
        return new GuestProgram(main, arguments, path, changed, preemptOneIn, spinLimit, tcp, hasDurableNewFiles);
    }

    private static Map<String, String> extended(Map<String, String> map, String name, String value) {
        SortedMap<String, String> copy = new TreeMap<>(map);
        copy.put(name, Objects.requireNonNull(value));
        return copy;
    }

    /**
     * Returns a copy with the given limit on the virtual time that a thread may spend computing or polling without
     * blocking. Exceeding the limit fails the node. The default is one second; 500,000 loop iterations, 10,000 lock
     * acquisitions or 1,000 polls count as a millisecond. A loop that keeps reading the clock may run 15 times as long.
     *
     * @throws IllegalArgumentException if the limit is not positive
     */
    public GuestProgram withSpinLimit(Duration limit) {
        if (limit.isNegative() || limit.isZero()) {
            throw new IllegalArgumentException("spinLimit=" + limit + " must be positive");
        }
        return new GuestProgram(main, arguments, classPath, launch, preemptOneIn, limit, tcp, hasDurableNewFiles);
    }

    /**
     * Returns a copy whose sockets can reach the nodes 0 to {@code count - 1}, by the names {@code node-0},
     * {@code node-1} and so on. Count clients too if they use sockets. By default, a node has only its loopback
     * address.
     *
     * @param count the number of hosts, which must not exceed the number of nodes in the run
     * @throws IllegalArgumentException if {@code count} is negative or above 65,534
     */
    public GuestProgram withHosts(int count) {
        return withHosts(count, List.of());
    }

    /** Like {@link #withHosts(int)}, and gives the first hosts these names. */
    @Internal
    public GuestProgram withHosts(int count, List<String> names) {
        return with(new TcpSettings(count, tcp.bufferBytes(), tcp.shortOneIn(), names));
    }

    /**
     * Returns a copy in which the send buffer and the receive buffer of each socket hold this many bytes. The default
     * is 256 KiB. Small buffers make writers wait, and split messages.
     *
     * @throws IllegalArgumentException if {@code bytes} is not between 1 and 256 MiB
     */
    public GuestProgram withSocketBuffer(int bytes) {
        return with(new TcpSettings(tcp.hosts(), bytes, tcp.shortOneIn(), tcp.names()));
    }

    /**
     * Returns a copy in which a read or a non-blocking write on a socket may transfer fewer bytes than it could. This
     * exposes code that assumes whole messages.
     *
     * @param oneIn the inverse of the probability for each call; 0, the default, disables short transfers
     * @throws IllegalArgumentException if {@code oneIn} is negative
     */
    public GuestProgram withShortTransfers(int oneIn) {
        return with(new TcpSettings(tcp.hosts(), tcp.bufferBytes(), oneIn, tcp.names()));
    }

    /**
     * Returns a copy in which the sync of a new file also guarantees its directory entry, as on ext4, XFS and btrfs. By
     * default, a torn power failure can lose the entry until the directory is synced, as {@code fsync(2)} allows.
     */
    public GuestProgram withDurableNewFiles(boolean isGuaranteed) {
        return new GuestProgram(main, arguments, classPath, launch, preemptOneIn, spinLimit, tcp, isGuaranteed);
    }

    private GuestProgram with(TcpSettings changed) {
        return new GuestProgram(
                main, arguments, classPath, launch, preemptOneIn, spinLimit, changed, hasDurableNewFiles);
    }

    /**
     * Returns a copy that loads classes and resources from the given jars first, and then from your own code. Code that
     * was compiled against one release of a library can thus run against another. Lockstep's libraries, such as Guava
     * and Netty, are hidden, so the jars must include every dependency.
     *
     * <p>Your own code is what {@code --with} adds. On a class path shared with Lockstep, as in a unit test, it is the
     * class directories, and the jars that contain the entry point and its arguments.
     *
     * @param jars jars and class directories, in order of precedence. With none, the default, the guest sees the whole
     *     class path of its entry point.
     * @throws IllegalArgumentException if one does not exist
     */
    public GuestProgram withClassPath(List<Path> jars) {
        return new GuestProgram(
                main, arguments, classPath.withJars(jars), launch, preemptOneIn, spinLimit, tcp, hasDurableNewFiles);
    }

    /** Returns whether the guest's class path contains a class, without loading it. */
    @Internal
    public boolean hasClass(String binaryName) {
        return RuntimePool.of(classPath).hasClass(binaryName);
    }

    /** Returns a new node that runs this program for a single boot. */
    public Node node() {
        return new ThreadedNode(this);
    }

    ClassLoader hostLoader() {
        return classPath.hostLoader();
    }

    GuestClassPath classPath() {
        return classPath;
    }

    Map<String, String> properties() {
        SortedMap<String, String> all = new TreeMap<>(launch.options.properties());
        all.putAll(launch.properties);
        return all;
    }

    ProcessLaunch launch() {
        return launch.options.launch(launch.environment);
    }

    boolean hasDurableNewFiles() {
        return hasDurableNewFiles;
    }

    TcpSettings tcp() {
        return tcp;
    }

    Incarnation.Settings settings(int node, long seed) {
        return new Incarnation.Settings(node, seed, preemptOneIn, TimeUnit.NANOSECONDS.convert(spinLimit));
    }

    /** Instantiates the entry point. Must be called on a guest thread. */
    ThreadedGuest instantiate(Boundary toGuest) throws Exception {
        Object[] copies = arguments.stream().map(toGuest::copy).toArray();
        Constructor<?> constructor = constructorFor((Class<?>) toGuest.copy(main, Object.class), copies);
        constructor.setAccessible(true);
        try {
            return (ThreadedGuest) constructor.newInstance(copies);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof Exception exception ? exception : e;
        }
    }

    private static Constructor<?> constructorFor(Class<?> type, Object[] arguments) {
        List<Constructor<?>> fitting = Arrays.stream(type.getDeclaredConstructors())
                .filter(constructor -> accepts(constructor.getParameterTypes(), arguments))
                .toList();
        if (fitting.size() != 1) {
            throw new IllegalArgumentException(
                    "main=" + type.getName() + " must have exactly one constructor that takes ("
                            + Arrays.stream(arguments)
                                    .map(argument -> argument.getClass().getSimpleName())
                                    .collect(Collectors.joining(", "))
                            + ")");
        }
        return fitting.get(0);
    }

    private static boolean accepts(Class<?>[] parameters, Object[] arguments) {
        return parameters.length == arguments.length
                && IntStream.range(0, parameters.length)
                        .allMatch(i -> Primitives.wrap(parameters[i]).isInstance(arguments[i]));
    }
}
