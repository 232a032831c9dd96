package dev.lockstep.threads.http;

import dev.lockstep.threads.jdk.JdkLoggers;
import dev.lockstep.threads.jdk.SystemProperties;
import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.ReplacesInternal;
import java.util.Map;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Replaces the internal classes through which the JDK's HTTP code would reach real threads, settings and loggers. */
public final class HttpInternals {
    private static final String THREADS = "jdk/internal/misc/InnocuousThread";

    private HttpInternals() {}

    @ReplacesInternal(THREADS)
    public static GuestThread newSystemThread(String name, Runnable task) {
        return new GuestThread(null, task, name, 0, false);
    }

    @ReplacesInternal(THREADS)
    public static GuestThread newThread(String name, Runnable task) {
        return newSystemThread(name, task);
    }

    @ReplacesInternal("simulated/sun/net/www/protocol/http/Negotiator")
    public static Object getNegotiator(Object caller) {
        throw Incarnation.current()
                .reject(
                        "it authenticates with Kerberos (java.net.HttpURLConnection); use Basic or Digest authentication");
    }

    /** The incarnation's system properties, with the defaults of an unchanged {@code conf/net.properties}. */
    @ReplacesInternal("sun/net/NetProperties")
    public static final class NetProperties {
        private static final Map<String, String> DEFAULTS =
                Map.of("jdk.http.auth.tunneling.disabledSchemes", "Basic", "jdk.http.ntlm.transparentAuth", "disabled");

        private NetProperties() {}

        public static @Nullable String get(String name) {
            return SystemProperties.getProperty(name, DEFAULTS.get(name));
        }

        public static @Nullable Integer getInteger(String name, int fallback) {
            return SystemProperties.getInteger(name, fallback);
        }

        public static @Nullable Boolean getBoolean(String name) {
            String text = get(name);
            return text == null ? null : Boolean.valueOf(text);
        }
    }

    /** Logs like a guest's {@link Logger}. */
    @ReplacesInternal("sun/util/logging/PlatformLogger")
    public static final class PlatformLogger {
        private final Logger target;

        /** The levels, in ascending order. */
        @ReplacesInternal("sun/util/logging/PlatformLogger$Level")
        public enum Level {
            ALL,
            FINEST,
            FINER,
            FINE,
            CONFIG,
            INFO,
            WARNING,
            SEVERE,
            OFF
        }

        private PlatformLogger(Logger target) {
            this.target = target;
        }

        public static PlatformLogger getLogger(String name) {
            return new PlatformLogger(JdkLoggers.getLogger(name));
        }

        public boolean isLoggable(Level level) {
            return level.compareTo(Level.INFO) >= 0;
        }

        public void finest(String message) {
            target.finest(message);
        }

        public void finest(String message, Throwable thrown) {
            target.log(java.util.logging.Level.FINEST, message, thrown);
        }

        public void finer(String message) {
            target.finer(message);
        }

        public void fine(String message) {
            target.fine(message);
        }

        public void info(String message) {
            target.info(message);
        }

        public void warning(String message) {
            target.warning(message);
        }

        public void severe(String message) {
            target.severe(message);
        }

        public void severe(String message, Throwable thrown) {
            target.log(java.util.logging.Level.SEVERE, message, thrown);
        }
    }
}
