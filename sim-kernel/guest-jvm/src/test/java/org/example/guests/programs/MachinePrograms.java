package org.example.guests.programs;

import static java.lang.invoke.MethodType.methodType;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.ZoneOffset.UTC;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.net.HttpCookie;
import java.net.URL;
import java.text.DateFormat;
import java.text.MessageFormat;
import java.text.SimpleDateFormat;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.chrono.Chronology;
import java.time.chrono.HijrahDate;
import java.time.chrono.IsoChronology;
import java.time.chrono.JapaneseDate;
import java.time.format.DateTimeFormatter;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.Formatter;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.management.Notification;

/**
 * Checks that all ways to the clock, to an identity hash and to the standard input agree with each other. A guest's clock is years behind
 * that of the machine, so a way that reaches the machine disagrees.
 */
@SuppressWarnings({"JavaUtilDate", "deprecation", "ObjectToString", "ArrayHashCode", "JavaTimeDefaultTimeZone"})
public final class MachinePrograms {
    private MachinePrograms() {}

    private record Pair(Object first, int second, char third, byte fourth, long fifth) {}

    @Retention(RetentionPolicy.RUNTIME)
    private @interface Marked {
        Class<?> type();

        int[] numbers();
    }

    @Marked(type = String.class, numbers = 3)
    private static final class Items extends AbstractList<Object> {
        private final Object item;

        Items(Object item) {
            this.item = item;
        }

        @Override
        public Object get(int index) {
            return item;
        }

        @Override
        public int size() {
            return 1;
        }

        @Override
        public boolean equals(Object other) {
            return super.equals(other);
        }

        @Override
        public int hashCode() {
            return super.hashCode() + 1;
        }

        @Override
        public String toString() {
            return "items" + super.toString();
        }
    }

    private static final class Plain {}

    public static Object timesInAZone() {
        Function<ZoneId, ZonedDateTime> reference = ZonedDateTime::now;
        return areRecent(
                ZonedDateTime.now(UTC).toInstant(),
                OffsetDateTime.now(UTC).toInstant(),
                LocalDateTime.now(UTC).toInstant(UTC),
                reference.apply(UTC).toInstant(),
                Clock.tickMillis(UTC).instant(),
                Clock.tickSeconds(UTC).instant(),
                Clock.tickMinutes(UTC).instant(),
                Clock.offset(Clock.systemUTC(), Duration.ofSeconds(1)).instant(),
                InstantSource.system().withZone(UTC).instant());
    }

    public static Object datesOfChronologies() {
        Chronology chronology = Chronology.of("Minguo");
        long today = TimeUnit.MILLISECONDS.toDays(System.currentTimeMillis());
        return Stream.of(
                        LocalDate.now(UTC),
                        Year.now(UTC).atDay(1),
                        YearMonth.now(UTC).atDay(1),
                        chronology.dateNow(),
                        chronology.dateNow(UTC),
                        IsoChronology.INSTANCE.dateNow(),
                        JapaneseDate.now(),
                        HijrahDate.now(UTC))
                .map(date -> Math.abs(date.toEpochDay() - today) < 370)
                .toList();
    }

    public static Object calendarsAndCenturies() {
        Function<DateFormat, Instant> endOfCentury = format -> ((SimpleDateFormat) format)
                .get2DigitYearStart()
                .toInstant()
                .atZone(UTC)
                .plusYears(80)
                .toInstant();
        return areRecent(
                Calendar.getInstance(Locale.FRANCE).toInstant(),
                new GregorianCalendar().toInstant(),
                endOfCentury.apply(new SimpleDateFormat("yy")),
                endOfCentury.apply(DateFormat.getDateInstance()),
                endOfCentury.apply(DateFormat.getDateTimeInstance(DateFormat.SHORT, DateFormat.SHORT, Locale.US)));
    }

    public static Object timesThroughReflection() throws Throwable {
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        return areRecent(
                Date.class.getConstructor().newInstance().toInstant(),
                Date.class.newInstance().toInstant(),
                ((Date) lookup.findConstructor(Date.class, methodType(void.class))
                                .invoke())
                        .toInstant(),
                ((ZonedDateTime) ZonedDateTime.class.getMethod("now").invoke(null)).toInstant(),
                ((ZonedDateTime) lookup.findStatic(
                                        ZonedDateTime.class, "now", methodType(ZonedDateTime.class, ZoneId.class))
                                .invoke(UTC))
                        .toInstant());
    }

