package org.example.guests.programs;

import static java.lang.invoke.MethodType.methodType;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.lang.invoke.MethodHandles;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Files, collections, reflection, serialization, references, logging and addresses, with the methods that servers use most. */
@SuppressWarnings("deprecation")
public final class LibraryPrograms {
    private LibraryPrograms() {}

    private enum Colour {
        RED,
        GREEN
    }

    /** Has one method of its own. */
    public static final class Counter {
        static int count = 1;

        public int next() {
            return ++count;
        }
    }

    public static Object methodsOfFile() {
        File directory = new File("methods/a");
        File file = new File(directory, "file");
        File renamed = new File(directory, "renamed");
        return new Outcomes()
                .of(file::createNewFile)
                .of(directory::mkdir)
                .of(directory::mkdirs)
                .of(directory::mkdirs)
                .of(file::createNewFile)
                .of(file::createNewFile)
                .of(() -> List.of(file.isFile(), file.isDirectory(), file.canRead(), file.canWrite(), file.length()))
                .of(file::listFiles)
                .of(directory::delete)
                .of(() -> file.setLastModified(5000) + " " + file.lastModified())
                .of(() -> file.renameTo(renamed) + " " + file.exists() + " " + file.lastModified())
                .of(() -> Arrays.asList(directory.listFiles()))
                .of(() -> new File(directory, "../a/renamed").getCanonicalFile().equals(renamed.getCanonicalFile()))
                .of(() -> directory.toURI().getPath().endsWith("/methods/a/"))
                .of(() -> directory.getUsableSpace() > 0 && file.getUsableSpace() == 0)
                .of(() -> File.createTempFile("ab", null, directory))
                .of(() -> File.createTempFile("abc", null, directory).getName().matches("abc\\d+\\.tmp"));
    }

    @SuppressWarnings("StreamResourceLeak") // the process ends
    public static Object methodsOfFiles() {
        Path directory = Path.of("files");
        Path file = directory.resolve("file");
        Path copy = directory.resolve("copy");
        return new Outcomes()
                .of(() -> Files.writeString(file, ""))
                .of(() -> Files.createDirectory(directory))
                .of(() -> Files.createDirectory(directory))
                .of(() -> Files.write(file, List.of("a", "b")))
                .of(() -> Files.newOutputStream(file, CREATE_NEW))
                .of(() -> Files.copy(file, copy))
                .of(() -> Files.move(file, copy))
                .of(() -> Files.move(file, copy, StandardCopyOption.ATOMIC_MOVE))
                .of(() -> Files.readAllLines(copy))
                .of(() -> Files.size(file))
                .of(() -> Files.deleteIfExists(file))
                .after(() -> Files.delete(directory))
                .of(() -> Files.newDirectoryStream(copy))
                .of(() -> Files.getLastModifiedTime(Files.setLastModifiedTime(copy, FileTime.fromMillis(7000))))
                .of(() -> Files.readAttributes(copy, BasicFileAttributes.class).size())
                .of(() -> Files.isSameFile(copy, directory.resolve("./copy")))
                .of(() -> directory.toAbsolutePath().relativize(copy.toAbsolutePath()))
                .of(() -> {
                    try (Stream<Path> paths = Files.walk(directory)) {
                        return paths.sorted().toList();
                    }
                });
    }

    public static Object fileChannels() throws Exception {
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        FileChannel channel = FileChannel.open(Path.of("channel"), CREATE, READ, WRITE);
        return new Outcomes()
                .of(() -> channel.write(ByteBuffer.wrap(new byte[] {1, 2, 3}), 2))
                .of(() -> channel.position() + " " + channel.size())
                .of(() -> channel.read(ByteBuffer.allocate(9), 5))
                .of(() -> channel.transferTo(1, 99, Channels.newChannel(copy)) + Arrays.toString(copy.toByteArray()))
                .of(() -> channel.position(9).truncate(4).position())
                .of(() -> channel.map(FileChannel.MapMode.READ_WRITE, 0, 8).get(3) + " " + channel.size())
                .of(() -> channel.tryLock().isValid())
                .of(channel::tryLock)
                .after(() -> channel.force(true))
                .after(Thread.currentThread()::interrupt)
                .of(() -> channel.read(ByteBuffer.allocate(1)))
                .of(Thread::interrupted)
                .of(channel::size);
    }

