package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.threads.GuestProgram;
import dev.lockstep.threads.loader.Probe;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.example.guests.programs.Generated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Classes that are defined at run time, and enums, belong to one incarnation although all of them share a loader. */
class DefinedClassesTest {
    static final class DefinesItsOwnVersion extends Script {
        private final String word;

        DefinesItsOwnVersion(String word) {
            this.word = word;
        }

        @Override
        void run() throws Exception {
            String name = Generated.nameOf(WordTemplate.class);
            try {
                say(Class.forName(name));
            } catch (ClassNotFoundException expected) {
                say("absent");
            }
            Class<?> speaker = MethodHandles.lookup().defineClass(Generated.from(SpeakerTemplate.class));
            byte[] bytes = Generated.from(WordTemplate.class, Map.of("?", word));
            Class<?> type = MethodHandles.lookup().defineClass(bytes);
            Method next = type.getDeclaredMethod("next");
            Object instance = copyOf(type.getDeclaredConstructor().newInstance());
            for (int i = 0; i < 20; i++) {
                var unused = next.invoke(instance);
            }
            say(speaker.getDeclaredMethod("speak").invoke(null));
            say(type.getName().equals(name) && Class.forName(name) == type && instance.getClass() == type);
            try {
                say(MethodHandles.lookup().defineClass(bytes));
            } catch (LinkageError expected) {
                say("duplicate");
            }
        }

