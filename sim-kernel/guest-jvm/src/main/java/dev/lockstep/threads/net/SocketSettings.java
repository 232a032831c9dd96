package dev.lockstep.threads.net;

import static java.net.StandardSocketOptions.IP_MULTICAST_IF;
import static java.net.StandardSocketOptions.IP_MULTICAST_LOOP;
import static java.net.StandardSocketOptions.IP_MULTICAST_TTL;
import static java.net.StandardSocketOptions.IP_TOS;
import static java.net.StandardSocketOptions.SO_BROADCAST;
import static java.net.StandardSocketOptions.SO_KEEPALIVE;
import static java.net.StandardSocketOptions.SO_LINGER;
import static java.net.StandardSocketOptions.SO_RCVBUF;
import static java.net.StandardSocketOptions.SO_REUSEADDR;
import static java.net.StandardSocketOptions.SO_SNDBUF;
import static java.net.StandardSocketOptions.TCP_NODELAY;
import static java.util.concurrent.TimeUnit.SECONDS;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPCOUNT;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPIDLE;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPINTERVAL;

import java.net.SocketOption;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The options of one socket. For TCP, only the keep-alive options and an {@code SO_LINGER} of 0 change its behaviour. */
final class SocketSettings {
    private final Map<SocketOption<?>, Object> values = new LinkedHashMap<>();

    private SocketSettings(int bufferBytes, boolean reusesAddress) {
        values.put(SO_RCVBUF, bufferBytes);
        values.put(SO_REUSEADDR, reusesAddress);
        values.put(IP_TOS, 0);
    }

    static SocketSettings ofListener(int bufferBytes) {
        return new SocketSettings(bufferBytes, true);
    }

    static SocketSettings ofConnection(int bufferBytes) {
        SocketSettings settings = new SocketSettings(bufferBytes, false);
        settings.values.put(SO_SNDBUF, bufferBytes);
        settings.values.put(SO_KEEPALIVE, false);
        settings.values.put(SO_LINGER, -1);
        settings.values.put(TCP_NODELAY, false);
        settings.values.put(TCP_KEEPIDLE, 7200); // tcp_keepalive_time
        settings.values.put(TCP_KEEPINTERVAL, 75); // tcp_keepalive_intvl
        settings.values.put(TCP_KEEPCOUNT, 9); // tcp_keepalive_probes
        return settings;
    }

    static SocketSettings ofDatagrams(int bufferBytes) {
        SocketSettings settings = new SocketSettings(bufferBytes, false);
        settings.values.put(SO_SNDBUF, bufferBytes);
        settings.values.put(SO_BROADCAST, false);
        settings.values.put(IP_MULTICAST_TTL, 1);
        settings.values.put(IP_MULTICAST_LOOP, true);
        settings.values.put(IP_MULTICAST_IF, Optional.empty()); // only listed: the endpoint has the value
        return settings;
    }

    Set<SocketOption<?>> supported() {
        return Collections.unmodifiableSet(values.keySet());
    }

    <T> T get(SocketOption<T> option) {
        Object value = values.get(Objects.requireNonNull(option));
        if (value == null) {
            throw new UnsupportedOperationException("'" + option + "' not supported");
        }
        return option.type().cast(value);
    }

    <T> void set(SocketOption<T> option, @Nullable T value) {
        var _ = get(option);
        if (value == null || (value instanceof Integer number && !isInRange(option, number))) {
            throw new IllegalArgumentException("Invalid value '" + value + "' for " + option);
        }
        values.put(option, option.equals(SO_LINGER) ? Math.max(-1, Math.min(65_535, (Integer) value)) : value);
    }

    /** Returns how long a peer must be silent before it gets another keep-alive probe. */
    long silenceBeforeProbeNanos(int unansweredProbes) {
        return SECONDS.toNanos(get(TCP_KEEPIDLE) + (long) unansweredProbes * get(TCP_KEEPINTERVAL));
    }

    private static boolean isInRange(SocketOption<?> option, int value) {
        if (option.equals(TCP_KEEPIDLE) || option.equals(TCP_KEEPINTERVAL) || option.equals(TCP_KEEPCOUNT)) {
            return value >= 1 && value <= Short.MAX_VALUE;
        }
        boolean isByte = option.equals(IP_TOS) || option.equals(IP_MULTICAST_TTL);
        return option.equals(SO_LINGER) || (value >= 0 && (value <= 255 || !isByte));
    }
}
