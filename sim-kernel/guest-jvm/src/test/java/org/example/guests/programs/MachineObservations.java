package org.example.guests.programs;

import java.io.ByteArrayOutputStream;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.text.SimpleDateFormat;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Properties;
import java.util.TimeZone;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Values that would show the machine or the JVM's earlier work. */
@SuppressWarnings({"JavaUtilDate", "deprecation", "JavaTimeDefaultTimeZone"})
public final class MachineObservations {
    private MachineObservations() {}

    public static Object generatedClassesInMessagesAndStacks() {
        Runnable lambda = () -> {};
        Object proxy = Proxy.newProxyInstance(
                MachineObservations.class.getClassLoader(),
                new Class<?>[] {Supplier.class},
                (self, method, arguments) -> Arrays.toString(new Throwable().getStackTrace()));
        List<Object> texts = new ArrayList<>(
                List.of(((Supplier<?>) proxy).get(), proxy.getClass().getCanonicalName()));
        for (Object generated : List.of(lambda, proxy)) {
            try {
                texts.add((String) generated);
            } catch (ClassCastException e) {
                texts.add(e.getMessage());
            }
        }
        return texts;
    }

    public static Object times() {
        ZoneId zone = ZoneId.of("Asia/Tokyo");
        return List.of(
                System.currentTimeMillis(),
                ZonedDateTime.now(),
                LocalTime.now(zone),
                OffsetTime.now(zone),
                MonthDay.now(zone),
                Calendar.getInstance().getTimeInMillis());
    }

    public static Object textsOfDates() {
        Date date = new Date();
        return date + " " + List.of(date) + String.format(" %s", date);
    }

    public static Object twoDigitYears() throws Exception {
        return new SimpleDateFormat("yy").parse("42").getTime();
    }

    /** This zone last had daylight saving time in 2022. */
    public static Object daylightSavingTime() {
        return TimeZone.getTimeZone("America/Mexico_City").observesDaylightTime();
    }

    public static Object logRecord() {
        LogRecord record = new LogRecord(Level.INFO, "");
        return List.of(record.getInstant(), record.getSequenceNumber(), record.getLongThreadID());
    }

    public static Object archive() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("entry"));
        }
        return Arrays.toString(bytes.toByteArray());
    }

    public static Object storedProperties() throws Exception {
        StringWriter text = new StringWriter();
        new Properties().store(text, null);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new Properties().save(bytes, null);
        return text + " " + bytes;
    }

    /** A quarter of the witnesses mistake this number for a prime. */
    public static Object weakPrimalityTests() {
        return IntStream.range(0, 40)
                .mapToObj(i -> BigInteger.valueOf(12_403).isProbablePrime(1))
                .toList();
    }

    @SuppressWarnings("ObjectToString") // there must be no console
    public static Object standardInput() throws Exception {
        return System.in.read() + " " + System.console();
    }

    public static Object messageOfAFailedCast() {
        Object object = new MachineObservations();
        try {
            return (String) object;
        } catch (ClassCastException e) {
            return e.getMessage();
        }
    }
}
