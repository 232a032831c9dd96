package dev.lockstep.threads.loader;

import static dev.lockstep.threads.loader.CallAdapters.after;
import static dev.lockstep.threads.loader.CallAdapters.algorithm;
import static dev.lockstep.threads.loader.CallAdapters.appending;
import static dev.lockstep.threads.loader.CallAdapters.before;
import static dev.lockstep.threads.loader.CallAdapters.completing;
import static dev.lockstep.threads.loader.CallAdapters.converting;
import static dev.lockstep.threads.loader.CallAdapters.inherited;
import static dev.lockstep.threads.loader.CallAdapters.instead;
import static dev.lockstep.threads.loader.CallAdapters.packed;
import static dev.lockstep.threads.loader.CallAdapters.retyping;
import static dev.lockstep.threads.loader.CallAdapters.sequential;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;

import dev.lockstep.threads.files.FileNames;
import dev.lockstep.threads.files.XmlFiles;
import dev.lockstep.threads.http.Urls;
import dev.lockstep.threads.jdk.Clocks;
import dev.lockstep.threads.jdk.CurrentTime;
import dev.lockstep.threads.jdk.IdentityHashes;
import dev.lockstep.threads.jdk.Localization;
import dev.lockstep.threads.jdk.PropertiesTable;
import dev.lockstep.threads.jdk.Randomness;
import dev.lockstep.threads.jdk.StandardStreams;
import dev.lockstep.threads.jdk.SystemProperties;
import dev.lockstep.threads.jdk.Texts;
import dev.lockstep.threads.loader.CallAdapters.Adapter;
import dev.lockstep.threads.management.PlatformBeans;
import dev.lockstep.threads.net.HostNames;
import dev.lockstep.threads.process.Formatting;
import dev.lockstep.threads.reflection.MemberOrder;
import dev.lockstep.threads.reflection.ReflectiveCalls;
import dev.lockstep.threads.security.Algorithms;
import dev.lockstep.threads.security.DefaultRandomness;
import java.text.DateFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.zip.ZipEntry;
import javax.security.auth.kerberos.KerberosPrincipal;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The JDK calls that a static substitute cannot handle: constructors, overloads of many arities, caller-sensitive methods, and calls
 * that silently use a setting, the clock or an identity hash of the host's JVM.
 *
 * <p>A row has a condition on the call, a {@link MemberPattern} for the method, and the {@linkplain CallAdapters code}. An
 * {@code adapt} row applies to a JDK call without a substitute, which is then not {@linkplain RejectedCalls rejected}. A
 * {@code filter} row applies afterwards, to whatever the call has become. Of each kind, the first matching row that returns code wins.
 */
final class CallTable {
    private static final Predicate<Call> ON_WINDOWS = call -> FileNames.IS_WINDOWS_HOST;
    private static final Predicate<Call> SUPER = call -> call.instruction().getOpcode() == INVOKESPECIAL;
    private static final Predicate<Call> VIRTUAL = call -> call.instruction().getOpcode() == INVOKEVIRTUAL
            || call.instruction().getOpcode() == INVOKEINTERFACE;

    private static final String ARRAYS = "java/util/Arrays";
    private static final String CLASS = "java/lang/Class";
    private static final String FORMATTER = "java/util/Formatter";
    private static final String SCANNER = "java/util/Scanner";
    private static final String STRING = "java/lang/String";

    private static final MethodInsnNode FORMAT = Bytecode.call(Localization.class, "formatLocale");
    private static final MethodInsnNode CHARSET = Bytecode.call(SystemProperties.class, "defaultCharset");
    private static final Adapter NEW_SCANNER = completing(Formatting.class, "localizeScanner");

    private static final Rows ADAPTERS = new Rows();
    private static final Rows FILTERS = new Rows();

    static {
        addClocksAndRandomness();
        addTimestamps();
        addFormats();
        addLocales();
        addStreams();
        addFiles();
        addNetwork();
        addSecurity();
        addCollections();
        addReflection();
        addIdentityHashes();
    }

    private CallTable() {}

    /** Returns the code that replaces a JDK call without a substitute, or null if no row applies. */
    static @Nullable InsnList adapted(Call call) {
        return ADAPTERS.apply(call);
    }

    /** Returns the final code for a call, or null to leave the call unchanged. */
    static @Nullable InsnList filtered(Call call) {
        InsnList code = FILTERS.apply(call);
        return code == null ? call.replacement() : code;
    }

