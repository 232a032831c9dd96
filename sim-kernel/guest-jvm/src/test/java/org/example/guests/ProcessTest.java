package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.threads.GuestProgram;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputFilter;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.net.CookieHandler;
import java.net.CookieManager;
import java.net.URL;
import java.net.URLEncoder;
import java.sql.Time;
import java.sql.Timestamp;
import java.text.MessageFormat;
import java.text.NumberFormat;
import java.time.Month;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.Hashtable;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.function.Supplier;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.management.remote.JMXServiceURL;
import javax.naming.Context;
import javax.naming.InitialContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;

/** Each incarnation is a process with its own identity and settings. */
@Isolated("changes the JVM's default locale and time zone")
@SuppressWarnings({"deprecation", "removal", "DefaultCharset", "BanJNDI"})
class ProcessTest {
    static final class SaysItsName extends Script {
        @Override
        void run() {
            say(ManagementFactory.getRuntimeMXBean().getName());
        }
    }

    @Test
    void theProcessIdFollowsFromTheSeedAndTheNode() {
        GuestProgram program = GuestProgram.of(SaysItsName.class);
        List<String> names = new Stage(1, program, 2).run().said;
        assertThat(names)
                .satisfiesExactlyInAnyOrder(
                        name -> assertThat(name).matches("\\d+@node-0"),
                        name -> assertThat(name).matches("\\d+@node-1"));
        assertThat(names).map(name -> name.substring(0, name.indexOf('@'))).doesNotHaveDuplicates();
        assertThat(new Stage(1, program, 2).run().said).isEqualTo(names);
        assertThat(new Stage(2, program, 2).run().said).doesNotContainAnyElementsOf(names);
    }

    static final class CreatesJmxAddress extends Script {
        @Override
        void run() throws Exception {
            say(new JMXServiceURL("rmi", null, 1099));
        }
    }

    @Test
    void aJmxAddressWithoutAHostNamesTheNode() {
        assertThat(Stage.run(CreatesJmxAddress.class).said).containsExactly("service:jmx:rmi://node-0:1099");
    }

    static final class ChangesSettings extends Script {
        @Override
        void run() throws Exception {
            ObjectName name = new ObjectName("example:type=Task");
            MBeanServer server = ManagementFactory.getPlatformMBeanServer();
            say(Arrays.asList(
                    Locale.getDefault(),
                    new Timestamp(0),
                    CookieHandler.getDefault(),
                    ObjectInputFilter.Config.getSerialFilter(),
                    server.isRegistered(name),
                    LogManager.getLogManager().addLogger(new Logger("own", null) {})));
            Locale.setDefault(Locale.JAPAN);
            TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
            CookieHandler.setDefault(new CookieManager());
            ObjectInputFilter.Config.setSerialFilter(ObjectInputFilter.Config.createFilter("!*"));
            URL.setURLStreamHandlerFactory(protocol -> null);
            server.registerMBean(new StandardMBean(() -> {}, Runnable.class), name);
        }
    }

    @Test
    void settingsReachNoOtherNodeNorTheHost() {
        Supplier<List<Object>> ofHost = () -> Arrays.asList(
                Locale.getDefault(),
                TimeZone.getDefault(),
                new Timestamp(0).toString(),
                CookieHandler.getDefault(),
                ObjectInputFilter.Config.getSerialFilter());
        List<Object> before = ofHost.get();
        assertThat(new Stage(1, GuestProgram.of(ChangesSettings.class), 2).run().said)
                .hasSize(2)
                .containsOnly("[en_US, 1970-01-01 00:00:00.0, null, null, false, true]");
        assertThat(ofHost.get()).isEqualTo(before);
    }

    static final class Formats extends Script {
        @Override
        void run() throws Exception {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            new PrintStream(bytes).printf("%.1f\u00e9", 0.5);
            say(List.of(
                    bytes.toString(),
                    MessageFormat.format("{0} {1,time,HH:mm}", 1.5, new Date(0)),
                    new Date(0),
                    new Time(0),
                    String.format("%tR", 0L),
                    NumberFormat.getInstance().format(1.5),
                    DateTimeFormatter.ofPattern("MMMM").format(Month.MARCH),
                    URLEncoder.encode("\u00e9")));
        }
    }

