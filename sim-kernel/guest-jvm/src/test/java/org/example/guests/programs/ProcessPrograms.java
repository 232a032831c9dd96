package org.example.guests.programs;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.beans.BeanInfo;
import java.beans.Introspector;
import java.beans.PropertyDescriptor;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.RuntimeMXBean;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.InvocationHandler;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.CookieManager;
import java.net.PasswordAuthentication;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.Timestamp;
import java.text.DateFormat;
import java.text.DecimalFormat;
import java.text.MessageFormat;
import java.text.NumberFormat;
import java.text.SimpleDateFormat;
import java.time.Clock;
import java.time.LocalDate;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Comparator;
import java.util.Date;
import java.util.Formatter;
import java.util.GregorianCalendar;
import java.util.Hashtable;
import java.util.List;
import java.util.ListResourceBundle;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.Scanner;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import javax.management.Attribute;
import javax.management.JMX;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerDelegate;
import javax.management.MBeanServerFactory;
import javax.management.NotificationEmitter;
import javax.management.ObjectName;
import javax.management.Query;
import javax.management.openmbean.CompositeData;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.directory.InitialDirContext;
import javax.naming.spi.InitialContextFactory;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.spi.LoginModule;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslServer;
import javax.security.sasl.SaslServerFactory;

/** Platform beans, MBean servers, process-wide settings and probes. A program that changes a default restores it. */
@SuppressWarnings({"deprecation", "removal", "DefaultCharset", "JavaTimeDefaultTimeZone", "BanJNDI"})
public final class ProcessPrograms {
    private ProcessPrograms() {}

    @SuppressWarnings("ReferenceEquality")
    public static Object beansAgreeWithTheProcess() throws Exception {
        RuntimeMXBean runtime = ManagementFactory.getRuntimeMXBean();
        long before = runtime.getUptime();
        Thread.sleep(20);
        ProcessHandle process = ProcessHandle.current();
        return List.of(
                runtime.getUptime() - before >= 19,
                Math.abs(runtime.getStartTime() + runtime.getUptime() - System.currentTimeMillis()) < 1000,
                runtime.getName().startsWith(process.pid() + "@"),
                runtime.getVmVersion().equals(System.getProperty("java.vm.version")),
                runtime.getSystemProperties().get("os.name").equals(System.getProperty("os.name")),
                runtime == ManagementFactory.getPlatformMXBean(RuntimeMXBean.class),
                ProcessHandle.of(process.pid()).equals(Optional.of(process)),
                process.info().startInstant().isPresent(),
                outcome(process::destroy),
                outcome(() -> ManagementFactory.getPlatformMXBean(MemoryPoolMXBean.class)));
    }

    public static Object machineByReflection() throws Exception {
        Object machine = ManagementFactory.getOperatingSystemMXBean();
        List<Object> positive = new ArrayList<>();
        for (String name : List.of(
                "getTotalPhysicalMemorySize",
                "getFreeMemorySize",
                "getMaxFileDescriptorCount",
                "getOpenFileDescriptorCount",
                "getProcessCpuTime")) {
            positive.add((long) UnixOperatingSystemMXBean.class.getMethod(name).invoke(machine) > 0);
            positive.add(machine.getClass().getMethod(name).getReturnType());
        }
        return positive;
    }

    public static Object memory() {
        List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
        LongSupplier collections = () -> collectors.stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
        long before = collections.getAsLong();
        System.gc();
        BufferPoolMXBean direct = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct"))
                .findFirst()
                .orElseThrow();
        ByteBuffer buffer = ByteBuffer.allocateDirect(1000);
        HotSpotDiagnosticMXBean options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return List.of(
                collections.getAsLong() > before,
                collectors.stream().allMatch(NotificationEmitter.class::isInstance),
                collectors.stream().allMatch(collector -> collector.getMemoryPoolNames().length > 0),
                ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getMax()
                        == Runtime.getRuntime().maxMemory(),
                ManagementFactory.getMemoryPoolMXBeans().stream()
                        .filter(pool -> pool.getType() == MemoryType.HEAP)
                        .count(),
                direct.getTotalCapacity() >= buffer.capacity(),
                options.getVMOption("ObjectAlignmentInBytes").getValue(),
                outcome(() -> options.getVMOption("Absent")));
    }