        private static Object copyOf(Object value) throws Exception {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeObject(value);
            }
            return new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
        }
    }

    @Test
    void eachIncarnationSeesOnlyItsOwnDefinitionOfAName() {
        for (String word : List.of("one", "two", "one")) {
            List<String> expected = List.of("absent", word + " 21 in 2020 at WordGenerated", "true", "duplicate");
            List<String> twice = new ArrayList<>(expected);
            twice.addAll(expected);
            assertThat(new Stage(1, GuestProgram.of(DefinesItsOwnVersion.class, word), 2).run().said)
                    .isEqualTo(twice);
        }
    }

    static final class DefinesAgain extends Script {
        @Override
        void run() throws Exception {
            byte[] bytes = Generated.from(WordTemplate.class, Map.of("Word", "Repeated"));
            Class<?> shared = MethodHandles.lookup().defineClass(bytes);
            Class<?> own = new Definer().define(Generated.from(WordTemplate.class));
            for (Class<?> type : List.of(shared, own)) {
                var constructor = type.getDeclaredConstructor();
                constructor.setAccessible(true);
                var unused = constructor.newInstance();
            }
            Probe.watch(own.getClassLoader());
            say(Probe.footprintOf(shared));
        }
    }

    static final class Definer extends ClassLoader {
        Class<?> define(byte[] bytes) {
            return defineClass(null, bytes, 0, bytes.length);
        }
    }

    @Test
    void repeatedRunsReuseSharedClassesAndReleaseTheirOwnLoaders() {
        assertThat(Stage.run(DefinesAgain.class).said).isEqualTo(Stage.run(DefinesAgain.class).said);
        assertThat(Probe.isWatchedLoaderCollected()).isTrue();
    }

    static final class InventsNames extends Script {
        @Override
        void run() throws Exception {
            for (int i = 0; i < 40; i++) {
                String name = "Empty" + UUID.randomUUID().toString().replace('-', '_');
                var unused =
                        MethodHandles.lookup().defineClass(Generated.from(EmptyTemplate.class, Map.of("Empty", name)));
            }
            say(Probe.sharedLoader());
        }
    }

    @Tag("ci")
    @Test
    void aLoaderThatFillsUpWithClassesOfEarlierRunsIsReplaced() {
        List<String> loaders = new ArrayList<>();
        for (int seed = 0; seed < 70; seed++) {
            loaders.addAll(Stage.run(seed, GuestProgram.of(InventsNames.class)).said);
        }
        assertThat(Set.copyOf(loaders)).hasSize(2);
    }

    static final class UsesASignature extends Script {
        @Override
        void run() throws Exception {
            ClassLoader loader = new ClassLoader(null) {
                @Override
                protected Class<?> findClass(String name) {
                    say(name.substring(name.lastIndexOf('.') + 1));
                    byte[] bytes = Generated.from(name.contains("Empty") ? EmptyTemplate.class : HotTemplate.class);
                    return defineClass(name, bytes, 0, bytes.length);
                }
            };
            Class.forName(Generated.nameOf(HotTemplate.class), true, loader);
        }
    }

    @Test
    void theClassesThatTheOptimizingCompilerWouldLoadAreLoadedAtFirstUse() {
        assertThat(Stage.run(UsesASignature.class).said).containsExactly("HotGenerated", "EmptyGenerated");
    }

    static final class Misbehaves extends Script {
        private final boolean replacesClass;

        Misbehaves(boolean replacesClass) {
            this.replacesClass = replacesClass;
        }

        @Override
        void run() throws Exception {
            if (replacesClass) {
                say(MethodHandles.lookup()
                        .defineClass(Generated.from(WordTemplate.class, Map.of("Generated", "Template", "?", "!"))));
            }
            Method start =
                    new Definer().define(Generated.from(NativeTemplate.class)).getDeclaredMethod("start");
            start.setAccessible(true);
            say(start.invoke(null));
        }
    }

    @Test
    void aDefinedClassCannotEscapeOrReplaceAClassOfTheClassPath() {
        assertThatThrownBy(() -> Stage.run(Misbehaves.class, false))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContaining("calls native code");
        assertThatThrownBy(() -> Stage.run(Misbehaves.class, true))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContaining("replaces the class org.example.guests.WordTemplate");
    }

    static final class LoadsConcurrently extends Script {
        static volatile int steps;

        @Override
        @SuppressWarnings("NonAtomicVolatileUpdate") // the field is volatile only to be a race point
        void run() throws Exception {
            ClassLoader loader = new ClassLoader(null) {
                @Override
                protected Class<?> findClass(String name) {
                    for (int i = 0; i < 600_000; i++) {
                        steps += i % 100_000 == 0 ? 1 : 0;
                    }
                    byte[] bytes = Generated.from(name.contains("Word") ? WordTemplate.class : SpeakerTemplate.class);
                    return defineClass(name, bytes, 0, bytes.length);
                }
            };
            List<Thread> threads = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                threads.add(fork("user", () -> {
                    Method speak = loader.loadClass(Generated.nameOf(SpeakerTemplate.class))
                            .getDeclaredMethod("speak");
                    speak.setAccessible(true);
                    synchronized (loader) {
                        steps += 100;
                    }
                    var unused = speak.invoke(null);
                }));
            }
            for (Thread thread : threads) {
                thread.join();
            }
            say(steps);
        }
    }

    @Test
    void aBusyLoaderIsNotSuspendedWhileTheJvmResolvesAClass() {
        assertThat(Stage.run(1, GuestProgram.of(LoadsConcurrently.class).withPreemption(2)).said)
                .containsExactly("312");
    }

    enum Identity {
        SELF;

        final String id = UUID.randomUUID().toString();
    }

    enum Counted {
        ONE;

        Counted() {
            InitializesEnums.initialized++;
        }
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface Tagged {
        String ID = UUID.randomUUID().toString();

        Counted value();
    }

    @Tagged(Counted.ONE)
    static final class InitializesEnums extends Script {
        static int initialized;

        @Override
        void run() {
            Tagged tagged = getClass().getAnnotation(Tagged.class);
            int before = initialized;
            say(before + " " + (tagged.value() == Counted.ONE) + " " + initialized);
            say(Identity.SELF.id);
            say(Tagged.ID);
        }
    }

    @Test
    void enumsAndAnnotationTypesAreInitializedInEachIncarnationAtTheSamePoint() {
        List<String> said = new Stage(1, GuestProgram.of(InitializesEnums.class), 2).run().said;
        assertThat(List.of(said.get(0), said.get(3))).containsOnly("0 true 1");
        assertThat(List.of(said.get(1), said.get(2), said.get(4), said.get(5))).doesNotHaveDuplicates();
        assertThat(new Stage(1, GuestProgram.of(InitializesEnums.class), 2).run().said)
                .isEqualTo(said);
    }
}

final class WordTemplate implements Serializable {
    private static final long serialVersionUID = 1;
    static int calls;

    String next() {
        Supplier<String> word = () -> "?".concat(" " + ++calls + " in " + year());
        String type = new Throwable().getStackTrace()[0].getClassName();
        return word.get() + " at " + type.substring(type.lastIndexOf('.') + 1);
    }

    private String year() {
        return Instant.now().toString().substring(0, 4);
    }
}

interface EmptyTemplate {}

final class HotTemplate {
    static final boolean RESULT = isAbsent(null);

    private HotTemplate() {}

    static boolean isAbsent(EmptyTemplate value) {
        return value == null;
    }
}

final class SpeakerTemplate {
    private SpeakerTemplate() {}

    static String speak() {
        return WordTemplate.calls < 0 ? "" : new WordTemplate().next();
    }
}

final class NativeTemplate {
    private NativeTemplate() {}

    static native Object start();
}
