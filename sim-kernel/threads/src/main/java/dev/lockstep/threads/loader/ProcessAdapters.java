package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.DUP2;
import static org.objectweb.asm.Opcodes.DUP_X1;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.SWAP;

import dev.lockstep.threads.jdk.Localization;
import dev.lockstep.threads.jdk.PropertiesTable;
import dev.lockstep.threads.jdk.SystemProperties;
import dev.lockstep.threads.management.PlatformBeans;
import dev.lockstep.threads.process.Formatting;
import dev.lockstep.threads.process.KerberosNames;
import dev.lockstep.threads.process.UrlHandlers;
import java.text.DateFormat;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.security.auth.kerberos.KerberosPrincipal;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Rewrites the JDK calls that silently use a setting of the JVM, so that they use the guest's: its locale, charset, host name or URL
 * handlers. Most become calls of the overload that takes the setting as an argument.
 */
final class ProcessAdapters {
    private static final String STRING = "Ljava/lang/String;";
    private static final String INPUT = "Ljava/io/InputStream;";
    private static final String CHANNEL = "Ljava/nio/channels/ReadableByteChannel;";
    private static final String FILE = "Ljava/io/File;";
    private static final String PATH = "Ljava/nio/file/Path;";
    private static final String CHARSET = "Ljava/nio/charset/Charset;";
    private static final String STYLE = "Ljava/time/format/FormatStyle;";

    private static final Argument LOCALE = Argument.from(Localization.class, "locale");
    private static final Argument FORMAT = Argument.from(Localization.class, "formatLocale");
    private static final Argument DISPLAY = Argument.from(Localization.class, "displayLocale");
    private static final Argument ENCODING = Argument.from(SystemProperties.class, "defaultCharset");
    private static final Argument DEFAULT_STYLE = new Argument(new LdcInsnNode(DateFormat.DEFAULT), "I");

    /** The adapters by class, and then by the name and parameters of the method. */
    private static final Map<String, Map<String, Adapter>> ADAPTERS = new HashMap<>();

    static {
        addFormats();
        addNames();
        addStreams();
        addUrls();
        addPrincipals();
        add(
                "java/util/Properties",
                completing(PropertiesTable.class, "install"),
                "<init>()",
                "<init>(I)",
                "<init>(Ljava/util/Properties;)");
    }

    private interface Adapter {
        InsnList adapt(MethodNode method, String owner, MethodInsnNode call);
    }

    /** An instruction that pushes a value, and the descriptor of its type. */
    private record Argument(AbstractInsnNode source, String type) {
        static Argument from(Class<?> owner, String name) {
            MethodInsnNode call = Bytecode.call(owner, name);
            return new Argument(call, Type.getReturnType(call.desc).getDescriptor());
        }
    }

    private ProcessAdapters() {}

    /** Returns the code that replaces a call, or null if the call uses no such setting. */
    static @Nullable InsnList adapt(MethodNode method, Class<?> called, MethodInsnNode call) {
        InsnList code = adaptAs(Type.getInternalName(called), method, call);
        Class<?> parent = called.getSuperclass();
        return code != null || parent == null || parent == Object.class || call.name.equals("<init>")
                ? code
                : adapt(method, parent, call);
    }

    private static @Nullable InsnList adaptAs(String owner, MethodNode method, MethodInsnNode call) {
        Map<String, Adapter> ofOwner = ADAPTERS.get(owner);
        Adapter adapter =
                ofOwner == null ? null : ofOwner.get(call.name + call.desc.substring(0, call.desc.indexOf(')') + 1));
        if (adapter != null) {
            return adapter.adapt(method, owner, call);
        }
        return switch (owner) {
            case "java/util/Arrays" -> sequential(call);
            case "java/lang/SecurityManager" ->
                call.name.startsWith("check") && call.desc.endsWith(")V") ? skipped(call) : null;
            // NamingContexts has created the receiver, and rejects the providers that would reach the network
            case "javax/naming/InitialContext",
                    "javax/naming/directory/InitialDirContext",
                    "javax/naming/ldap/InitialLdapContext" -> Bytecode.list(Bytecode.copy(call));
            default -> null;
        };
    }