    public static Object threadThatWaitsForAMonitor() throws Exception {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        Object monitor = new Object();
        Thread waiter = new Thread(
                () -> {
                    synchronized (monitor) {
                        monitor.notifyAll();
                    }
                },
                "waiter");
        ThreadInfo info;
        synchronized (monitor) {
            waiter.start();
            while (waiter.getState() != Thread.State.BLOCKED) {
                Thread.sleep(1);
            }
            info = threads.getThreadInfo(waiter.getId(), 5);
        }
        waiter.join();
        return List.of(
                info.getThreadName(),
                info.getThreadState(),
                info.getLockInfo().getClassName(),
                info.getLockOwnerId() == Thread.currentThread().getId(),
                threads.getThreadInfo(waiter.getId()) == null,
                threads.getCurrentThreadCpuTime() > 0,
                threads.findDeadlockedThreads() == null,
                threads.getPeakThreadCount() >= 2,
                threads.dumpAllThreads(true, true)[0].toString().isEmpty());
    }

    public static Object platformBeansThroughTheServer() throws Exception {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        List<String> unreadable = new ArrayList<>();
        for (ObjectName name : server.queryNames(new ObjectName("java.lang:*"), null)) {
            String[] attributes = Arrays.stream(server.getMBeanInfo(name).getAttributes())
                    .map(MBeanAttributeInfo::getName)
                    .toArray(String[]::new);
            if (server.getAttributes(name, attributes).size() < attributes.length / 2) {
                unreadable.add(name.toString());
            }
        }
        CompositeData heap =
                (CompositeData) server.getAttribute(new ObjectName("java.lang:type=Memory"), "HeapMemoryUsage");
        ThreadMXBean threads = ManagementFactory.newPlatformMXBeanProxy(
                server, ManagementFactory.THREAD_MXBEAN_NAME, ThreadMXBean.class);
        return List.of(
                unreadable,
                (long) heap.get("used") > 0,
                threads.getThreadCount() > 0,
                (long) server.getAttribute(new ObjectName("java.lang:type=OperatingSystem"), "MaxFileDescriptorCount")
                        > 0,
                ManagementFactory.getPlatformMXBeans(server, GarbageCollectorMXBean.class)
                        .get(0)
                        .isValid(),
                MBeanServerFactory.findMBeanServer(null).contains(server));
    }

    public static Object ownBean() throws Exception {
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        ObjectName name = new ObjectName("example:type=Counter");
        List<Object> seen = new ArrayList<>();
        server.addNotificationListener(
                MBeanServerDelegate.DELEGATE_NAME,
                (notification, handback) -> seen.add(notification.getType() + notification.getSource()),
                null,
                null);
        seen.add(server.registerMBean(new Counter(), name));
        seen.add(outcome(() -> server.registerMBean(new Counter(), name)));
        seen.add(outcome(() -> server.registerMBean(new Object(), new ObjectName("example:type=Object"))));
        server.setAttribute(name, new Attribute("Count", 4));
        seen.add(server.invoke(name, "add", new Object[] {3}, new String[] {"int"}));
        seen.add(JMX.newMBeanProxy(server, name, CounterMBean.class).getCount());
        seen.add(outcome(() -> server.invoke(name, "add", new Object[] {-1}, new String[] {"int"})));
        seen.add(outcome(() -> server.getAttribute(name, "Absent")));
        seen.add(server.queryNames(new ObjectName("example:*"), Query.gt(Query.attr("Count"), Query.value(5))));
        seen.add(server.queryNames(null, Query.gt(Query.attr("Count"), Query.value(9))));
        seen.add(server.isInstanceOf(name, CounterMBean.class.getName()));
        server.unregisterMBean(name);
        seen.add(outcome(() -> server.getObjectInstance(name)));
        return seen;
    }

    public static Object defaultLocale() throws Exception {
        Locale original = Locale.getDefault();
        Locale.setDefault(Locale.GERMANY);
        try {
            StringWriter printed = new StringWriter();
            new PrintWriter(printed).printf("%,.2f", 1234.5);
            return List.of(
                    printed,
                    String.format("%.1f", 0.5),
                    new Formatter().format("%.1f", 0.5),
                    new DecimalFormat("0.0").format(0.5),
                    new DecimalFormat().format(1234.5),
                    NumberFormat.getPercentInstance().format(0.5),
                    MessageFormat.format("{0}", 1234.5),
                    new Scanner("1,5").nextDouble(),
                    new Scanner(new ByteArrayInputStream("2,5".getBytes(StandardCharsets.UTF_8))).nextDouble(),
                    DateTimeFormatter.ofPattern("MMMM").format(Month.MARCH),
                    DateTimeFormatter.ofLocalizedDate(FormatStyle.LONG).format(LocalDate.EPOCH),
                    new SimpleDateFormat("yyyy MMMM").format(new Date(1_000_000_000L)),
                    DateFormat.getDateInstance().format(new Date(40_000_000L)).length(),
                    Calendar.getInstance().getFirstDayOfWeek(),
                    Locale.FRANCE.getDisplayCountry(),
                    ResourceBundle.getBundle(Words.class.getName()).getString("yes"),
                    ResourceBundle.getBundle(Words.class.getName(), Locale.JAPAN)
                            .getString("yes"));
        } finally {
            Locale.setDefault(original);
        }
    }