    @Test
    void formatsUseTheDefaultsOfTheGuestAndNotThoseOfTheMachine() {
        Locale locale = Locale.getDefault();
        TimeZone zone = TimeZone.getDefault();
        Locale.setDefault(Locale.forLanguageTag("ar-EG"));
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Kolkata"));
        try {
            assertThat(Stage.run(Formats.class).said)
                    .containsExactly(
                            "[0.5\u00e9, 1.5 00:00, Thu Jan 01 00:00:00 UTC 1970, 00:00:00, 00:00, 1.5, March, %C3%A9]");
            GuestProgram german = GuestProgram.of(Formats.class)
                    .withProperty("user.language", "de")
                    .withProperty("user.timezone", "Europe/Berlin");
            assertThat(Stage.run(1, german).said)
                    .containsExactly(
                            "[0,5\u00e9, 1,5 01:00, Thu Jan 01 01:00:00 CET 1970, 01:00:00, 01:00, 1,5, M\u00e4rz, %C3%A9]");
            assertThat(new Time(0)).hasToString("05:30:00");
        } finally {
            Locale.setDefault(locale);
            TimeZone.setDefault(zone);
        }
    }

    @Test
    void theHostKeepsItsOwnRulesForLocalTimes() {
        TimeZone zone = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
        try {
            Supplier<List<Object>> observed = () -> List.of(
                    Timestamp.valueOf("2020-03-08 02:30:00").getTime(),
                    new GregorianCalendar(2020, 10, 1, 1, 30),
                    TimeZone.getDefault(),
                    TimeZone.getTimeZone("America/New_York").toZoneId());
            List<Object> before = observed.get();
            Stage.run(SaysItsName.class);
            assertThat(observed.get()).isEqualTo(before);
            assertThat(before).isEqualTo(observed.get());
        } finally {
            TimeZone.setDefault(zone);
        }
    }

    static final class RaisesSignal extends Script {
        private final String name;

        RaisesSignal(String name) {
            this.name = name;
        }

        @Override
        void run() throws Exception {
            Class<?> type = Class.forName("sun.misc.Signal");
            Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
            Object signal = type.getConstructor(String.class).newInstance(name);
            Object handler = java.lang.reflect.Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {handlerType}, (self, method, arguments) -> {
                        say(Thread.currentThread().getName());
                        return null;
                    });
            say(type.getMethod("handle", type, handlerType).invoke(null, signal, handler));
            type.getMethod("raise", type).invoke(null, signal);
        }
    }

    @Test
    void aRaisedSignalReachesTheHandlerOfTheGuest() {
        String name = OS.WINDOWS.isCurrentOs() ? "TERM" : "WINCH";

        assertThat(Stage.run(RaisesSignal.class, name).said).containsExactly("SIG_DFL", "SIG" + name + " handler");
    }

    static final class Escapes extends Script {
        private final String how;

        Escapes(String how) {
            this.how = how;
        }

        @Override
        void run() throws Exception {
            switch (how) {
                case "program" -> Runtime.getRuntime().exec("absent -f");
                case "url" -> new InitialContext().lookup("ldap://localhost:1/a");
                default ->
                    new InitialContext(new Hashtable<>(Map.of(
                            Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.rmi.registry.RegistryContextFactory")));
            }
        }
    }

    @Test
    void aProgramThatTheGuestNeedsIsAGapOfTheRuntime() {
        assertThatThrownBy(() -> Stage.run(Escapes.class, "program"))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContainingAll("starts a process (java.lang.Runtime.exec) for absent", "Escapes.run");
    }

    @Test
    void theNamingProvidersOfTheJdkAreRejected() {
        for (String how : List.of("url", "factory")) {
            assertThatThrownBy(() -> Stage.run(Escapes.class, how))
                    .isInstanceOf(UnsupportedGuestException.class)
                    .hasMessageContainingAll("naming provider of the JDK", "Escapes.run");
        }
    }
}
