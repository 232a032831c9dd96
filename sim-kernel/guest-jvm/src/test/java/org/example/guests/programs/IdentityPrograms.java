package org.example.guests.programs;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Serializable;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.Writer;
import java.lang.ref.WeakReference;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.Socket;
import java.security.SecureRandom;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.Stack;
import java.util.TreeMap;
import java.util.Vector;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Substitutes do not show, and the JDK's synchronized methods respect a guest's monitors. */
@SuppressWarnings({"JdkObsolete", "serial", "unused", "BanSerializableRead"})
public final class IdentityPrograms {
    private IdentityPrograms() {}

    static class Table extends HashMap<String, Integer> {
        int extra = 7;
    }

    static class Recent extends LinkedHashMap<String, Integer> {
        int limit = 3;
    }

    static class Dice extends Random {
        Dice() {
            super(1);
        }
    }

    static class Entity implements Serializable {
        static final List<String> KINDS = new ArrayList<>();

        final ConcurrentHashMap<String, Integer> counts = new ConcurrentHashMap<>();
        final ReentrantLock lock = new ReentrantLock();

        synchronized Supplier<Long> $clock(Thread thread) {
            return System::nanoTime;
        }
    }

    interface Maker extends Supplier<Object>, Serializable {}

    interface Mapper<T> extends Function<T, Object>, Serializable {}

    public static Object classesOfNewObjects() throws Exception {
        return List.of(
                new HashMap<>().getClass() == HashMap.class,
                new HashSet<>().getClass() == HashSet.class,
                new Hashtable<>().getClass() == Hashtable.class,
                new IdentityHashMap<>().getClass() == IdentityHashMap.class,
                new WeakHashMap<>().getClass() == WeakHashMap.class,
                new Random().getClass() == Random.class,
                new SecureRandom().getClass() == SecureRandom.class,
                new Socket().getClass() == Socket.class,
                new SimpleDateFormat().getClass() == SimpleDateFormat.class,
                new WeakReference<>("").getClass() == WeakReference.class,
                new BufferedReader(new StringReader("")).getClass() == BufferedReader.class,
                Stream.of(new HashMap<>()).map(Object::getClass).toList(),
                Table.class.getSuperclass() == HashMap.class,
                Table.class.getGenericSuperclass().getTypeName(),
                Dice.class.getGenericSuperclass() == Random.class);
    }

    public static Object namesOfClasses() throws Exception {
        List<Object> names = new ArrayList<>();
        for (Class<?> type : List.of(
                ConcurrentHashMap.class,
                Thread.class,
                Thread[][].class,
                Thread.UncaughtExceptionHandler.class,
                EnumMap.class,
                Future[].class,
                new HashMap<>().keySet().getClass(),
                Collections.synchronizedList(new ArrayList<>()).getClass())) {
            names.add(List.of(
                    type.getName(),
                    type.getSimpleName(),
                    type.getCanonicalName(),
                    type.getTypeName(),
                    type.getPackageName(),
                    String.valueOf(type.getPackage()),
                    type.toString(),
                    Class.forName(type.getName()) == type,
                    type.isArray() || Entity.class.getClassLoader().loadClass(type.getName()) == type));
        }
        return names;
    }

    public static Object textsOfCopies() {
        return Stream.of(
                        new ReentrantLock(),
                        new CountDownLatch(1),
                        new CompletableFuture<>(),
                        new ReentrantLock().newCondition())
                .map(object -> String.valueOf(object).replaceAll("@\\p{XDigit}+", "@"))
                .toList();
    }

    public static Object stacks() throws Exception {
        FutureTask<Object> task = new FutureTask<>(() -> {
            StringWriter printed = new StringWriter();
            new Exception(new Error()).printStackTrace(new PrintWriter(printed));
            return List.of(
                    Arrays.stream(new Throwable().getStackTrace())
                            .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                            .toList(),
                    StackWalker.getInstance()
                            .walk(frames -> frames.limit(2)
                                    .map(StackWalker.StackFrame::getClassName)
                                    .toList()),
                    printed.toString().replaceAll("\\(.*\\)", ""));
        });
        new Thread(task).start();
        return task.get();
    }

    public static Object members() throws Exception {
        return List.of(
                Arrays.stream(Entity.class.getDeclaredFields())
                        .map(Field::getName)
                        .sorted()
                        .toList(),
                Arrays.stream(Entity.class.getDeclaredMethods())
                        .map(Method::getName)
                        .sorted()
                        .toList(),
                Arrays.stream(Entity.class.getMethods())
                        .map(Method::toString)
                        .sorted()
                        .toList(),
                Entity.class.getMethod("hashCode").getDeclaringClass(),
                outcome(() -> Entity.class.getDeclaredMethod("hashCode")),
                outcome(() -> Entity.class.getDeclaredField("serialVersionUID")));
    }

