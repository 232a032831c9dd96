package dev.lockstep.threads.jdk;

import com.google.common.collect.MapMaker;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import dev.lockstep.threads.substitution.ReplacesInternal;
import java.net.HttpCookie;
import java.text.ParsePosition;
import java.text.SimpleDateFormat;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Ages cookies by the node's clock. */
public final class Cookies {
    private static final Pattern EXPIRES = Pattern.compile("(?i);\\s*expires\\s*=\\s*\"?\\w+,? ([^;\"]+)");
    private static final Pattern MAX_AGE = Pattern.compile("(?i);\\s*max-age\\s*=");

    private final Map<HttpCookie, Long> creationMillis =
            new MapMaker().concurrencyLevel(1).weakKeys().makeMap();

    private Cookies() {}

    /** Notes the creation of a cookie. */
    static void register(HttpCookie cookie) {
        ofIncarnation().creationMillis.put(cookie, Clocks.epochMillis());
    }

    @Replaces(HttpCookie.class)
    public static boolean hasExpired(HttpCookie cookie) {
        long nowMillis = Clocks.currentTimeMillis();
        long ageSeconds = TimeUnit.MILLISECONDS.toSeconds(
                nowMillis - ofIncarnation().creationMillis.computeIfAbsent(cookie, unseen -> nowMillis));
        return cookie.getMaxAge() == 0 || (cookie.getMaxAge() > 0 && ageSeconds > cookie.getMaxAge());
    }

    @Replaces(HttpCookie.class)
    public static List<HttpCookie> parse(String header) {
        List<HttpCookie> cookies = HttpCookie.parse(header);
        cookies.forEach(Cookies::register);
        Matcher expires = EXPIRES.matcher(header);
        if (expires.find() && !MAX_AGE.matcher(header).find()) {
            cookies.get(0).setMaxAge(secondsUntil(expires.group(1)));
        }
        return cookies;
    }

    /** Serves the copy of {@code CookieManager}, which sorts cookies by age. */
    @ReplacesInternal("java/net/HttpCookie")
    public static long getCreationTime(HttpCookie cookie) {
        return ofIncarnation().creationMillis.computeIfAbsent(cookie, unseen -> Clocks.epochMillis());
    }

    private static Cookies ofIncarnation() {
        return Incarnation.current().service(Cookies.class, Cookies::new);
    }

    /** A malformed date has passed, as in the JDK. */
    @SuppressWarnings("JavaUtilDate")
    private static long secondsUntil(String date) {
        for (String pattern : List.of("dd MMM yy HH:mm:ss", "MMM dd yy HH:mm:ss")) {
            SimpleDateFormat format = new SimpleDateFormat(pattern, Locale.US);
            format.setTimeZone(TimeZone.getTimeZone(ZoneOffset.UTC));
            format.set2DigitYearStart(new Date(0));
            Date end = format.parse(date.replace('-', ' '), new ParsePosition(0));
            if (end != null) {
                return Math.max(0, TimeUnit.MILLISECONDS.toSeconds(end.getTime() - Clocks.epochMillis()));
            }
        }
        return 0;
    }
}