    private static void addFormats() {
        Argument symbols = Argument.from(Formatting.class, "decimalSymbols");
        add(
                "java/text/NumberFormat",
                appending(FORMAT),
                "getInstance()",
                "getNumberInstance()",
                "getIntegerInstance()",
                "getCurrencyInstance()",
                "getPercentInstance()");
        add("java/text/DecimalFormat", appending(symbols), "<init>(" + STRING + ")");
        add(
                "java/text/DecimalFormat",
                appending(Argument.from(Formatting.class, "decimalPattern"), symbols),
                "<init>()");
        add("java/text/DecimalFormatSymbols", appending(FORMAT), "<init>()", "getInstance()");
        add("java/text/DateFormatSymbols", appending(FORMAT), "<init>()", "getInstance()");
        add("java/text/MessageFormat", appending(FORMAT), "<init>(" + STRING + ")");
        add(
                "java/text/DateFormat",
                appending(FORMAT),
                "getDateInstance(I)",
                "getTimeInstance(I)",
                "getDateTimeInstance(II)");
        add("java/text/DateFormat", appending(DEFAULT_STYLE, FORMAT), "getDateInstance()", "getTimeInstance()");
        add("java/text/DateFormat", appending(DEFAULT_STYLE, DEFAULT_STYLE, FORMAT), "getDateTimeInstance()");
        add("java/time/format/DateTimeFormatter", appending(FORMAT), "ofPattern(" + STRING + ")");
        add(
                "java/time/format/DateTimeFormatter",
                (method, owner, call) ->
                        Bytecode.list(Bytecode.copy(call), Bytecode.call(Formatting.class, "localized")),
                "ofLocalizedDate(" + STYLE + ")",
                "ofLocalizedTime(" + STYLE + ")",
                "ofLocalizedDateTime(" + STYLE + ")",
                "ofLocalizedDateTime(" + STYLE + STYLE + ")",
                "ofLocalizedPattern(" + STRING + ")");
        add("java/time/format/DateTimeFormatterBuilder", appending(FORMAT), "toFormatter()");
        add("java/util/Calendar", appending(Argument.from(Localization.class, "timeZone"), FORMAT), "<init>()");
        add("java/util/Calendar$Builder", completing(Formatting.class, "localizeBuilder"), "<init>()");
    }

    private static void addNames() {
        add("java/text/Collator", appending(LOCALE), "getInstance()");
        add(
                "java/text/BreakIterator",
                appending(LOCALE),
                "getWordInstance()",
                "getLineInstance()",
                "getCharacterInstance()",
                "getSentenceInstance()");
        add(
                "java/util/Locale",
                appending(DISPLAY),
                "getDisplayName()",
                "getDisplayLanguage()",
                "getDisplayScript()",
                "getDisplayCountry()",
                "getDisplayVariant()");
        add("java/util/Currency", appending(DISPLAY), "getSymbol()", "getDisplayName()");
        add("java/util/TimeZone", appending(DISPLAY), "getDisplayName()", "getDisplayName(ZI)");
    }

    private static void addStreams() {
        add("java/net/URLEncoder", appending(ENCODING), "encode(" + STRING + ")");
        add("java/net/URLDecoder", appending(ENCODING), "decode(" + STRING + ")");
        add(
                "java/util/Formatter",
                appending(FORMAT),
                "<init>()",
                "<init>(Ljava/lang/Appendable;)",
                "<init>(Ljava/io/OutputStream;" + STRING + ")");
        add("java/util/Formatter", appending(ENCODING, FORMAT), "<init>(Ljava/io/OutputStream;)");
        add(
                "java/util/Formatter",
                (method, owner, call) ->
                        appending(FORMAT).adapt(method, owner, overload(call, "Ljava/lang/Appendable;")),
                "<init>(Ljava/io/PrintStream;)");
        Adapter scanner = completing(Formatting.class, "localizeScanner");
        add("java/util/Scanner", scanner, "<init>(" + STRING + ")", "<init>(Ljava/lang/Readable;)");
        add(
                "java/util/Scanner",
                scanner,
                "<init>(" + FILE + ")",
                "<init>(" + FILE + STRING + ")",
                "<init>(" + FILE + CHARSET + ")");
        for (String source : List.of(INPUT, CHANNEL, PATH)) {
            add("java/util/Scanner", scanner, "<init>(" + source + STRING + ")", "<init>(" + source + CHARSET + ")");
            add(
                    "java/util/Scanner",
                    (method, owner, call) -> after(
                            Bytecode.list(Bytecode.copy(ENCODING.source)),
                            scanner.adapt(method, owner, overload(call, source + CHARSET))),
                    "<init>(" + source + ")");
        }
    }

    private static void addPrincipals() {
        String principal = "javax/security/auth/kerberos/KerberosPrincipal";
        Adapter named = (method, owner, call) -> Bytecode.list(
                Bytecode.op(DUP_X1),
                Bytecode.call(KerberosNames.class, "withRealm"),
                Bytecode.op(SWAP),
                overload(call, STRING + "I"));
        add(principal, named, "<init>(" + STRING + "I)");
        add(
                principal,
                (method, owner, call) -> after(
                        Bytecode.list(new LdcInsnNode(KerberosPrincipal.KRB_NT_PRINCIPAL)),
                        named.adapt(method, owner, call)),
                "<init>(" + STRING + ")");
    }