    public static Object serialVersions() {
        return Stream.of(Entity.class, Table.class, Recent.class, Dice.class)
                .map(type -> ObjectStreamClass.lookup(type).getSerialVersionUID())
                .toList();
    }

    /** Equal bytes and {@link #roundTrips} show together that each side reads the bytes of the other. */
    public static Object serializedBytes() throws Exception {
        List<String> all = new ArrayList<>();
        for (Object value : samples()) {
            all.add(HexFormat.of().formatHex(bytesOf(value)));
        }
        return String.join("\n", all);
    }

    public static Object roundTrips() throws Exception {
        List<Object> read = new ArrayList<>();
        List<Object> reversed = samples();
        Collections.reverse(reversed);
        for (List<Object> values : List.of(samples(), reversed)) {
            byte[] bytes = bytesOf(values);
            ObjectInputStream overriding = new ObjectInputStream(new ByteArrayInputStream(bytes)) {
                @Override
                protected Class<?> resolveClass(ObjectStreamClass descriptor) throws ClassNotFoundException {
                    return Class.forName(descriptor.getName());
                }
            };
            for (Object list : List.of(read(bytes), overriding.readObject())) {
                ((List<?>) list).forEach(value -> read.add(value.getClass().getName() + describe(value)));
            }
        }
        return read;
    }

