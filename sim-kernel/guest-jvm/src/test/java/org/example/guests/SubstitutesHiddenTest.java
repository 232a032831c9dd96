package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.hosting.LogLine;
import dev.lockstep.threads.GuestProgram;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.time.Month;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.helpers.SubstituteLogger;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/** What a guest sees of substitutes, where a real JVM cannot serve as the reference. */
@SuppressWarnings({"JdkObsolete", "BanSerializableRead"})
class SubstitutesHiddenTest {
    static final class IteratesOverEnums extends Script {
        @Override
        void run() throws Exception {
            Map<Month, Integer> table = new Hashtable<>();
            for (Month month : Month.values()) {
                table.put(month, 0);
            }
            say(table.keySet());
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            new ObjectOutputStream(bytes).writeObject(new HashMap<>(table));
            say(((Map<?, ?>) new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject())
                    .keySet());
        }
    }

    /** The real identity hashes of the constants are the same in all these runs. */
    @Test
    void seedDeterminesTheOrderOfAHashtableAndOfADeserializedMap() {
        GuestProgram program = GuestProgram.of(IteratesOverEnums.class);
        var first = Stage.run(1, program).said;
        var other = Stage.run(2, program).said;

        assertThat(Stage.run(1, program).said).isEqualTo(first);
        assertThat(other.get(0)).isNotEqualTo(first.get(0));
        assertThat(other.get(1)).isNotEqualTo(first.get(1));
    }

    static final class SerializesAnException extends Script {
        @Override
        void run() throws Exception {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            new ObjectOutputStream(bytes).writeObject(new IllegalStateException(new Error()));
            say(bytes.toString(StandardCharsets.ISO_8859_1));
        }
    }

    /** Otherwise the size of a message with an exception would depend on the command that runs the simulation. */
    @Test
    void aSerializedExceptionHasOnlyTheFramesOfTheGuest() {
        assertThat(Stage.run(1, GuestProgram.of(SerializesAnException.class))
                        .said
                        .toString())
                .contains("SerializesAnException")
                .doesNotContain("dev.lockstep.threads.scheduler", "org.junit");
    }

    static final class ReadsPrivateFields extends Script {
        @Override
        void run() throws Exception {
            try (FileOutputStream out = new FileOutputStream("file")) {
                say(read(FileDescriptor.class, "fd", out.getFD()));
                say(read(FileDescriptor.class, "fd", read(out.getChannel().getClass(), "fd", out.getChannel())));
            }
            say(read(Thread.class, "tid", Thread.currentThread())
                    .equals(Thread.currentThread().getId()));
        }

        private static Object read(Class<?> type, String name, Object object) throws Exception {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(object);
        }
    }

    @Test
    void privateFieldsOfTheJdkHavePlausibleValues() {
        assertThat(Stage.run(ReadsPrivateFields.class).said).containsExactly("3", "3", "true");
    }

    /** Drops every line, as a configuration may. */
    public static final class MuteLogger extends LegacyAbstractLogger {
        private static final long serialVersionUID = 1L;

        MuteLogger(String name) {
            this.name = name;
        }

        @Override
        public boolean isTraceEnabled() {
            return false;
        }

        @Override
        public boolean isDebugEnabled() {
            return false;
        }

        @Override
        public boolean isInfoEnabled() {
            return false;
        }

        @Override
        public boolean isWarnEnabled() {
            return false;
        }

        @Override
        public boolean isErrorEnabled() {
            return false;
        }

        @Override
        protected String getFullyQualifiedCallerName() {
            return name;
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level, Marker marker, String pattern, Object[] values, Throwable thrown) {}
    }

    public static final class MuteLoggers implements ILoggerFactory, SLF4JServiceProvider {
        static boolean hasStarted;

        @Override
        public Logger getLogger(String name) {
            return new MuteLogger(name);
        }

        @Override
        public ILoggerFactory getLoggerFactory() {
            return this;
        }

        @Override
        public IMarkerFactory getMarkerFactory() {
            return new BasicMarkerFactory();
        }

        @Override
        public MDCAdapter getMDCAdapter() {
            return new NOPMDCAdapter();
        }

        @Override
        public String getRequestedApiVersion() {
            return "2.0";
        }

        @Override
        public void initialize() {
            hasStarted = true;
        }
    }

    static final class CastsLoggers extends Script {
        @Override
        void run() {
            Logger logger = LoggerFactory.getLogger("library");
            logger.info("before");
            say(MuteLoggers.hasStarted);
            MuteLogger cast = (MuteLogger) logger;
            cast.warn("cast {}", 1);
            cast.debug("hidden");
            ILoggerFactory factory = LoggerFactory.getILoggerFactory();
            say(factory.getClass().getSimpleName());
            factory.getLogger("library").atError().log("fluent");
            SubstituteLogger wrapper = new SubstituteLogger("wrapper", null, true);
            wrapper.setDelegate(cast);
            wrapper.info("wrapped");
        }
    }

    @Test
    void bindingStartsOnDemandAndEachLineIsSeenOnce() {
        Stage stage = Stage.run(
                1, GuestProgram.of(CastsLoggers.class).withProperty("slf4j.provider", MuteLoggers.class.getName()));

        assertThat(stage.said).containsExactly("false", "MuteLoggers");
        assertThat(stage.logged)
                .filteredOn(line -> line.logger().equals("library"))
                .extracting(LogLine::text)
                .containsExactly("before", "cast 1", "fluent", "wrapped");
    }
}