    /** Calls one of the two constructors that take a handler. */
    private static void addUrls() {
        String url = "Ljava/net/URL;";
        String handler = "Ljava/net/URLStreamHandler;";
        Adapter ofText = (method, owner, call) -> after(
                Bytecode.list(Bytecode.op(DUP2), Bytecode.call(UrlHandlers.class, "forText")),
                further(method, owner, overload(call, url + STRING + handler)));
        Adapter ofParts = (method, owner, call) -> {
            InsnList code = new InsnList();
            List<VarInsnNode> loads = Bytecode.spill(method, code, Type.getArgumentTypes(call.desc));
            AbstractInsnNode protocol = Bytecode.copy(loads.get(0));
            loads.forEach(code::add);
            if (loads.size() == 3) {
                code.add(Bytecode.list(new LdcInsnNode(-1), Bytecode.op(SWAP)));
            }
            code.add(Bytecode.list(protocol, Bytecode.call(UrlHandlers.class, "forProtocol")));
            return after(code, further(method, owner, overload(call, STRING + STRING + "I" + STRING + handler)));
        };
        add(
                "javax/management/remote/JMXServiceURL",
                ProcessAdapters::jmxAddress,
                "<init>(" + STRING + STRING + "I)",
                "<init>(" + STRING + STRING + "I" + STRING + ")");
        add("java/net/URL", ofText, "<init>(" + url + STRING + ")");
        add(
                "java/net/URL",
                (method, owner, call) -> after(
                        Bytecode.list(Bytecode.op(ACONST_NULL), Bytecode.op(SWAP)), ofText.adapt(method, owner, call)),
                "<init>(" + STRING + ")");
        add(
                "java/net/URL",
                ofParts,
                "<init>(" + STRING.repeat(3) + ")",
                "<init>(" + STRING + STRING + "I" + STRING + ")");
    }

    /** Completes the host, which is the second argument. */
    private static InsnList jmxAddress(MethodNode method, String owner, MethodInsnNode call) {
        InsnList code = new InsnList();
        Type[] arguments = Type.getArgumentTypes(call.desc);
        List<VarInsnNode> loads = Bytecode.spill(method, code, Arrays.copyOfRange(arguments, 2, arguments.length));
        code.add(Bytecode.call(PlatformBeans.class, "hostOrLocal"));
        loads.forEach(code::add);
        code.add(Bytecode.copy(call));
        return code;
    }

    private static void add(String owner, Adapter adapter, String... methods) {
        for (String method : methods) {
            ADAPTERS.computeIfAbsent(owner, key -> new HashMap<>()).put(method, adapter);
        }
    }

    /** Returns an adapter that calls the overload with further arguments. */
    private static Adapter appending(Argument... arguments) {
        return (method, owner, call) -> {
            InsnList code = new InsnList();
            StringBuilder parameters = new StringBuilder(call.desc.substring(1, call.desc.indexOf(')')));
            for (Argument argument : arguments) {
                code.add(Bytecode.copy(argument.source));
                parameters.append(argument.type);
            }
            code.add(overload(call, parameters.toString()));
            return code;
        };
    }

    /** Returns an adapter for a constructor that passes the new object to a static method. */
    private static Adapter completing(Class<?> completer, String name) {
        return (method, owner, call) -> {
            InsnList code = new InsnList();
            List<VarInsnNode> loads = Bytecode.spill(method, code, Type.getArgumentTypes(call.desc));
            code.add(Bytecode.op(DUP));
            loads.forEach(code::add);
            code.add(further(method, owner, call));
            code.add(Bytecode.call(completer, name));
            return code;
        };
    }

    /** Returns a call with the other adaptations that it needs. */
    private static InsnList further(MethodNode method, String owner, MethodInsnNode call) {
        InsnList withFile = FileArguments.adapt(method, owner, call);
        InsnList adapted = withFile == null ? CallAdapters.adapt(method, owner, call) : withFile;
        return adapted == null ? Bytecode.list(Bytecode.copy(call)) : adapted;
    }

    private static @Nullable InsnList sequential(MethodInsnNode call) {
        String name = switch (call.name) {
            case "parallelSort" -> "sort";
            case "parallelSetAll" -> "setAll";
            default -> null;
        };
        String descriptor = call.desc.replace("java/lang/Comparable", ClassNames.OBJECT);
        return name == null ? null : Bytecode.list(new MethodInsnNode(call.getOpcode(), call.owner, name, descriptor));
    }

    /** Discards the receiver and the arguments, each of which takes one slot. */
    private static InsnList skipped(MethodInsnNode call) {
        InsnList code = new InsnList();
        for (int i = 0; i <= Type.getArgumentTypes(call.desc).length; i++) {
            code.add(Bytecode.op(POP));
        }
        return code;
    }

    private static MethodInsnNode overload(MethodInsnNode call, String parameters) {
        return new MethodInsnNode(
                call.getOpcode(),
                call.owner,
                call.name,
                "(" + parameters + call.desc.substring(call.desc.indexOf(')')));
    }

    private static InsnList after(InsnList first, InsnList second) {
        first.add(second);
        return first;
    }
}