    private static void addClocksAndRandomness() {
        MethodInsnNode clock = Bytecode.call(Clocks.class, "systemDefaultZone");
        Predicate<Call> ofTime = call -> call.jdkClass().startsWith("java/time/");
        adapt(in("java/util/Date"), "<init>()", appending(Bytecode.call(Clocks.class, "currentTimeMillis")));
        adapt(
                call -> call.jdkClass().matches("java/time/(Local|Zoned|Offset|Year|Month)\\w*"),
                "now()",
                appending(clock));
        adapt(ofTime, "{now,dateNow}()", appending(clock));
        adapt(ofTime, "{now,dateNow}(ZoneId)", CallAdapters::zonedClock);
        adapt(in("java/util/SplittableRandom"), "<init>()", appending(Bytecode.call(Randomness.class, "seed")));
        adapt(in("java/util/Properties"), "<init>({,int,Properties})", completing(PropertiesTable.class, "install"));
    }

    private static void addTimestamps() {
        filter(in("java/text/SimpleDateFormat"), "<init>", stamping("stampFormat"));
        filter(
                returning("Ljava/text/DateFormat;").and(call -> call.host() != null),
                "get{,Date,Time,DateTime}Instance",
                stamping("stampFormat"));
        filter(in("java/util/logging/LogRecord"), "<init>", stamping("stampLogRecord"));
        filter(in("java/net/HttpCookie"), "<init>", stamping("stampCookie"));
        filter(
                in(
                                "javax/management/Notification",
                                "javax/management/MBeanServerNotification",
                                "javax/management/remote/JMXConnectionNotification")
                        .and(call -> !call.descriptor().contains("JJ")),
                "<init>",
                stamping("stampNotification"));
        filter(in("javax/management/MBeanServerDelegate"), "<init>", completing(PlatformBeans.class, "stampServerId"));
        filter(in("java/rmi/server/UID"), "<init>()", stamping("stampUid"));
        filter(in("java/rmi/server/ObjID"), "<init>()", stamping("stampObjId"));
        filter(in("java/rmi/dgc/VMID"), "<init>", stamping("stampVmid"));
        filter(in("java/util/jar/JarOutputStream"), "<init>(OutputStream Manifest)", CallAdapters::jarWithManifest);
        filter(
                under("java/util/zip/ZipOutputStream"),
                "putNextEntry",
                converting(ZipEntry.class, CurrentTime.class, "stamped"));
    }

    private static void addFormats() {
        Adapter localized = appending(FORMAT);
        MethodInsnNode symbols = Bytecode.call(Formatting.class, "decimalSymbols");
        MethodInsnNode pattern = Bytecode.call(Formatting.class, "decimalPattern");
        MethodInsnNode zone = Bytecode.call(Localization.class, "timeZone");
        LdcInsnNode style = new LdcInsnNode(DateFormat.DEFAULT);
        adapt(under("java/text/NumberFormat"), "get{,Number,Integer,Currency,Percent}Instance()", localized);
        adapt(in("java/text/DecimalFormat"), "<init>(String)", appending(symbols));
        adapt(in("java/text/DecimalFormat"), "<init>()", appending(pattern, symbols));
        adapt(under("java/text/DecimalFormatSymbols"), "{<init>,getInstance}()", localized);
        adapt(under("java/text/DateFormatSymbols"), "{<init>,getInstance}()", localized);
        adapt(in("java/text/MessageFormat"), "<init>(String)", localized);
        adapt(under("java/text/DateFormat"), "get{Date,Time,DateTime}Instance({int,int int})", localized);
        adapt(under("java/text/DateFormat"), "get{Date,Time}Instance()", appending(style, FORMAT));
        adapt(under("java/text/DateFormat"), "getDateTimeInstance()", appending(style, style, FORMAT));
        adapt(in("java/time/format/DateTimeFormatter"), "ofPattern(String)", localized);
        adapt(
                in("java/time/format/DateTimeFormatter"),
                "ofLocalized{Date,Time,DateTime,Pattern}",
                after(Formatting.class, "localized"));
        adapt(in("java/time/format/DateTimeFormatterBuilder"), "toFormatter()", localized);
        adapt(in("java/util/Calendar"), "<init>()", appending(zone, FORMAT));
        adapt(in("java/util/Calendar$Builder"), "<init>()", completing(Formatting.class, "localizeBuilder"));
    }