    public static Object reflectionReportsTheExceptionOfAnAdaptedConstructor() throws Exception {
        try {
            return URL.class.getConstructor(String.class).newInstance("no protocol");
        } catch (InvocationTargetException e) {
            return e.getCause().getClass();
        }
    }

    public static Object logRecords() {
        LogRecord first = new LogRecord(Level.INFO, "first");
        LogRecord second = new LogRecord(Level.INFO, "second") {};
        return List.of(
                areRecent(first.getInstant(), Instant.ofEpochMilli(second.getMillis())),
                second.getSequenceNumber() - first.getSequenceNumber(),
                first.getLongThreadID() == Thread.currentThread().getId());
    }

    public static Object timesOfArchiveEntries() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JarOutputStream jar = new JarOutputStream(bytes, new Manifest())) {
            jar.putNextEntry(new ZipEntry("entry"));
        }
        List<Object> entries = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                entries.add(entry.getName()
                        + areRecent(entry.getTimeLocal().toInstant(UTC))
                        + Arrays.toString(entry.getExtra()));
            }
        }
        return entries;
    }

    public static Object cookiesExpire() {
        HttpCookie cookie = new HttpCookie("name", "value");
        Outcomes outcomes = new Outcomes().of(cookie::hasExpired);
        for (long seconds : new long[] {0, 1000}) {
            cookie.setMaxAge(seconds);
            outcomes.of(cookie::hasExpired);
        }
        String expiry = DateTimeFormatter.RFC_1123_DATE_TIME.format(
                ZonedDateTime.now(UTC).plusMinutes(90));
        return outcomes.of(
                () -> HttpCookie.parse("a=b; Expires=" + expiry).get(0).getMaxAge() / 3600);
    }

    public static Object recordsThatALoggerCreates() {
        List<Instant> times = new ArrayList<>();
        new Logger("own", null) {
            @Override
            public void log(LogRecord record) {
                times.add(record.getInstant());
            }
        }.severe("message");
        return areRecent(times.get(0), Instant.ofEpochMilli(new Notification("type", "source", 1).getTimeStamp()));
    }

    public static Object clocksAreValues() {
        return List.of(Clock.systemUTC().equals(Clock.system(UTC)), Clock.systemUTC(), Clock.tickSeconds(UTC));
    }

    public static Object generatorsByName() {
        return new Outcomes()
                .of(() -> RandomGenerator.of("L64X128MixRandom").getClass().getSimpleName())
                .of(() -> RandomGenerator.getDefault().nextInt(1))
                .of(() -> RandomGenerator.JumpableGenerator.of("Xoshiro256PlusPlus")
                        .jumpDistance())
                .of(() -> RandomGenerator.JumpableGenerator.of("Random"))
                .of(() -> RandomGenerator.of("absent"))
                .of(() -> RandomGeneratorFactory.of("Random").create(7).nextLong());
    }

    public static Object textsShowTheIdentityHash() {
        Runnable lambda = () -> {};
        List<Object> texts = new ArrayList<>();
        for (Object object : List.of(
                new Object(),
                new Plain(),
                new int[0],
                lambda,
                new StringWriter().getBuffer().chars())) {
            String text = object.getClass().getName() + "@" + Integer.toHexString(System.identityHashCode(object));
            texts.add(textsOf(object).stream()
                    .map(each -> each.replace(text, "#"))
                    .toList());
        }
        return texts;
    }

    private static List<String> textsOf(Object object) {
        StringWriter printed = new StringWriter();
        new PrintWriter(printed).printf("%s", object).print(object);
        Supplier<String> reference = object::toString;
        Map<Object, Object> map = Map.of("key", object);
        return List.of(
                "" + object,
                object.toString(),
                reference.get(),
                String.valueOf(object),
                Objects.toString(object, "absent"),
                new StringBuffer().insert(0, object).toString(),
                Arrays.toString(new Object[] {object, null}),
                Arrays.deepToString(new Object[] {new Object[] {List.of(object)}, new int[] {1}}),
                String.format("%s %d", object, 1),
                "%s".formatted(List.of(object)),
                new Formatter().format("%s", object).toString(),
                MessageFormat.format("{0}", object),
                new MessageFormat("{0}").format(new Object[] {object}),
                printed.toString(),
                new AssertionError(object).getMessage(),
                "" + List.of(Optional.of(object), new AtomicReference<>(object), Map.entry(1, object), Set.of(object)),
                "" + List.of(map, new HashMap<>(map), new TreeMap<>(map), new ConcurrentHashMap<>(map)),
                "" + List.of(new LinkedHashMap<>(map).entrySet(), new CopyOnWriteArrayList<>(map.values())),
                "" + Collections.unmodifiableList(new Items(object)),
                "" + new Pair(object, 1, 'c', (byte) 2, 3));
    }

    public static Object textsOfContainersThatContainThemselves() {
        List<Object> list = new ArrayList<>();
        list.add(list);
        Map<Object, Object> map = new LinkedHashMap<>();
        map.put("self", map);
        Object[] array = new Object[1];
        array[0] = array;
        return list + " " + map + " " + Arrays.deepToString(array) + Optional.empty();
    }

    public static Object textsThroughReflection() throws Throwable {
        Object object = new Object();
        return Stream.of(
                        Object.class.getMethod("toString").invoke(object),
                        String.class.getMethod("valueOf", Object.class).invoke(null, object),
                        MethodHandles.lookup()
                                .findVirtual(Object.class, "toString", methodType(String.class))
                                .invoke(object))
                .map(object.toString()::equals)
                .toList();
    }

    public static Object hashesFollowTheirFormulas() throws Exception {
        List<Object> agreements = new ArrayList<>();
        for (Object object : List.of(new Object(), new Plain(), new int[0], String.class, TimeUnit.DAYS)) {
            int hash = System.identityHashCode(object);
            agreements.add(List.of(
                    object.hashCode() - hash,
                    Objects.hash(object) - hash,
                    Arrays.deepHashCode(new Object[] {new Object[] {List.of(object)}}) - hash,
                    List.of(object).hashCode() - hash,
                    new Items(object).hashCode() - hash,
                    Optional.of(object).hashCode() - hash,
                    Map.entry(0, object).hashCode() - hash,
                    (int) ArrayList.class.getMethod("hashCode").invoke(new ArrayList<>(List.of(object))) - hash,
                    String.format("%h", object).equals(Integer.toHexString(hash))));
        }
        return agreements;
    }

    public static Object hashesOfTypesAndAnnotations() {
        ParameterizedType type = (ParameterizedType) Items.class.getGenericSuperclass();
        int ofMembers = ((127 * "type".hashCode()) ^ String.class.hashCode())
                + ((127 * "numbers".hashCode()) ^ Arrays.hashCode(new int[] {3}));
        return List.of(
                type.hashCode() == (Arrays.hashCode(type.getActualTypeArguments()) ^ AbstractList.class.hashCode()),
                Items.class.getAnnotation(Marked.class).hashCode() == ofMembers);
    }

    @SuppressWarnings("ReferenceEquality")
    public static Object standardInput() throws Throwable {
        InputStream original = System.in;
        Outcomes outcomes = new Outcomes().of(original::read).of(original::available);
        System.setIn(new ByteArrayInputStream("ab".getBytes(UTF_8)));
        try {
            Object ofHandle = MethodHandles.lookup()
                    .findStaticGetter(System.class, "in", InputStream.class)
                    .invoke();
            return outcomes.of(() -> System.in.read())
                    .of(() -> System.class.getField("in").get(null) == System.in)
                    .of(() -> System.class.getField("out").get(null) == System.out)
                    .of(() -> ofHandle == System.in);
        } finally {
            System.setIn(original);
        }
    }

    /** Allows for time zones. */
    private static List<Boolean> areRecent(Instant... instants) {
        return Stream.of(instants)
                .map(instant -> Duration.between(instant, Instant.now()).abs().toDays() < 2)
                .toList();
    }
}
