package org.example.guests.programs;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.net.http.HttpClient;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.AccessController;
import java.security.Policy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PropertyPermission;
import java.util.Random;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Gatherer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Uses the language and the library of Java 25 directly. */
public final class LanguagePrograms {
    private static final ScopedValue<String> USER = ScopedValue.newInstance();

    private LanguagePrograms() {}

    private sealed interface Shape {}

    private record Point(int x, long y) implements Shape {}

    private record Line(Point from, Shape to) implements Shape {}

    /** Its initializer reads a property, so each incarnation has its own constants. */
    private enum Corner implements Shape {
        NEAR,
        FAR;

        static final String UNIT = System.getProperty("unit", "m");
    }

    private static String describe(Shape shape) {
        return switch (shape) {
            case Point(int x, long y) when x == y -> "diagonal";
            case Point(int x, long _) -> "at " + x;
            case Line(Point(int x, long _), Line _) -> "path from " + x;
            case Line(Point _, Shape to) -> "line to " + describe(to);
            case Corner.NEAR -> "near " + Corner.UNIT;
            case Corner.FAR -> "far";
        };
    }

    public static Object recordPatterns() {
        Point point = new Point(1, 2);
        return Stream.of(
                        new Point(3, 3),
                        point,
                        new Line(point, new Line(point, point)),
                        new Line(point, Corner.FAR),
                        Corner.NEAR)
                .map(LanguagePrograms::describe)
                .toList();
    }

    public static Object switchOnSubstitutedClasses() {
        return Stream.of(
                        Thread.currentThread(),
                        Thread.ofVirtual(),
                        Thread.ofPlatform(),
                        USER,
                        new ConcurrentHashMap<>(),
                        new LinkedHashMap<>(),
                        new HashMap<>(),
                        Map.of(1, 2, 3, 4),
                        new Random(1),
                        new Thread[0],
                        "text")
                .map(value -> switch (value) {
                    case Thread _ -> "thread";
                    case Thread.Builder.OfVirtual _ -> "virtual";
                    case Thread.Builder _ -> "builder";
                    case ScopedValue<?> _ -> "scoped";
                    case ConcurrentHashMap<?, ?> _ -> "concurrent";
                    case SequencedMap<?, ?> _ -> "sequenced";
                    case HashMap<?, ?> _ -> "hash";
                    case Map<?, ?> _ -> "map";
                    case Random _ -> "random";
                    case Thread[] _ -> "threads";
                    default -> "other";
                })
                .toList();
    }

    public static Object switchOnConstantsOfTheJdk() {
        return Stream.<Object>of(
                        CompletableFuture.completedFuture(1).state(),
                        Thread.currentThread().getState(),
                        HttpClient.Version.HTTP_2,
                        TimeUnit.DAYS,
                        Future.State.FAILED)
                .map(value -> switch (value) {
                    case Future.State.SUCCESS -> "success";
                    case Thread.State.RUNNABLE -> "runnable";
                    case HttpClient.Version.HTTP_2 -> "h2";
                    case TimeUnit.DAYS -> "days";
                    default -> "other";
                })
                .toList();
    }

    public static Object switchOnEnumsWithGuards() {
        return Stream.of(Future.State.values())
                .map(state -> switch (state) {
                    case RUNNING -> "running";
                    case Future.State other when other.name().startsWith("S") -> "s";
                    case Future.State _ -> "other";
                })
                .toList();
    }

    public static Object virtualThreadsWithScopedValues() throws Exception {
        List<Callable<String>> tasks = new ArrayList<>();
        for (String user : List.of("a", "b", "c")) {
            tasks.add(() -> ScopedValue.where(USER, user).call(() -> {
                Thread.sleep(Duration.ofMillis(1));
                return USER.get()
                        + ScopedValue.where(USER, "!").call(USER::get)
                        + Thread.currentThread().isVirtual();
            }));
        }
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            return executor.invokeAll(tasks).stream().map(Future::resultNow).toList() + USER.orElse("unbound");
        }
    }

    public static Object threadBuilders() throws Exception {
        List<String> names = new CopyOnWriteArrayList<>();
        Runnable task = () -> names.add(Thread.currentThread().getName());
        for (Thread.Builder builder :
                List.of(Thread.ofVirtual(), Thread.ofPlatform().daemon())) {
            builder.name("worker-", 1).start(task).join();
        }
        for (Thread thread : Stream.of(task).map(Thread::startVirtualThread).toList()) {
            thread.join();
        }
        return names;
    }

    public static Object gatherers() {
        Gatherer<Integer, ?, Integer> withDouble =
                Gatherer.of((_, value, next) -> next.push(value) && next.push(2 * value));
        return IntStream.range(0, 5)
                .boxed()
                .parallel()
                .gather(withDouble.andThen(Gatherers.scan(() -> 0, Integer::sum)))
                .gather(Gatherers.windowSliding(3))
                .gather(Gatherers.fold(() -> "", (text, window) -> text + window))
                .toList();
    }

    public static Object sequencedCollections() {
        return List.of(
                new CopyOnWriteArrayList<>(List.of(1, 2, 3)).reversed(),
                new ConcurrentSkipListMap<>(Map.of(1, 2, 3, 4)).reversed().sequencedKeySet());
    }

    private static class Named {
        final String name;

        Named(String name) {
            this.name = name;
        }
    }

    private static final class Checked extends Named {
        private final Map<Object, String> early;

        Checked(Object key) {
            if (key.equals("")) {
                throw new IllegalArgumentException();
            }
            synchronized (key) {
                early = new HashMap<>(Map.of(key, "early"));
            }
            super("of " + key);
        }
    }

    public static Object statementsBeforeSuper() {
        Checked checked = new Checked(List.of(1));
        return checked.name + checked.early;
    }

    public static Object mappedSegmentOfAClosedArena() throws Exception {
        try (FileChannel file = FileChannel.open(Files.write(Path.of("segment"), new byte[] {1, 2, 3}))) {
            MemorySegment segment;
            byte first;
            try (Arena arena = Arena.ofConfined()) {
                segment = file.map(FileChannel.MapMode.READ_ONLY, 1, 2, arena);
                first = segment.get(ValueLayout.JAVA_BYTE, 0);
            }
            return List.of(first, segment.isReadOnly(), segment.scope().isAlive());
        }
    }

    public static Object seedsThatAnAlgorithmCannotTake() {
        return new Outcomes()
                .of(() -> RandomGeneratorFactory.of("SecureRandom").create(1))
                .of(() -> RandomGeneratorFactory.of("Random").create(new byte[1]))
                .of(() -> RandomGeneratorFactory.of("SplittableRandom").create(new byte[1]))
                .of(() -> RandomGeneratorFactory.of("Random").create(1).nextInt());
    }

    @SuppressWarnings("removal")
    public static Object noSecurityManagerCanBeInstalled() {
        return new Outcomes()
                .after(() -> System.setSecurityManager(new SecurityManager()))
                .after(() -> new SecurityManager().checkExit(1))
                .after(() -> AccessController.checkPermission(new PropertyPermission("a", "read")))
                .after(() -> Policy.setPolicy(Policy.getPolicy()))
                .of(System::getSecurityManager);
    }
}
