package dev.lockstep.threads.jdk;

import dev.lockstep.random.Mix;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.text.DateFormatSymbols;
import java.text.SimpleDateFormat;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.Locale;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The node's clocks, with their offset, drift and steps. The time zone is UTC. */
public final class Clocks {
    /** An arbitrary nonzero origin for {@code nanoTime}, because libraries use 0 to mean "not set". */
    private static final long NANO_TIME_ORIGIN = 1_000_000_000_000L;

    private static final long MAX_UPTIME_NANOS = TimeUnit.DAYS.toNanos(100);

    private Clocks() {}

    /** The origin differs between incarnations, so that comparing the readings of two processes fails as it would on real machines. */
    @Replaces(System.class)
    public static long nanoTime() {
        Incarnation incarnation = polled();
        long uptimeNanos = Math.floorMod(Mix.mix(incarnation.hashSalt(), NANO_TIME_ORIGIN), MAX_UPTIME_NANOS);
        return incarnation.scheduler().nowNanos() + NANO_TIME_ORIGIN + uptimeNanos;
    }

    @Replaces(System.class)
    public static long currentTimeMillis() {
        return TimeUnit.NANOSECONDS.toMillis(polled().epochNanos());
    }

    @Replaces(Instant.class)
    public static Instant now() {
        return Instant.ofEpochSecond(0, polled().epochNanos());
    }

    @Replaces(Clock.class)
    public static Clock systemUTC() {
        return new NodeClock(ZoneOffset.UTC);
    }

    @Replaces(Clock.class)
    public static Clock systemDefaultZone() {
        return system(systemDefault());
    }

    @Replaces(Clock.class)
    public static Clock system(ZoneId zone) {
        return new NodeClock(zone);
    }

    @Replaces(InstantSource.class)
    public static InstantSource system() {
        return systemUTC();
    }

    @Replaces(ZoneId.class)
    public static ZoneId systemDefault() {
        return Localization.zoneId();
    }

    @Replaces(TimeZone.class)
    public static TimeZone getDefault() {
        return Localization.timeZone();
    }

    @Replaces(Calendar.class)
    public static Calendar getInstance() {
        return getInstance(getDefault());
    }

    @Replaces(Calendar.class)
    public static Calendar getInstance(TimeZone zone) {
        return getInstance(zone, Localization.formatLocale());
    }

    @Replaces(Calendar.class)
    public static Calendar getInstance(TimeZone zone, Locale locale) {
        Calendar calendar = Calendar.getInstance(zone, locale);
        calendar.setTimeInMillis(currentTimeMillis());
        return calendar;
    }

    @Replaces(value = Date.class, delegates = true)
    public static String toString(Date date) {
        return date.getClass() == Date.class
                ? new GuestDateFormat("EEE MMM dd HH:mm:ss zzz yyyy", Locale.US).format(date)
                : date.toString();
    }

    /** Returns the time for an object that the JDK creates. This is no poll of the clock. */
    public static long epochMillis() {
        return TimeUnit.NANOSECONDS.toMillis(Incarnation.current().epochNanos());
    }

    private static Incarnation polled() {
        Incarnation incarnation = Incarnation.current();
        incarnation.scheduler().pollClock();
        return incarnation;
    }

    /** A calendar initialized with the node's time, time zone and locale. */
    @Replaces(GregorianCalendar.class)
    @SuppressWarnings("this-escape") // the JDK's constructors call the same setters
    public static class GuestCalendar extends GregorianCalendar {
        private static final long serialVersionUID = 1L;

        public GuestCalendar() {
            this(getDefault(), Localization.formatLocale());
        }

        public GuestCalendar(TimeZone zone) {
            this(zone, Localization.formatLocale());
        }

        public GuestCalendar(Locale locale) {
            this(getDefault(), locale);
        }

        public GuestCalendar(TimeZone zone, Locale locale) {
            super(zone, locale);
            setTimeInMillis(currentTimeMillis());
        }

        public GuestCalendar(int year, int month, int day) {
            this(year, month, day, 0, 0, 0);
        }

        public GuestCalendar(int year, int month, int day, int hour, int minute) {
            this(year, month, day, hour, minute, 0);
        }

        public GuestCalendar(int year, int month, int day, int hour, int minute, int second) {
            super(getDefault(), Localization.formatLocale());
            clear();
            set(year, month, day, hour, minute, second);
        }
    }

    /** A date format that uses the node's time zone and locale. */
    @Replaces(SimpleDateFormat.class)
    @SuppressWarnings("this-escape") // the method only passes the zone to the calendar
    public static class GuestDateFormat extends SimpleDateFormat {
        private static final long serialVersionUID = 1L;

        public GuestDateFormat() {
            this(((SimpleDateFormat) getDateTimeInstance(SHORT, SHORT, Localization.formatLocale())).toPattern());
        }

        public GuestDateFormat(String pattern) {
            this(pattern, Localization.formatLocale());
        }

        public GuestDateFormat(String pattern, Locale locale) {
            super(pattern, locale);
            setTimeZone(getDefault());
        }

        public GuestDateFormat(String pattern, DateFormatSymbols symbols) {
            this(pattern);
            setDateFormatSymbols(symbols);
        }
    }

    private static final class NodeClock extends Clock {
        private final ZoneId zone;

        NodeClock(ZoneId zone) {
            this.zone = zone;
        }

        @Override
        public ZoneId getZone() {
            return zone;
        }

        @Override
        public Clock withZone(ZoneId other) {
            return new NodeClock(other);
        }

        @Override
        public Instant instant() {
            return now();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return this == other || (other instanceof NodeClock clock && zone.equals(clock.zone));
        }

        @Override
        public int hashCode() {
            return zone.hashCode() + 1;
        }

        @Override
        public String toString() {
            return "SystemClock[" + zone + "]";
        }
    }
}