    private static void addLocales() {
        Adapter localized = appending(Bytecode.call(Localization.class, "locale"));
        Adapter displayed = appending(Bytecode.call(Localization.class, "displayLocale"));
        MethodInsnNode locale = new MethodInsnNode(
                INVOKESTATIC, Type.getInternalName(SystemProperties.class), "getDefault", "()Ljava/util/Locale;");
        adapt(in(STRING), "to{Lower,Upper}Case()", appending(locale));
        adapt(under("java/text/Collator"), "getInstance()", localized);
        adapt(under("java/text/BreakIterator"), "get{Word,Line,Character,Sentence}Instance()", localized);
        adapt(in("java/util/Locale"), "getDisplay{Name,Language,Script,Country,Variant}()", displayed);
        adapt(in("java/util/Currency"), "get{Symbol,DisplayName}()", displayed);
        adapt(under("java/util/TimeZone"), "getDisplayName({,boolean int})", displayed);
    }

    private static void addStreams() {
        Adapter encoded = appending(CHARSET);
        adapt(in(STRING), "{getBytes(),<init>(byte[]),<init>(byte[] int int)}", encoded);
        adapt(in("java/io/InputStreamReader"), "<init>(InputStream)", encoded);
        adapt(in("java/io/OutputStreamWriter"), "<init>(OutputStream)", encoded);
        adapt(in("java/net/URLEncoder", "java/net/URLDecoder"), "{encode,decode}(String)", encoded);
        adapt(in(FORMATTER), "<init>({,Appendable,OutputStream String})", appending(FORMAT));
        adapt(in(FORMATTER), "<init>(OutputStream)", appending(CHARSET, FORMAT));
        adapt(
                in(FORMATTER),
                "<init>(PrintStream)",
                call -> appending(FORMAT).adapt(call.overload(Type.getType(Appendable.class))));
        adapt(in(SCANNER), "<init>({String,Readable})", NEW_SCANNER);
        adapt(in(SCANNER), "<init>({InputStream,ReadableByteChannel,Path} {String,Charset})", NEW_SCANNER);
        adapt(in(SCANNER), "<init>({InputStream,ReadableByteChannel,Path})", appending(NEW_SCANNER, CHARSET));
    }

    private static void addFiles() {
        Class<?> files = FileArguments.class;
        MethodInsnNode charset = Bytecode.call(files, "charset");
        MethodInsnNode locale = Bytecode.call(files, "locale");
        String source = "javax/xml/transform/stream/StreamSource";
        adapt(in(SCANNER), "<init>(File)", NEW_SCANNER.around(retyping(files, "input", charset)));
        adapt(in(SCANNER), "<init>(File {String,Charset})", NEW_SCANNER.around(retyping(files, "input")));
        adapt(in(FORMATTER), "<init>({File,String})", retyping(files, "output", charset, locale));
        adapt(in(FORMATTER), "<init>({File,String} String)", retyping(files, "output", locale));
        adapt(in(FORMATTER), "<init>({File,String} * Locale)", retyping(files, "output"));
        adapt(in(source), "<init>(File)", retyping(XmlFiles.class, "systemIdOf"));
        adapt(in(source, "org/xml/sax/InputSource"), "<init>(String)", retyping(XmlFiles.class, "absolute"));
        filter(ON_WINDOWS.and(in("java/io/File")), "get{Path,Parent}()", after(FileNames.class, "withSlashes"));
        filter(
                ON_WINDOWS.and(in("java/io/File")),
                "isAbsolute()",
                call -> Bytecode.list(Bytecode.call(FileNames.class, "isAbsolute")));
    }

    private static void addNetwork() {
        // the constructor would query the name service
        adapt(in("java/net/InetSocketAddress"), "<init>(String int)", retyping(HostNames.class, "resolve"));
        adapt(in("java/net/URL"), "<init>({,URL }String)", CallAdapters::urlOfText);
        adapt(in("java/net/URL"), "<init>(String String {,int }String)", CallAdapters::urlOfParts);
        adapt(in("java/net/URL"), "<init>", CallAdapters::url);
        adapt(in("java/net/URL"), "of", after(Urls.class, "resolved"));
        adapt(in("java/net/URI"), "toURL", after(Urls.class, "resolved"));
        adapt(
                in("javax/management/remote/JMXServiceURL"),
                "<init>(String String int{, String})",
                CallAdapters::jmxAddress);
        // NamingContexts has created the receiver, and rejects the providers that would reach the network
        adapt(
                under(
                        "javax/naming/InitialContext",
                        "javax/naming/directory/InitialDirContext",
                        "javax/naming/ldap/InitialLdapContext"),
                "*",
                Call::code);
    }