    public static Object fileStreams() throws Exception {
        try (FileOutputStream out = new FileOutputStream("stream", true)) {
            out.write(new byte[] {1, 2, 3});
            out.getFD().sync();
        }
        RandomAccessFile file = new RandomAccessFile("stream", "r");
        FileInputStream in = new FileInputStream("stream");
        return new Outcomes()
                .of(() -> new FileInputStream("absent"))
                .of(() -> new FileOutputStream("."))
                .of(() -> new RandomAccessFile("stream", "x"))
                .of(file::readShort)
                .of(file::readShort)
                .after(() -> file.write(1))
                .after(() -> file.seek(-1))
                .of(() -> file.getChannel().write(ByteBuffer.allocate(1)))
                .after(file::close)
                .of(() -> in.skip(2) + " " + in.available() + " "
                        + in.getChannel().position())
                .after(in::close)
                .of(in::read);
    }

    public static Object hashTables() {
        Map<String, Integer> map = new HashMap<>(Map.of("b", 1, "a", 2, "zz", 3));
        Map<Object, Object> byIdentity = new IdentityHashMap<>(Map.of(Colour.RED, 1));
        return new Outcomes()
                .of(() -> map + " " + map.hashCode() + " " + new HashSet<>(map.keySet()))
                .of(() -> new ConcurrentHashMap<>(map) + " " + new WeakHashMap<>(map).equals(map))
                .of(() -> ((HashMap<String, Integer>) map).clone().equals(map))
                .after(() -> map.forEach((key, value) -> map.remove(key)))
                .of(() -> byIdentity.get(Colour.RED))
                .of(() -> new EnumMap<>(Map.of(Colour.GREEN, 1, Colour.RED, 2)) + " " + EnumSet.allOf(Colour.class))
                .of(() -> Collections.newSetFromMap(new ConcurrentHashMap<>()).add(null))
                .of(() -> Collections.synchronizedList(new ArrayList<>(List.of(1, 2)))
                        .subList(0, 1));
    }

    @SuppressWarnings("DistinctVarargsChecker")
    public static Object immutableCollections() {
        return new Outcomes()
                .of(() -> Set.of(1, 1))
                .of(() -> Map.of(1, 1, 1, 2))
                .of(() -> Set.of(1, null))
                .of(() -> Set.of(1, 2).add(3))
                .of(() -> Set.of(1, 2, 3).equals(new TreeSet<>(List.of(3, 2, 1))))
                .of(() -> Stream.of(1, 1).collect(Collectors.toMap(key -> key, key -> key)))
                .of(() -> Stream.of(1).collect(Collectors.toMap(key -> key, key -> null)))
                .of(() -> Stream.of(1, 2, 3).collect(Collectors.groupingBy(key -> key % 2, Collectors.toSet())));
    }

    public static Object reflection() {
        return new Outcomes()
                .of(() -> Arrays.stream(Counter.class.getDeclaredFields())
                        .map(field -> field.getName())
                        .toList())
                .of(() -> Counter.class
                        .getMethod("next")
                        .invoke(Counter.class.getConstructor().newInstance()))
                .of(() -> Counter.class.getDeclaredField("count").getInt(null))
                .of(() -> Counter.class.getMethod("next").invoke(null))
                .of(() -> Object.class.getMethod("toString").invoke(null))
                .of(() -> Class.forName("absent"))
                .of(() -> Class.forName("[I").getComponentType())
                .of(() -> Arrays.toString(Colour.class.getEnumConstants()))
                .of(() -> Enum.valueOf(Colour.class, "BLUE"))
                .of(() -> Counter.class.getCanonicalName() + " "
                        + Counter.class.getPackage().getName())
                .of(() -> Counter.class.getResource("absent"))
                .of(() -> Counter.class.getResource("LibraryPrograms.class").getProtocol());
    }

    public static Object ownMethodsPrecedeInheritedOnes() {
        return Arrays.stream(ArrayList.class.getMethods())
                .map(Method::getDeclaringClass)
                .filter(type -> !type.isInterface())
                .distinct()
                .toList();
    }

    public static Object proxies() {
        List<String> target = List.of("a");
        Object proxy = Proxy.newProxyInstance(
                Counter.class.getClassLoader(),
                new Class<?>[] {List.class},
                (self, method, arguments) -> method.invoke(target, arguments));
        return List.of(
                proxy.toString(), proxy.hashCode(), ((List<?>) proxy).size(), Proxy.isProxyClass(proxy.getClass()));
    }

    public static Object methodHandles() throws Throwable {
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        return List.of(
                lookup.findStatic(String.class, "valueOf", methodType(String.class, Object.class))
                        .invoke(1),
                lookup.findStatic(Arrays.class, "asList", methodType(List.class, Object[].class))
                        .invoke(1, 2),
                lookup.findStatic(Set.class, "of", methodType(Set.class, Object.class, Object.class))
                        .type(),
                lookup.findConstructor(HashMap.class, methodType(void.class, Map.class))
                        .invoke(Map.of(1, 2)),
                lookup.unreflect(Thread.class.getMethod("isAlive")).invoke(Thread.currentThread()),
                lookup.findStatic(String.class, "format", methodType(String.class, String.class, Object[].class))
                        .invoke("%s%s", 1, 2));
    }

