package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import dev.lockstep.host.DiskFate;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.threads.GuestProgram;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.logging.FileHandler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Nothing passes from one node, incarnation, run or JVM to another. */
@Tag("golden") // so that CI also runs it on the second JDK
class IsolationTest {
    interface Registry {
        List<String> NAMES = new ArrayList<>();
    }

    enum Singleton {
        INSTANCE;

        private int uses;
    }

    enum Colour {
        RED,
        GREEN,
        BLUE,
        CYAN,
        BLACK,
        WHITE
    }

    static class Base {
        static long counter = 40;
    }

    static final class Derived extends Base {
        static final AtomicInteger IDS = new AtomicInteger();

        static {
            counter++;
        }
    }

    static final class Counts extends Script {
        @Override
        void run() {
            Registry.NAMES.add("x");
            Map<Singleton, String> map = new EnumMap<>(Singleton.class);
            map.put(Singleton.INSTANCE, "");
            boolean isOneConstant = Singleton.valueOf("INSTANCE") == Singleton.INSTANCE
                    && map.keySet().iterator().next() == Singleton.INSTANCE
                    && EnumSet.allOf(Singleton.class).iterator().next() == Singleton.INSTANCE;
            say(Derived.IDS.incrementAndGet() + " " + ++Base.counter + " " + Registry.NAMES + " "
                    + ++Singleton.INSTANCE.uses + " " + isOneConstant + " " + System.setProperty("seen", "yes"));
        }
    }

    @Test
    void eachIncarnationHasItsOwnStaticsEnumFieldsAndProperties() {
        Stage stage = new Stage(1, GuestProgram.of(Counts.class), 2);
        stage.simulation.runUntil(1);
        stage.simulation.crash(0, DiskFate.KEEP);
        stage.simulation.restart(0);
        assertThat(stage.run().said).hasSize(3).containsOnly("1 42 [x] 1 true null");
        assertThat(System.getProperty("seen")).isNull();
    }

    static final class Reflects extends Script {
        private static String text = "initial";
        private static volatile long number = 1;

        @Override
        void run() throws Exception {
            Field field = Reflects.class.getDeclaredField("text");
            say(field.get(null));
            field.set(null, "changed");
            Reflects.class.getDeclaredField("number").setLong(null, 2);
            say(text + " " + number);
            VarHandle handle = MethodHandles.lookup().findStaticVarHandle(Reflects.class, "number", long.class);
            say(handle.compareAndSet(2L, 3L) + " " + number);
            Class.forName(Derived.class.getName());
            say(Base.counter);
            say(System.class.getMethod("currentTimeMillis").invoke(null));
        }
    }

    @Test
    void reflectionSeesMovedStaticsAndSubstitutes() {
        assertThat(Stage.run(Reflects.class).said)
                .containsExactly("initial", "changed 2", "true 3", "41", "1577836800000");
    }

    static final class StoresProperties extends Script {
        @Override
        void run() throws IOException {
            Properties properties = new Properties();
            properties.setProperty("#term", "1");
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            properties.store(bytes, "vote");
            say(bytes.toString(StandardCharsets.ISO_8859_1));
            StringWriter text = new StringWriter();
            properties.store(text, null);
            say(text);
        }
    }

    @Test
    void storedPropertiesHaveTheDateOfTheNode() {
        String dated = "#Wed Jan 01 00:00:00 UTC 2020\n\\#term=1\n";
        assertThat(Stage.run(StoresProperties.class).said).containsExactly("#vote\n" + dated, dated);
    }

    static final class Broken {
        static final int VALUE = Integer.parseInt("no");
    }

    static final class Slow {
        static final String VALUE;

        static {
            LockSupport.parkNanos(5_000_000);
            VALUE = "ready";
        }
    }

    static final class Initializes extends Script {
        @Override
        void run() {
            for (int i = 0; i < 2; i++) {
                try {
                    say(Broken.VALUE);
                } catch (LinkageError e) {
                    say(e.getClass().getSimpleName());
                }
                fork("reader", () -> say(Slow.VALUE));
            }
        }
    }