    public static Object overriddenPrintf() {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text) {
            @Override
            public PrintWriter printf(String format, Object... values) {
                return append(format).append(Arrays.toString(values));
            }
        };
        out.printf("%s", "a").format("%s", "b");
        return text;
    }

    public static Object defaultTimeZone() {
        TimeZone original = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
        try {
            Date epoch = new Date(0);
            return List.of(
                    ZoneId.systemDefault(),
                    Clock.systemDefaultZone().getZone(),
                    ZonedDateTime.now().getZone(),
                    List.of(epoch).toString(),
                    epoch.toString(),
                    epoch.getHours(),
                    new Timestamp(0).toString(),
                    Timestamp.valueOf("2020-03-08 02:30:00").getTime(),
                    java.sql.Date.valueOf("2020-07-01").getTime(),
                    String.format("%tH", 0L),
                    DateFormat.getTimeInstance().getTimeZone().getID(),
                    new SimpleDateFormat("HH").format(epoch),
                    new GregorianCalendar(2020, 0, 1).getTimeInMillis(),
                    new Calendar.Builder().setDate(2020, 0, 1).build().getTimeInMillis());
        } finally {
            TimeZone.setDefault(original);
        }
    }

    public static Object urlHandlerFactory() throws Exception {
        Object before = outcome(() -> new URL("memory:a"));
        URL.setURLStreamHandlerFactory(protocol -> protocol.equals("memory")
                ? new URLStreamHandler() {
                    @Override
                    protected URLConnection openConnection(URL url) throws IOException {
                        throw new FileNotFoundException(url.getPath());
                    }
                }
                : null);
        List<Object> seen = new ArrayList<>(List.of(before, new URL("http://localhost/a"), new URL("file", "", "/a")));
        for (URL url : List.of(
                new URL("memory:/a"),
                new URL(new URL("memory:/a/b"), "c"),
                new URL("memory", "", "/d"),
                new URL("memory", "", -1, "/e"),
                URI.create("memory:/f").toURL())) {
            seen.add(url + " " + outcome(url::openStream));
        }
        seen.add(outcome(() -> {
            URL.setURLStreamHandlerFactory(protocol -> null);
            return "set twice";
        }));
        return seen;
    }

    public static Object networkDefaults() {
        Authenticator.setDefault(new Authenticator() {
            @Override
            protected PasswordAuthentication getPasswordAuthentication() {
                return new PasswordAuthentication(getRequestingPrompt(), new char[0]);
            }
        });
        CookieHandler cookies = new CookieManager();
        CookieHandler.setDefault(cookies);
        URLConnection.setDefaultUseCaches("memory", false);
        return List.of(
                Authenticator.requestPasswordAuthentication(null, 80, "http", "realm", "basic")
                        .getUserName(),
                cookies.equals(CookieHandler.getDefault()),
                URLConnection.getDefaultUseCaches("MEMORY"),
                URLConnection.getDefaultUseCaches("jar"),
                ProxySelector.getDefault().select(URI.create("http://localhost/")));
    }

    public static Object loginWithAConfigurationFile() throws Exception {
        Files.writeString(
                Path.of("jaas.conf"),
                "// a comment\nServer {\n" + Login.class.getName()
                        + " required user=\"${file.separator}a b\" debug=true;\n};");
        System.setProperty("java.security.auth.login.config", "jaas.conf");
        LoginContext context = new LoginContext("Server");
        context.login();
        return List.of(
                context.getSubject().getPublicCredentials(),
                Configuration.getConfiguration().getAppConfigurationEntry("Client") == null,
                outcome(() -> new LoginContext("Client")));
    }

    public static Object saslMechanismOfAnAddedProvider() throws Exception {
        Provider provider = new Provider("example", "1", "") {};
        provider.put("SaslServerFactory.EXAMPLE", Mechanism.class.getName());
        Security.addProvider(provider);
        return List.of(
                Sasl.createSaslServer("EXAMPLE", "test", null, null, null).getMechanismName(),
                Sasl.createSaslServer("ABSENT", "test", null, null, null) == null);
    }

    public static Object serialFilter() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(new BitSet());
        }
        ObjectInputFilter.Config.setSerialFilter(ObjectInputFilter.Config.createFilter("!java.util.BitSet"));
        return outcome(() -> new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject());
    }

    public static Object jdbcDriver() throws Exception {
        Connection connection = proxy(Connection.class, (self, method, arguments) -> "catalog");
        Driver driver = proxy(Driver.class, (self, method, arguments) -> switch (method.getName()) {
            case "connect" -> arguments[0].equals("jdbc:memory") ? connection : null;
            case "toString" -> "driver";
            default -> true;
        });
        DriverManager.registerDriver(driver);
        List<Object> seen = new ArrayList<>(List.of(
                DriverManager.getConnection("jdbc:memory", "user", "").getCatalog(),
                outcome(() -> DriverManager.getConnection("jdbc:absent"))));
        DriverManager.deregisterDriver(driver);
        seen.add(outcome(() -> DriverManager.getDriver("jdbc:memory")));
        return seen;
    }

    public static Object naming() throws Exception {
        Hashtable<String, String> environment =
                new Hashtable<>(Map.of(Context.INITIAL_CONTEXT_FACTORY, Names.class.getName()));
        InitialContext plain = new InitialContext();
        return List.of(
                outcome(() -> plain.lookup("java:comp/env")),
                outcome(plain::getEnvironment),
                outcome(() -> InitialContext.doLookup("a")),
                outcome(() -> new InitialDirContext().getAttributes("a")),
                new InitialContext(environment).lookup("a"),
                outcome(() -> new InitialContext(new Hashtable<>(Map.of(Context.INITIAL_CONTEXT_FACTORY, "Absent")))));
    }

    public static Object introspection() throws Exception {
        BeanInfo info = Introspector.getBeanInfo(Counter.class);
        return List.of(
                Arrays.stream(info.getPropertyDescriptors())
                        .map(PropertyDescriptor::getName)
                        .toList(),
                info.equals(Introspector.getBeanInfo(Counter.class)));
    }

    public static Object parallelArrays() {
        int[] numbers = new int[20_000];
        Arrays.parallelSetAll(numbers, i -> -i);
        Arrays.parallelSort(numbers);
        Arrays.parallelPrefix(numbers, Integer::sum);
        String[] words = {"b", "c", "a"};
        Arrays.parallelSort(words, Comparator.reverseOrder());
        Arrays.parallelPrefix(words, String::concat);
        return List.of(Arrays.hashCode(numbers), List.of(words));
    }

    public static Object absentProgram() {
        return List.of(
                outcome(() ->
                        new ProcessBuilder("./absent").directory(new File(".")).start()),
                outcome(() -> Runtime.getRuntime().exec("./absent -f")));
    }

    /** Returns the result, or the class of the exception. */
    private static Object outcome(Callable<?> call) {
        try {
            return call.call();
        } catch (Exception | Error e) {
            return e.getClass().getName();
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(java.lang.reflect.Proxy.newProxyInstance(
                ProcessPrograms.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    public interface CounterMBean {
        int getCount();

        void setCount(int count);

        int add(int amount);
    }

    public static final class Counter implements CounterMBean {
        private int count;

        @Override
        public int getCount() {
            return count;
        }

        @Override
        public void setCount(int count) {
            this.count = count;
        }

        @Override
        public int add(int amount) {
            count += Objects.checkIndex(amount, 10);
            return count;
        }
    }

    public static final class Words extends ListResourceBundle {
        @Override
        protected Object[][] getContents() {
            return new Object[][] {{"yes", "yes"}};
        }
    }

    public static final class Words_de extends ListResourceBundle {
        @Override
        protected Object[][] getContents() {
            return new Object[][] {{"yes", "ja"}};
        }
    }

    public static final class Names implements InitialContextFactory {
        @Override
        public Context getInitialContext(Hashtable<?, ?> environment) {
            return proxy(Context.class, (self, method, arguments) -> method.getName() + " " + arguments[0]);
        }
    }

    public static final class Mechanism implements SaslServerFactory {
        @Override
        public SaslServer createSaslServer(
                String mechanism, String protocol, String server, Map<String, ?> properties, CallbackHandler handler) {
            return proxy(SaslServer.class, (self, method, arguments) -> mechanism);
        }

        @Override
        public String[] getMechanismNames(Map<String, ?> properties) {
            return new String[] {"EXAMPLE"};
        }
    }

    public static final class Login implements LoginModule {
        @Override
        public void initialize(Subject subject, CallbackHandler handler, Map<String, ?> state, Map<String, ?> options) {
            subject.getPublicCredentials().add(new TreeMap<>(options).toString());
        }

        @Override
        public boolean login() {
            return true;
        }

        @Override
        public boolean commit() {
            return true;
        }

        @Override
        public boolean abort() {
            return true;
        }

        @Override
        public boolean logout() {
            return true;
        }
    }
}
