package dev.lockstep.threads.process;

import com.google.common.base.Throwables;
import dev.lockstep.threads.jdk.Localization;
import dev.lockstep.threads.substitution.Replaces;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.charset.StandardCharsets;
import java.text.DateFormat;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.MessageFormat;
import java.text.NumberFormat;
import java.time.format.DateTimeFormatter;
import java.time.format.DecimalStyle;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Date;
import java.util.Scanner;
import java.util.logging.Level;

/** Supplies the guest's locale and charset to the JDK methods that would use the machine's. */
public final class Formatting {
    /** Whether a class has its own {@code printf} or {@code format} without a locale, which must then be called. */
    private static final ClassValue<Boolean> FORMATS_BY_ITSELF = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return Arrays.stream(type.getMethods())
                    .anyMatch(method -> !method.getDeclaringClass().getModule().isNamed()
                            && (method.getName().equals("printf")
                                    || method.getName().equals("format"))
                            && Arrays.equals(
                                    method.getParameterTypes(), new Class<?>[] {String.class, Object[].class}));
        }
    };

    private Formatting() {}

    @Replaces(value = PrintStream.class, delegates = true)
    public static PrintStream printf(PrintStream out, String format, Object[] values) {
        return FORMATS_BY_ITSELF.get(out.getClass())
                ? callOverride(PrintStream.class, "printf", out, format, values)
                : out.printf(Localization.formatLocale(), format, values);
    }

    @Replaces(value = PrintStream.class, delegates = true)
    public static PrintStream format(PrintStream out, String format, Object[] values) {
        return FORMATS_BY_ITSELF.get(out.getClass())
                ? callOverride(PrintStream.class, "format", out, format, values)
                : out.format(Localization.formatLocale(), format, values);
    }

    @Replaces(value = PrintWriter.class, delegates = true)
    public static PrintWriter printf(PrintWriter out, String format, Object[] values) {
        return FORMATS_BY_ITSELF.get(out.getClass())
                ? callOverride(PrintWriter.class, "printf", out, format, values)
                : out.printf(Localization.formatLocale(), format, values);
    }

    @Replaces(value = PrintWriter.class, delegates = true)
    public static PrintWriter format(PrintWriter out, String format, Object[] values) {
        return FORMATS_BY_ITSELF.get(out.getClass())
                ? callOverride(PrintWriter.class, "format", out, format, values)
                : out.format(Localization.formatLocale(), format, values);
    }

    @Replaces(MessageFormat.class)
    public static String format(String pattern, Object[] values) {
        return new MessageFormat(pattern, Localization.formatLocale()).format(values);
    }

    @Replaces(value = ByteArrayOutputStream.class, delegates = true)
    public static String toString(ByteArrayOutputStream bytes) throws NoSuchMethodException {
        return bytes.getClass() == ByteArrayOutputStream.class
                        || bytes.getClass().getMethod("toString").getDeclaringClass() == ByteArrayOutputStream.class
                ? bytes.toString(StandardCharsets.UTF_8)
                : String.valueOf(bytes);
    }

    @Replaces(DecimalStyle.class)
    public static DecimalStyle ofDefaultLocale() {
        return DecimalStyle.of(Localization.formatLocale());
    }

    @Replaces(DateFormat.class)
    public static DateFormat getInstance() {
        return DateFormat.getDateTimeInstance(DateFormat.SHORT, DateFormat.SHORT, Localization.formatLocale());
    }

    @Replaces(Scanner.class)
    public static Scanner reset(Scanner scanner) {
        return scanner.reset().useLocale(Localization.formatLocale());
    }

    @Replaces(NumberFormat.class)
    public static NumberFormat getCompactNumberInstance() {
        return NumberFormat.getCompactNumberInstance(Localization.formatLocale(), NumberFormat.Style.SHORT);
    }

    @Replaces(Date.class)
    public static String toLocaleString(Date date) {
        return DateFormat.getDateTimeInstance(DateFormat.DEFAULT, DateFormat.DEFAULT, Localization.formatLocale())
                .format(date);
    }

    /** Returns the English name in every locale. */
    @Replaces(Level.class)
    public static String getLocalizedName(Level level) {
        return level.getName();
    }

    /** Calls the guest's override. The build forbids a direct call, because the JDK's own method uses the machine's locale. */
    private static <T> T callOverride(Class<T> type, String name, T out, String format, Object[] values) {
        try {
            return type.cast(MethodHandles.publicLookup()
                    .findVirtual(type, name, MethodType.methodType(type, String.class, Object[].class))
                    .asFixedArity()
                    .invoke(out, format, values));
        } catch (Throwable e) {
            Throwables.throwIfUnchecked(e);
            throw new IllegalStateException("cannot call " + name + " of " + out.getClass(), e);
        }
    }

    /** Returns the symbols of a {@code DecimalFormat} that is created without them. */
    public static DecimalFormatSymbols decimalSymbols() {
        return DecimalFormatSymbols.getInstance(Localization.formatLocale());
    }

    /** Returns the pattern of a {@code DecimalFormat} that is created without one. */
    public static String decimalPattern() {
        return ((DecimalFormat) NumberFormat.getNumberInstance(Localization.formatLocale())).toPattern();
    }

    /** Completes a new scanner. */
    public static void localizeScanner(Scanner scanner) {
        scanner.useLocale(Localization.formatLocale());
    }

    /** Completes a new builder. */
    public static void localizeBuilder(Calendar.Builder builder) {
        builder.setLocale(Localization.locale());
    }

    /** Returns a formatter with the guest's locale. */
    public static DateTimeFormatter localized(DateTimeFormatter formatter) {
        return formatter.withLocale(Localization.formatLocale());
    }
}