    private static void addSecurity() {
        Predicate<Call> ofEngine = call -> Algorithms.isEngine(call.jdkClass());
        adapt(ofEngine, "getInstance(String)", algorithm("ofAnyProvider"));
        adapt(ofEngine, "getInstance(String String)", algorithm("ofNamedProvider"));
        adapt(ofEngine, "getInstance(String Provider)", algorithm("ofProvider"));

        // the overloads that take a generator come first
        adapt(
                call -> call.descriptor().contains("Ljava/security/SecureRandom;)"),
                "*",
                before(DefaultRandomness.class, "orSeeded"));
        Adapter seeded = appending(Bytecode.call(Randomness.class, "getInstanceStrong"));
        adapt(in("javax/crypto/KEM"), "newEncapsulator", seeded);
        adapt(in("javax/crypto/KeyGenerator", "javax/crypto/KeyAgreement", "javax/crypto/Cipher"), "init", seeded);
        adapt(in("java/security/AlgorithmParameterGenerator"), "init", seeded);
        adapt(in("java/security/KeyPairGenerator"), "initialize", seeded);
        adapt(in("java/security/Signature"), "initSign", seeded);

        Predicate<Call> ofPrincipal = in("javax/security/auth/kerberos/KerberosPrincipal");
        LdcInsnNode nameType = new LdcInsnNode(KerberosPrincipal.KRB_NT_PRINCIPAL);
        adapt(ofPrincipal, "<init>(String int)", CallAdapters::principal);
        adapt(ofPrincipal, "<init>(String)", appending(CallAdapters::principal, nameType));
    }

    private static void addCollections() {
        adapt(in("java/util/Set"), "of(Object Object*)", call -> packed(call, "of"));
        adapt(in("java/util/Map"), "of(Object Object Object Object*)", call -> packed(call, "ofKeysAndValues"));
        adapt(
                in("java/util/HashMap", "java/util/HashSet", "java/util/WeakHashMap"),
                "new{HashMap,HashSet,WeakHashMap}",
                CallAdapters::factoryOfCopy);
        adapt(in(ARRAYS), "parallelSort", sequential("sort"));
        adapt(in(ARRAYS), "parallelSetAll", sequential("setAll"));
    }

    private static void addReflection() {
        Predicate<Call> ofMethod = in("java/lang/reflect/Method");
        Predicate<Call> ofConstructor = in("java/lang/reflect/Constructor");
        Predicate<Call> ofField = in("java/lang/reflect/Field");
        Predicate<Call> ofLookup = in("java/lang/invoke/MethodHandles$Lookup");
        adapt(in(CLASS), "newInstance", before(ReflectiveCalls.class, "classFor"));
        filter(in(CLASS), "newInstance", after(ReflectiveBridges.class, "renewed"));
        filter(in(CLASS), "get{,Declared}{Methods,Constructors}", completing(MemberOrder.class, "shuffle"));
        adapt(ofMethod, "invoke", CallAdapters::invocation);
        filter(ofMethod, "invoke", call -> instead(call, ReflectiveBridges::invocation));
        adapt(ofConstructor, "newInstance", CallAdapters::instantiation);
        filter(ofConstructor, "newInstance", call -> instead(call, ReflectiveBridges::instantiation));
        adapt(ofField, "{get,set}*(Object*)", CallAdapters::fieldAccess);
        filter(ofField, "get", after(StandardStreams.class, "ofProcess"));
        adapt(ofLookup, "find{Static,Virtual,Constructor}", after(ReflectiveCalls.class, "handleFor"));
        adapt(ofLookup, "unreflect{,Constructor}", after(ReflectiveCalls.class, "handleFor"));
        filter(ofLookup, "find{Static,Virtual}", CallAdapters::methodLookup);
        filter(
                ofLookup,
                "{findConstructor,unreflect,unreflectConstructor}",
                after(ReflectiveBridges.class, "handleFor"));
        filter(ofLookup, "{findStatic,unreflect}Getter", after(StandardStreams.class, "getterOfProcess"));
    }

