package dev.lockstep.threads.jdk;

import com.google.common.collect.MapMaker;
import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Privileged;
import dev.lockstep.threads.substitution.Replaces;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpCookie;
import java.text.DateFormat;
import java.text.SimpleDateFormat;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Calendar;
import java.util.Collections;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.logging.LogRecord;
import java.util.zip.ZipEntry;
import org.jspecify.annotations.Nullable;

/** Gives the node's time to the JDK objects that would read the machine's clock by themselves. */
public final class CurrentTime {
    /** A two-digit year lies at most this many years in the past. */
    private static final int CENTURY_START_YEARS = 80;

    private final Set<LogRecord> stampedRecords = Collections.newSetFromMap(
            new MapMaker().concurrencyLevel(1).weakKeys().makeMap());
    private long logRecords;

    private CurrentTime() {}

    @Replaces(Clock.class)
    public static Clock tickMillis(ZoneId zone) {
        return Clock.tick(Clocks.system(zone), Duration.ofMillis(1));
    }

    @Replaces(Clock.class)
    public static Clock tickSeconds(ZoneId zone) {
        return Clock.tick(Clocks.system(zone), Duration.ofSeconds(1));
    }

    @Replaces(Clock.class)
    public static Clock tickMinutes(ZoneId zone) {
        return Clock.tick(Clocks.system(zone), Duration.ofMinutes(1));
    }

    @Replaces(Calendar.class)
    public static Calendar getInstance(Locale locale) {
        return Clocks.getInstance(Clocks.getDefault(), locale);
    }

    @Replaces(Properties.class)
    public static void save(Properties properties, OutputStream out, @Nullable String comments) {
        try {
            PropertiesFiles.store(properties, out, comments);
        } catch (IOException ignored) {
            // as in the JDK
        }
    }

    /** The JDK's own zones would look for daylight saving time after the machine's date. */
    @Replaces(value = TimeZone.class, delegates = true)
    public static boolean observesDaylightTime(TimeZone zone) {
        if (zone instanceof SimpleTimeZone || zone.getClass().getClassLoader() != null) {
            return zone.observesDaylightTime();
        }
        ZoneRules rules = zone.toZoneId().getRules();
        Instant now = Instant.ofEpochMilli(Clocks.epochMillis());
        return zone.useDaylightTime()
                || rules.isDaylightSavings(now)
                || rules.getTransitions().stream()
                        .map(ZoneOffsetTransition::getInstant)
                        .anyMatch(instant -> instant.isAfter(now) && rules.isDaylightSavings(instant));
    }

    /** Sets the creation time of a new cookie. */
    public static void stampCookie(HttpCookie cookie) {
        Cookies.register(cookie);
    }

    /** Sets the century of a new format's two-digit years, and with it the time of its calendar. */
    public static void stampFormat(DateFormat format) {
        if (format instanceof SimpleDateFormat simple) {
            Calendar start = (Calendar) simple.getCalendar().clone();
            start.setTimeInMillis(Clocks.epochMillis());
            start.add(Calendar.YEAR, -CENTURY_START_YEARS);
            simple.set2DigitYearStart(start.getTime());
        }
    }

    /** Sets the time, the sequence number and the thread of a record, once. Avoids the setters, because a subclass may not be constructed yet. */
    public static void stampLogRecord(@Nullable LogRecord record) {
        CurrentTime state = Incarnation.current().service(CurrentTime.class, CurrentTime::new);
        if (record != null && state.stampedRecords.add(record)) {
            long thread = GuestThread.currentThread().threadId();
            Privileged.write(
                    record,
                    "instant",
                    Instant.ofEpochSecond(0, Incarnation.current().epochNanos()));
            Privileged.write(record, "sequenceNumber", state.logRecords++);
            Privileged.write(record, "threadID", (int) thread);
            Privileged.write(record, "longThreadID", thread);
        }
    }

    /** Sets the time of a new {@code javax.management.Notification}. */
    public static void stampNotification(Object notification) {
        Privileged.write(notification, "timeStamp", Clocks.epochMillis());
    }

    /** Replaces the parts of a new {@code java.rmi.server.UID}. */
    public static void stampUid(Object uid) {
        Privileged.write(uid, "unique", (int) Randomness.seed());
        Privileged.write(uid, "time", Clocks.epochMillis());
        Privileged.write(uid, "count", (short) Randomness.seed());
    }

    /** Replaces the parts of a new {@code java.rmi.dgc.VMID}. */
    public static void stampVmid(Object vmid) {
        Privileged.write(vmid, "addr", Randomness.getSeed(Long.BYTES));
        stampUid(Objects.requireNonNull(Privileged.read(vmid, "uid")));
    }

    /** Replaces the parts of a new {@code java.rmi.server.ObjID}. */
    public static void stampObjId(Object id) {
        Privileged.write(id, "objNum", Randomness.seed());
        stampUid(Objects.requireNonNull(Privileged.read(id, "space")));
    }

    /** Sets the time of an entry that is about to be written, unless it has one. */
    public static ZipEntry stamped(ZipEntry entry) {
        if (entry.getTime() == -1) {
            entry.setTimeLocal(LocalDateTime.now(Clocks.systemDefaultZone()));
        }
        return entry;
    }

    /** Does what the constructor that takes a manifest does. */
    public static void writeManifest(JarOutputStream jar, Manifest manifest) throws IOException {
        jar.putNextEntry(stamped(new ZipEntry(JarFile.MANIFEST_NAME)));
        manifest.write(new BufferedOutputStream(jar));
        jar.closeEntry();
    }
}