    public static Object serialization() {
        Outcomes outcomes = new Outcomes();
        for (Object value : List.of(
                new HashMap<>(Map.of("a", Colour.RED)),
                new HashSet<>(List.of(1, 2)),
                new ConcurrentHashMap<>(Map.of(1, 2)),
                new LinkedBlockingQueue<>(List.of(1)),
                EnumSet.of(Colour.GREEN),
                Map.of(1, 2),
                Collections.synchronizedList(new ArrayList<>(List.of(1))),
                TimeUnit.DAYS,
                new File("a/b"),
                new IllegalStateException("message"),
                new Object())) {
            outcomes.of(() -> copyOf(value));
        }
        return outcomes.of(() -> ((Random) copyOf(new Random(1))).nextInt());
    }

    @SuppressWarnings("ReferenceEquality")
    public static Object references() {
        Object referent = "referent";
        ReferenceQueue<Object> queue = new ReferenceQueue<>();
        WeakReference<Object> weak = new WeakReference<>(referent, queue);
        SoftReference<Object> soft = new SoftReference<>(referent);
        return new Outcomes()
                .of(() -> weak.get() + " " + weak.refersTo(referent))
                .of(() -> queue.remove(1))
                .of(weak::enqueue)
                .of(() -> queue.poll() == weak)
                .of(weak::get)
                .after(soft::clear)
                .of(soft::get);
    }

    public static Object stackTraces() {
        Supplier<Throwable> creator = () -> new IllegalStateException("outer", new Error("inner"));
        StringWriter text = new StringWriter();
        creator.get().printStackTrace(new PrintWriter(text));
        return List.of(
                text.toString().lines().limit(2).toList(),
                creator.get().getStackTrace()[1].getMethodName(),
                StackWalker.getInstance()
                        .walk(frames -> frames.findFirst().orElseThrow().getMethodName()));
    }

    public static Object aStackTraceGoesToTheStandardError() {
        PrintStream original = System.err;
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        System.setErr(new PrintStream(text, true, UTF_8));
        try {
            new IllegalStateException("message").printStackTrace();
        } finally {
            System.setErr(original);
        }
        return text.toString(UTF_8).lines().limit(2).toList();
    }

    @SuppressWarnings("ReferenceEquality")
    public static Object loggers() {
        Logger logger = Logger.getLogger("a.b");
        return new Outcomes()
                .of(() -> logger.getName() + " " + logger.getLevel() + " " + logger.getHandlers().length)
                .of(() -> logger.isLoggable(Level.INFO) + " " + logger.isLoggable(Level.FINE))
                .of(() -> logger == Logger.getLogger("a.b"))
                .of(() -> logger.getParent() == Logger.getLogger(""))
                .of(() -> Logger.getLogger("").getLevel())
                .after(() -> logger.setLevel(Level.WARNING))
                .of(() -> Logger.getLogger("a.b").getLevel());
    }

    public static Object addresses() {
        return new Outcomes()
                .of(() -> InetAddress.getByName("127.0.0.1").isLoopbackAddress())
                .of(() -> InetAddress.getByName("::1").getHostAddress())
                .of(() -> InetAddress.getByName(null))
                .of(() -> InetAddress.getByName("0.0.0.0").isAnyLocalAddress())
                .of(() -> InetAddress.getByAddress("name", new byte[] {10, 0, 0, 1})
                        .getHostName())
                .of(() -> InetAddress.getByAddress(new byte[3]))
                .of(() -> InetAddress.getLoopbackAddress().hashCode())
                .of(() -> new InetSocketAddress("127.0.0.1", 80))
                .of(() -> new InetSocketAddress("127.0.0.1", -1))
                .of(() -> InetSocketAddress.createUnresolved("name", 1));
    }

    public static Object urls() throws Exception {
        Path file = Files.writeString(Path.of("a url"), "text");
        URL url = file.toUri().toURL();
        return new Outcomes()
                .of(() -> new String(url.openStream().readAllBytes(), UTF_8))
                .of(() -> Path.of(url.toURI()).getFileName())
                .of(() -> new URL(url, "absent").openStream())
                .of(() -> new URL("absent:x"))
                .of(() -> new URL(new URL("http://127.0.0.1:1/a/b?q"), "../c").toExternalForm())
                .of(() -> URI.create("relative").toURL());
    }

    private static Object copyOf(Object value) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(value);
        }
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            return in.readObject();
        }
    }
}