    private static void addIdentityHashes() {
        Adapter printable = converting(Object.class, Texts.class, "printable");
        Adapter elements = converting(Object[].class, Texts.class, "arguments");
        Predicate<Call> ofPrinter = under("java/io/PrintStream", "java/io/PrintWriter");
        Predicate<Call> ofMessage = under("java/text/MessageFormat");
        filter(in("java/lang/AssertionError"), "<init>", printable);
        filter(in("java/lang/StringBuilder", "java/lang/StringBuffer"), "{append,insert}", printable);
        filter(in(STRING), "valueOf", printable);
        filter(ofPrinter, "{print,println}", printable);
        filter(in(STRING, FORMATTER).or(ofPrinter).or(ofMessage), "{format,formatted,printf}", elements);
        filter(ofMessage, "format", converting(Object.class, Texts.class, "argumentsIfArray"));
        filter(in(ARRAYS), "toString", elements);
        filter(in(ARRAYS), "deep{ToString,HashCode}", converting(Object[].class, Texts.class, "deepArguments"));
        filter(in("java/util/Objects"), "toString", printable);
        filter(
                in("java/util/Objects"),
                "toIdentityString",
                call -> Bytecode.list(Bytecode.call(Texts.class, "identity")));
        filter(in(CLASS), "get{,Simple,Type,Canonical,Package}Name", CallAdapters::className);
        filter(in(CLASS), "to{,Generic}String", CallAdapters::className);

        Predicate<Call> unchanged = call -> call.replacement() == null;
        Predicate<Call> ofText = unchanged.and(returning("Ljava/lang/String;"));
        filter(ofText.and(VIRTUAL), "toString()", CallAdapters::text);
        filter(ofText.and(SUPER), "toString()", call -> inherited(call, Texts.class, Texts::isComputed));
        filter(
                unchanged.and(returning("I")).and(SUPER),
                "hashCode()",
                call -> inherited(call, IdentityHashes.class, IdentityHashes::isComputed));
    }

    private static Adapter stamping(String name) {
        return completing(CurrentTime.class, name);
    }

    /** Matches the calls that reach the JDK in one of these classes. */
    private static Predicate<Call> in(String... classes) {
        Set<String> names = Set.of(classes);
        return call -> names.contains(call.jdkClass());
    }

    /** Like {@link #in}, but includes the methods of subclasses in the JDK and in Lockstep. */
    private static Predicate<Call> under(String... classes) {
        List<String> names =
                Arrays.stream(classes).map(name -> name.replace('/', '.')).toList();
        return call -> {
            Class<?> type = call.host();
            while (type != null && !names.contains(type.getName())) {
                type = call.name().equals("<init>") ? null : type.getSuperclass();
            }
            return type != null;
        };
    }

    private static Predicate<Call> returning(String descriptor) {
        String end = ")" + descriptor;
        return call -> call.descriptor().endsWith(end);
    }

    private static void adapt(Predicate<Call> calls, String methods, Adapter code) {
        ADAPTERS.add(new Row(calls, new MemberPattern(methods), code));
    }

    private static void filter(Predicate<Call> calls, String methods, Adapter code) {
        FILTERS.add(new Row(calls, new MemberPattern(methods), code));
    }

    private record Row(Predicate<Call> calls, MemberPattern methods, Adapter code) {
        boolean matches(Call call) {
            return calls.test(call) && methods.matches(MemberPattern.signature(call.name(), call.descriptor()));
        }
    }

    /** The rows of one kind, indexed by the method's name. Each list is in the order of the table. */
    private static final class Rows {
        private final Map<String, List<Row>> byName = new LinkedHashMap<>();
        private final List<Row> forAnyName = new ArrayList<>();

        void add(Row row) {
            Set<String> names = row.methods.names();
            if (names.isEmpty()) {
                forAnyName.add(row);
                byName.values().forEach(rows -> rows.add(row));
            }
            for (String name : names) {
                byName.computeIfAbsent(name, key -> new ArrayList<>(forAnyName)).add(row);
            }
        }

        @Nullable
        InsnList apply(Call call) {
            for (Row row : byName.getOrDefault(call.name(), forAnyName)) {
                InsnList code = row.matches(call) ? row.code.adapt(call) : null;
                if (code != null) {
                    return code;
                }
            }
            return null;
        }
    }
}