    @Test
    void classesAreInitializedAsInTheJvm() {
        assertThat(Stage.run(Initializes.class).timed)
                .containsExactly(
                        "0ms ExceptionInInitializerError", "0ms NoClassDefFoundError", "5ms ready", "5ms ready");
    }

    record Pair(Colour colour, int number) {}

    static final class Hashes extends Script {
        @Override
        void run() {
            List<Colour> colours = List.of(Colour.values());
            say(Set.of("a", "b", "c", "d", "e") + " " + Map.of("a", 1, "b", 2, "c", 3) + " " + Set.copyOf(colours));
            say(new HashSet<>(colours));
            say(colours.stream().collect(Collectors.toSet()));
            say(colours.stream()
                    .collect(Collectors.groupingBy(colour -> colour, Collectors.counting()))
                    .keySet());
            say(
                    colours.stream()
                            .map(colour -> new Pair(colour, 1))
                            .collect(Collectors.toCollection(HashSet::new))
                            .stream()
                            .map(Pair::colour)
                            .toList());
            say(colours.hashCode() + " " + Objects.hash(Colour.RED, String.class) + " " + new Object().hashCode() + " "
                    + new Base().toString().replaceAll(".*@", ""));
            Map<Object, Integer> identities = new IdentityHashMap<>();
            IntStream.range(0, 6).forEach(i -> identities.put(new Object(), i));
            say(identities.values());
        }
    }

    /** The JVM's own orders differ at each start, so constants can only pass if they are not involved. */
    @Test
    void hashesAndHashOrdersAreTheSameInEveryJvm() {
        assertThat(Stage.run(Hashes.class).said)
                .containsExactly(
                        "[d, e, a, b, c] {a=1, b=2, c=3} [WHITE, BLACK, GREEN, RED, BLUE, CYAN]",
                        "[WHITE, BLUE, RED, GREEN, BLACK, CYAN]",
                        "[WHITE, BLUE, RED, GREEN, BLACK, CYAN]",
                        "[WHITE, BLUE, RED, GREEN, BLACK, CYAN]",
                        "[CYAN, WHITE, GREEN, BLUE, RED, BLACK]",
                        "-1485649335 1639974455 1746967755 6d8baafa",
                        "[5, 4, 1, 0, 2, 3]");
    }

    @Test
    void hashesAndHashOrdersDifferBetweenNodesIncarnationsAndSeeds() {
        Stage stage = new Stage(1, GuestProgram.of(Hashes.class), 2).run();
        stage.simulation.crash(0, DiskFate.KEEP);
        stage.simulation.restart(0);
        stage.said.addAll(Stage.run(2, GuestProgram.of(Hashes.class)).said);

        for (List<String> lines : Lists.partition(stage.said, 7)) {
            assertThat(stage.said).containsOnlyOnce(lines.get(0), lines.get(5));
        }
        assertThat(stage.said).hasSize(4 * 7);
    }

    static final class UsesHashMap extends Script {
        static String contents() {
            HashMap<String, Integer> map = new HashMap<>();
            IntStream.range(0, 40).forEach(i -> map.put("key" + i * 7, i));
            map.keySet().removeIf(key -> key.endsWith("1"));
            Map<?, ?> clone = (Map<?, ?>) map.clone();
            map.put("later", 0);
            return map + " " + clone.keySet() + " " + new TreeMap<>(map).size();
        }

        @Override
        void run() {
            say(contents());
        }
    }

    @Test
    void aHashMapOfValuesHasItsUsualOrder() {
        assertThat(Stage.run(UsesHashMap.class).said).containsExactly(UsesHashMap.contents());
    }

    static final class Gambles extends Script {
        @Override
        void run() {
            Supplier<Random> generators = Random::new;
            List<Integer> cards = new ArrayList<>(IntStream.range(0, 20).boxed().toList());
            Collections.shuffle(cards);
            Stream.of(
                            generators.get().nextLong(),
                            ThreadLocalRandom.current().nextLong(5, 1L << 40),
                            new SecureRandom().nextLong(),
                            new SplittableRandom().nextLong(),
                            Math.random(),
                            UUID.randomUUID(),
                            cards)
                    .forEach(this::say);
        }
    }