    public static Object filtersSeeTheJdksClasses() throws Exception {
        List<Object> results = new ArrayList<>();
        for (String pattern : List.of("java.base/*;!*", "!java.util.HashMap", "!java.util.concurrent.*")) {
            byte[] bytes = bytesOf(new HashMap<>(Map.of("a", new ConcurrentHashMap<>(Map.of("b", 1)))));
            ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes));
            in.setObjectInputFilter(ObjectInputFilter.Config.createFilter(pattern));
            results.add(outcome(in::readObject));
        }
        return results;
    }

    @SuppressWarnings("ReferenceEquality")
    public static Object cyclicTable() throws Exception {
        Map<String, Object> table = new HashMap<>();
        table.put("self", new Object[] {table});
        Map<?, ?> copy = (Map<?, ?>) read(bytesOf(table));
        return ((Object[]) copy.get("self"))[0] == copy;
    }

    @SuppressWarnings("unchecked")
    public static Object serializableLambdas() throws Exception {
        Maker constructor = HashMap::new;
        Maker copied = ConcurrentHashMap::new;
        Mapper<Object> replaced = Object::getClass;
        Mapper<Thread> renamed = thread -> thread.isAlive();
        return List.of(
                HexFormat.of().formatHex(bytesOf(List.of(constructor, copied, replaced, renamed))),
                ((Maker) read(bytesOf(constructor))).get(),
                ((Maker) read(bytesOf(copied))).get(),
                ((Mapper<Object>) read(bytesOf(replaced))).apply(new HashSet<>()),
                ((Mapper<Thread>) read(bytesOf(renamed))).apply(Thread.currentThread()));
    }

    public static Object instancesWithoutConstructors() throws Exception {
        Class<?> type = Class.forName("sun.misc.Unsafe");
        Field instance = type.getDeclaredField("theUnsafe");
        instance.setAccessible(true);
        Object blank = type.getMethod("allocateInstance", Class.class).invoke(instance.get(null), Table.class);
        Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
        Constructor<?> constructor =
                (Constructor<?>) factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                        .invoke(
                                factory.getMethod("getReflectionFactory").invoke(null),
                                HashMap.class,
                                Object.class.getConstructor());
        return List.of(((Table) blank).extra, constructor.newInstance().getClass(), constructor.newInstance());
    }

    public static Object hashtable() {
        Hashtable<String, Integer> table = new Hashtable<>(Map.of("a", 1));
        table.put("b", 2);
        table.merge("a", 5, Integer::sum);
        table.keySet().remove("c");
        return List.of(table, table.clone(), table.values(), table.entrySet(), Collections.list(table.keys()));
    }

    @SuppressWarnings("DefaultCharset") // the default is under test
    public static Object monitorsBlockTheJdksMethods() throws Exception {
        Vector<Integer> vector = new Vector<>(List.of(1));
        List<Integer> list = vector;
        Iterator<Integer> iterator = new Vector<>(vector).iterator();
        Stack<Integer> stack = new Stack<>();
        Map<String, String> table = new Hashtable<>();
        Properties properties = new Properties();
        StringBuffer buffer = new StringBuffer();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream printer = new PrintStream(new ByteArrayOutputStream());
        Writer writer = new PrintWriter(new ByteArrayOutputStream());
        List<Integer> wrapper = Collections.synchronizedList(new ArrayList<>());
        List<Integer> plain = new ArrayList<>();
        List<Integer> overriding = new Vector<>() {
            @Override
            public int size() {
                return 0;
            }

            @Override
            public boolean isEmpty() {
                return super.isEmpty();
            }
        };
        return List.of(
                blocks(vector, () -> vector.add(2)),
                blocks(vector, () -> list.contains(2)),
                blocks(vector, list::size),
                blocks(vector, () -> new ArrayList<>(list)),
                blocks(vector, list.iterator()::next),
                blocks(vector, list.subList(0, 1)::size),
                blocks(vector, iterator::next),
                blocks(stack, () -> stack.push(1)),
                blocks(table, () -> table.put("a", "b")),
                blocks(table, table.keySet()::size),
                blocks(properties, () -> properties.setProperty("a", "b")),
                blocks(properties, () -> properties.getProperty("a")),
                blocks(buffer, () -> buffer.append(1L).insert(0, new char[1], 0, 1)),
                blocks(bytes, bytes::size),
                blocks(printer, () -> printer.append("a")),
                blocks(writer, () -> "" + writer.append("a").hashCode()),
                blocks(wrapper, () -> wrapper.add(1)),
                blocks(plain, () -> plain.add(1)),
                blocks(overriding, () -> overriding.size()),
                blocks(overriding, () -> overriding.isEmpty()),
                blocks(overriding, () -> overriding.add(1)));
    }

    public static Object waitingInACallbackHoldsTheMonitor() throws Exception {
        List<Integer> vector = new Vector<>(List.of(1, 2));
        FutureTask<Object> adding = new FutureTask<>(() -> vector.add(3));
        Thread adder = new Thread(adding);
        List<Object> seen = new ArrayList<>();
        vector.forEach(element -> {
            if (element == 1) {
                adder.start();
            }
            seen.add(outcome(() -> awaitStop(adder)));
        });
        return List.of(seen, adding.get(), vector);
    }

    private static boolean blocks(Object monitor, Callable<?> call) throws Exception {
        FutureTask<?> task = new FutureTask<>(call);
        Thread thread = new Thread(task);
        Thread.State state;
        synchronized (monitor) {
            thread.start();
            state = awaitStop(thread);
        }
        task.get();
        return state == Thread.State.BLOCKED;
    }

    private static Thread.State awaitStop(Thread thread) throws InterruptedException {
        do {
            thread.join(2);
        } while (thread.getState() == Thread.State.RUNNABLE);
        return thread.getState();
    }

    private static List<Object> samples() {
        Map<String, Integer> entries = new TreeMap<>(Map.of("a", 1, "b", 2));
        Table table = new Table();
        table.putAll(entries);
        Recent recent = new Recent();
        recent.putAll(entries);
        Entity entity = new Entity();
        entity.counts.putAll(entries);
        Properties properties = new Properties();
        properties.setProperty("a", "b");
        return new ArrayList<>(List.of(
                new HashMap<>(entries),
                new LinkedHashMap<>(entries),
                new HashSet<>(entries.keySet()),
                new LinkedHashSet<>(entries.keySet()),
                new Hashtable<>(entries),
                new IdentityHashMap<>(Map.of("a", 1)),
                new ConcurrentHashMap<>(entries),
                new ConcurrentSkipListMap<>(entries),
                new CopyOnWriteArrayList<>(entries.keySet()),
                new LinkedBlockingQueue<>(entries.keySet()),
                new EnumMap<>(Map.of(TimeUnit.DAYS, 1)),
                EnumSet.of(TimeUnit.DAYS),
                Collections.synchronizedList(new ArrayList<>(entries.keySet())),
                new Random(1),
                new Dice(),
                properties,
                table,
                recent,
                entity));
    }

    private static String describe(Object value) {
        if (value instanceof Random random) {
            return "" + random.nextInt();
        }
        if (value instanceof Entity entity) {
            return entity.counts + " " + entity.lock.isLocked();
        }
        return value
                + (value instanceof Table table
                        ? " " + table.extra
                        : value instanceof Recent recent ? " " + recent.limit : "");
    }

    private static byte[] bytesOf(Object value) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(value);
        }
        return bytes.toByteArray();
    }

    private static Object read(byte[] bytes) throws Exception {
        return new ObjectInputStream(new ByteArrayInputStream(bytes)).readObject();
    }

    private static Object outcome(Callable<?> call) {
        try {
            return call.call();
        } catch (Exception e) {
            return e;
        }
    }

    static final class Mirror {
        boolean first;
    }

    public static Object offsetOfTheFirstFlag() throws Exception {
        Class<?> type = Class.forName("sun.misc.Unsafe");
        Field instance = type.getDeclaredField("theUnsafe");
        instance.setAccessible(true);
        return type.getMethod("objectFieldOffset", Field.class)
                .invoke(instance.get(null), Mirror.class.getDeclaredField("first"));
    }
}
