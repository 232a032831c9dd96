package dev.lockstep.threads.jdk;

import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;

/** The default locales and time zone of an incarnation. Unless the guest or its properties choose others, they are en-US and UTC. */
public final class Localization {
    private Locale general;
    private Locale forDisplay;
    private Locale forFormats;

    /** Null until it is first needed, because a JVM reads {@code user.timezone} only then. */
    private @Nullable TimeZone zone;

    /** Takes the locales from the system properties with which the guest starts. */
    public Localization(Map<String, String> properties) {
        general = localeIn(properties, "", Locale.US);
        forDisplay = localeIn(properties, ".display", general);
        forFormats = localeIn(properties, ".format", general);
    }

    private static Locale localeIn(Map<String, String> properties, String suffix, Locale fallback) {
        String country = properties.getOrDefault("user.country" + suffix, fallback.getCountry());
        return Locale.of(
                properties.getOrDefault("user.language" + suffix, fallback.getLanguage()),
                properties.getOrDefault("user.region" + suffix, country),
                properties.getOrDefault("user.variant" + suffix, fallback.getVariant()));
    }

    /** Returns the default locale. */
    public static Locale locale() {
        return hasOwn() ? current().general : Locale.US;
    }

    /** Returns the default locale for formats. */
    public static Locale formatLocale() {
        return hasOwn() ? current().forFormats : Locale.US;
    }

    /** Returns the default locale for names that are displayed. */
    public static Locale displayLocale() {
        return hasOwn() ? current().forDisplay : Locale.US;
    }

    /** Returns a copy of the default time zone. */
    public static TimeZone timeZone() {
        return hasOwn() ? (TimeZone) sharedZone().clone() : TimeZone.getTimeZone(ZoneOffset.UTC);
    }

    /** Returns the default time zone. */
    public static ZoneId zoneId() {
        return hasOwn() ? sharedZone().toZoneId() : ZoneOffset.UTC;
    }

    /** Returns the default time zone itself, which the caller must not modify. */
    public static TimeZone sharedZone() {
        Localization own = current();
        if (own.zone == null) {
            String id = SystemProperties.getProperty("user.timezone");
            own.zone = TimeZone.getTimeZone(id == null || id.isEmpty() ? "UTC" : id);
            SystemProperties.setProperty("user.timezone", own.zone.getID());
        }
        return own.zone;
    }

    @Replaces(Locale.class)
    public static void setDefault(Locale locale) {
        setDefault(Locale.Category.DISPLAY, locale);
        setDefault(Locale.Category.FORMAT, locale);
        current().general = locale;
    }

    @Replaces(Locale.class)
    public static void setDefault(Locale.Category category, Locale locale) {
        Objects.requireNonNull(locale, "Can't set default locale to NULL");
        switch (category) {
            case DISPLAY -> current().forDisplay = locale;
            case FORMAT -> current().forFormats = locale;
        }
    }

    @Replaces(TimeZone.class)
    public static void setDefault(@Nullable TimeZone zone) {
        current().zone = zone == null ? null : (TimeZone) zone.clone();
    }

    /** The host also calls guest code, such as {@code toString} for a report. */
    private static boolean hasOwn() {
        return GuestRuntime.isGuestThread();
    }

    private static Localization current() {
        return Incarnation.current().service(Localization.class, () -> new Localization(Map.of()));
    }
}