    @Test
    void allRandomnessFollowsFromTheSeed() {
        GuestProgram program = GuestProgram.of(Gambles.class);
        List<String> first = Stage.run(1, program).said;
        assertThat(Stage.run(2, program).said).hasSize(7).doesNotContainAnyElementsOf(first);
        assertThat(Stage.run(1, program).said).isEqualTo(first);
    }

    static final class FormatsDates extends Script {
        @Override
        @SuppressWarnings("JavaUtilDate")
        void run() {
            say(new Date().toString() + ", " + new SimpleDateFormat("EEEE HH:mm Z").format(new Date()));
        }
    }

    @Test
    void datesAreFormattedInUtcWhateverTheMachinesZone() {
        TimeZone ofMachine = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
        try {
            assertThat(Stage.run(FormatsDates.class).said)
                    .containsExactly("Wed Jan 01 00:00:00 UTC 2020, Wednesday 00:00 +0000");
        } finally {
            TimeZone.setDefault(ofMachine);
        }
    }

    static final class Logs extends Script {
        @Override
        void run() {
            org.slf4j.Logger log = LoggerFactory.getLogger("library");
            log.debug("hidden {}", new Object() {
                @Override
                public String toString() {
                    throw new AssertionError("formatted");
                }
            });
            log.info("term {} of {}, debug {}", 3, new int[] {1, 2}, log.isDebugEnabled());
            log.warn("failed", new IOException("disk"));
            java.util.logging.Logger.getLogger("jul").severe("severe");
            System.out.println("printed");
        }
    }

    @Test
    void logLinesFromInfoUpBecomeEvents() {
        assertThat(Stage.run(Logs.class).logged)
                .containsExactly(
                        new LogLine(LogLine.Level.INFO, "library", "main", "term 3 of [1, 2], debug false"),
                        new LogLine(LogLine.Level.WARN, "library", "main", "failed: java.io.IOException: disk"),
                        new LogLine(LogLine.Level.ERROR, "jul", "main", "severe"),
                        new LogLine(LogLine.Level.INFO, "stdout", "main", "printed"));
    }

    static final class LogsThroughTheJdk extends Script {
        @Override
        void run() throws IOException {
            LogManager manager = LogManager.getLogManager();
            manager.reset();
            manager.readConfiguration(new ByteArrayInputStream("guest=true".getBytes(StandardCharsets.UTF_8)));
            Logger global = Logger.getGlobal();
            global.getParent().getHandlers()[0].setLevel(Level.ALL);
            FileHandler file = new FileHandler("/absent/server.log", true);
            global.addHandler(file);
            global.log(Level.INFO, "port {0}", 7000);
            file.close();
            Logger.getAnonymousLogger().warning(() -> "supplied");
            manager.getLogger("").severe("root");
            System.getLogger("system").log(System.Logger.Level.ERROR, "term {0}", 3);
            System.getLogger("system").log(System.Logger.Level.WARNING, "failed", new IOException("disk"));
            System.getLogger("system").log(System.Logger.Level.DEBUG, "hidden");
        }
    }

    @Test
    void everyLoggerOfTheJdkIsSeenAndTheHostsConfigurationIsUntouched() {
        assertThat(Stage.run(LogsThroughTheJdk.class).logged)
                .containsExactly(
                        new LogLine(LogLine.Level.INFO, "global", "main", "port 7,000"),
                        new LogLine(LogLine.Level.WARN, "anonymous", "main", "supplied"),
                        new LogLine(LogLine.Level.ERROR, "", "main", "root"),
                        new LogLine(LogLine.Level.ERROR, "system", "main", "term 3"),
                        new LogLine(LogLine.Level.WARN, "system", "main", "failed: java.io.IOException: disk"));
        assertThat(LogManager.getLogManager().getProperty("guest")).isNull();
    }
}
