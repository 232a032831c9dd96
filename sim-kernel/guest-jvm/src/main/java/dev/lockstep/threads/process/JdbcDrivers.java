package dev.lockstep.threads.process;

import com.google.common.base.Splitter;
import dev.lockstep.threads.jdk.SystemProperties;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Monitors;
import dev.lockstep.threads.substitution.Replaces;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverAction;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@link DriverManager} of an incarnation. Its drivers are guest code, so they use simulated sockets and files. */
public final class JdbcDrivers {
    /** The SQL state of a connection that cannot be established. */
    private static final String NO_CONNECTION = "08001";

    private final List<Registration> registered = new ArrayList<>();
    private boolean hasLoadedDrivers;
    private int loginTimeoutSeconds;
    private @Nullable PrintWriter logWriter;
    private @Nullable PrintStream logStream;

    private record Registration(Driver driver, @Nullable DriverAction onRemoval) {}

    private JdbcDrivers() {}

    @Replaces(DriverManager.class)
    public static void registerDriver(Driver driver) {
        registerDriver(driver, null);
    }

    @Replaces(DriverManager.class)
    public static void registerDriver(Driver driver, @Nullable DriverAction onRemoval) {
        if (registrationOf(Objects.requireNonNull(driver)).isEmpty()) {
            current().registered.add(new Registration(driver, onRemoval));
        }
    }

    @Replaces(DriverManager.class)
    public static void deregisterDriver(@Nullable Driver driver) {
        registrationOf(driver).ifPresent(registration -> {
            if (registration.onRemoval != null) {
                registration.onRemoval.deregister();
            }
            current().registered.remove(registration);
        });
    }

    @Replaces(DriverManager.class)
    public static Stream<Driver> drivers() {
        return loaded().stream();
    }

    @Replaces(DriverManager.class)
    public static Enumeration<Driver> getDrivers() {
        return Collections.enumeration(loaded());
    }

    @Replaces(DriverManager.class)
    public static Driver getDriver(String url) throws SQLException {
        for (Driver driver : loaded()) {
            if (accepts(driver, url)) {
                return driver;
            }
        }
        throw new SQLException("No suitable driver", NO_CONNECTION);
    }

    @Replaces(DriverManager.class)
    public static Connection getConnection(@Nullable String url) throws SQLException {
        return getConnection(url, new Properties());
    }

    @Replaces(DriverManager.class)
    public static Connection getConnection(@Nullable String url, @Nullable String user, @Nullable String password)
            throws SQLException {
        Properties properties = new Properties();
        if (user != null) {
            properties.put("user", user);
        }
        if (password != null) {
            properties.put("password", password);
        }
        return getConnection(url, properties);
    }

    @Replaces(DriverManager.class)
    public static Connection getConnection(@Nullable String url, Properties properties) throws SQLException {
        if (url == null) {
            throw new SQLException("The url cannot be null", NO_CONNECTION);
        }
        SQLException first = null;
        for (Driver driver : loaded()) {
            try {
                Connection connection = driver.connect(url, properties);
                if (connection != null) {
                    return connection;
                }
            } catch (SQLException e) {
                first = first == null ? e : first;
            }
        }
        throw first == null ? new SQLException("No suitable driver found for " + url, NO_CONNECTION) : first;
    }

    @Replaces(DriverManager.class)
    public static void setLoginTimeout(int seconds) {
        current().loginTimeoutSeconds = seconds;
    }

    @Replaces(DriverManager.class)
    public static int getLoginTimeout() {
        return current().loginTimeoutSeconds;
    }

    @Replaces(DriverManager.class)
    public static void setLogWriter(@Nullable PrintWriter writer) {
        current().logStream = null;
        current().logWriter = writer;
    }

    @Replaces(DriverManager.class)
    public static @Nullable PrintWriter getLogWriter() {
        return current().logWriter;
    }

    @Replaces(DriverManager.class)
    public static void setLogStream(@Nullable PrintStream stream) {
        setLogWriter(stream == null ? null : new PrintWriter(stream, false, StandardCharsets.UTF_8));
        current().logStream = stream;
    }

    @Replaces(DriverManager.class)
    public static @Nullable PrintStream getLogStream() {
        return current().logStream;
    }

    @Replaces(DriverManager.class)
    public static void println(String message) {
        PrintWriter writer = getLogWriter();
        if (writer != null) {
            writer.println(message);
            writer.flush();
        }
    }

    private static boolean accepts(Driver driver, String url) {
        try {
            return driver.acceptsURL(url);
        } catch (SQLException skippedAsByTheJdk) {
            return false;
        }
    }

    @SuppressWarnings("ReferenceEquality") // as in the JDK
    private static Optional<Registration> registrationOf(@Nullable Driver driver) {
        return current().registered.stream()
                .filter(registration -> registration.driver == driver)
                .findFirst();
    }

    /** Returns the registered drivers. Creating an instance initializes a driver's class, which registers it. */
    private static List<Driver> loaded() {
        JdbcDrivers own = current();
        Monitors monitors = Incarnation.current().scheduler().monitors();
        monitors.enter(own);
        try {
            if (!own.hasLoadedDrivers) {
                own.hasLoadedDrivers = true;
                loadDrivers();
            }
        } finally {
            monitors.exit(own);
        }
        return own.registered.stream().map(Registration::driver).toList();
    }

    private static void loadDrivers() {
        try {
            ServiceLoader.load(Driver.class, Plugins.loader())
                    .forEach(driver -> println("loaded " + driver.getClass().getName()));
        } catch (ServiceConfigurationError e) {
            Incarnation.current().caught(e);
            println("cannot load a driver: " + e);
        }
        for (String name : Splitter.on(':')
                .omitEmptyStrings()
                .split(Objects.toString(SystemProperties.getProperty("jdbc.drivers"), ""))) {
            println((Plugins.createIfPresent(name, Driver.class).isPresent() ? "loaded " : "cannot load ") + name);
        }
    }

    private static JdbcDrivers current() {
        return Incarnation.current().service(JdbcDrivers.class, JdbcDrivers::new);
    }
}
