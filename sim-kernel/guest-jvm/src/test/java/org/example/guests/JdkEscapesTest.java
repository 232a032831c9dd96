package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.security.auth.login.ConfigFile;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.threads.GuestProgram;
import java.awt.Point;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.StringReader;
import java.lang.reflect.InaccessibleObjectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketPermission;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Spliterators;
import java.util.stream.StreamSupport;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.naming.CannotProceedException;
import javax.naming.spi.NamingManager;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.spi.LoginModule;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClientFactory;
import javax.swing.Timer;
import javax.xml.catalog.CatalogFeatures;
import javax.xml.catalog.CatalogManager;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamReader;
import org.ietf.jgss.GSSManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.xml.sax.InputSource;
import org.xml.sax.helpers.DefaultHandler;

/** Guests try to leave the simulation through JDK code. Even if a guard failed, no call here would name another machine. */
class JdkEscapesTest {
    @TempDir
    Path directory;

    static final class Calls extends Script {
        private final String call;

        Calls(String call) {
            this.call = call;
        }

        @Override
        void run() throws Exception {
            switch (call) {
                case "url" -> say(hashOfCopy(URI.create("http://LocalHOST/").toURL()));
                case "permission" ->
                    say(new SocketPermission("localhost", "connect")
                            .implies(new SocketPermission("127.0.0.1", "connect")));
                case "gss" -> say(GSSManager.getInstance() != null);
                case "jndi" -> say(NamingManager.getContinuationContext(new CannotProceedException()) != null);
                case "kerberos" -> logIn("com.sun.security.auth.module.Krb5LoginModule");
                case "ldap" -> logIn("com.sun.security.auth.module.LdapLoginModule");
                case "gssapi" ->
                    say(Sasl.createSaslClient(
                            new String[] {"NONE", "GSSAPI"},
                            null,
                            "test",
                            "localhost",
                            Map.of(Sasl.POLICY_FORWARD_SECRECY, "true"),
                            null));
                case "factories" -> {
                    for (SaslClientFactory factory : Collections.list(Sasl.getSaslClientFactories())) {
                        factory.createSaslClient(
                                new String[] {"GSSAPI"},
                                null,
                                "test",
                                "localhost",
                                Map.of(Sasl.POLICY_FORWARD_SECRECY, "true"),
                                null);
                    }
                }
                case "socks" -> {
                    System.setProperty("socksProxyHost", "localhost");
                    try (Socket socket = new Socket()) {
                        socket.connect(InetSocketAddress.createUnresolved("localhost", 1));
                    }
                }
                case "jaas" -> say(new ConfigFile() != null);
                case "catalog" -> say(CatalogManager.catalog(CatalogFeatures.defaults()) != null);
                case "properties" -> {
                    Properties properties = new Properties();
                    properties.put(String.class, "");
                    properties.put(Thread.State.NEW, "");
                    say(properties.keySet());
                }
                case "realm" -> {
                    Files.createDirectories(Path.of("/etc"));
                    Files.writeString(Path.of("/etc/krb5.conf"), "[libdefaults]\n default_realm = NODE.TEST\n");
                    say(new KerberosPrincipal("user", KerberosPrincipal.KRB_NT_PRINCIPAL));
                }
                case "stdin" -> say(new FileInputStream(FileDescriptor.in).read());
                case "module" -> {
                    try {
                        String.class.getDeclaredField("hash").setAccessible(true);
                    } catch (InaccessibleObjectException closed) {
                        say(String.valueOf(closed.getMessage()).endsWith("to unnamed module"));
                    }
                }
                case "zip" -> {
                    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(Path.of("a.zip")))) {
                        out.putNextEntry(new ZipEntry("implied/file"));
                    }
                    try (FileSystem zip = FileSystems.newFileSystem(Path.of("a.zip"))) {
                        say(Math.abs(Files.getLastModifiedTime(zip.getPath("implied"))
                                                .toMillis()
                                        - System.currentTimeMillis())
                                < 1000);
                    }
                }
                case "resolver" -> {
                    DocumentBuilder parser =
                            DocumentBuilderFactory.newInstance().newDocumentBuilder();
                    parser.setEntityResolver(new DefaultHandler() {
                        @Override
                        public InputSource resolveEntity(String publicId, String systemId) {
                            say(systemId);
                            return new InputSource(new StringReader(""));
                        }
                    });
                    parser.parse(new InputSource(new StringReader("<!DOCTYPE a SYSTEM 'a.dtd'><a/>")));
                }
                case "desktop" -> say(new Timer(1, null).getDelay());
                case "password" -> logIn(Accepts.class.getName());
                case "external" ->
                    say(Sasl.createSaslClient(new String[] {"NONE", "EXTERNAL"}, null, "test", "localhost", null, null)
                            .getMechanismName());
                case "point" -> say(new Point(1, 2).x);
                case "stream" ->
                    say(StreamSupport.intStream(Spliterators.spliterator(new int[9], 0), true)
                            .isParallel());
                default -> throw new IllegalArgumentException(call);
            }
        }

        /** Returns the hash of a copy of the object that the JDK has created. */
        private static Object hashOfCopy(Object element) throws IOException, ClassNotFoundException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
                out.writeObject(element);
            }
            return new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))
                    .readObject()
                    .hashCode();
        }

        /** Without a handler and options, the JDK's modules fail before they connect. */
        private void logIn(String module) throws Exception {
            Configuration configuration = new Configuration() {
                @Override
                public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                    return new AppConfigurationEntry[] {
                        new AppConfigurationEntry(
                                module, AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, Map.of())
                    };
                }
            };
            new LoginContext("test", new Subject(), null, configuration).login();
            say("logged in");
        }
    }

    public static final class Accepts implements LoginModule {
        @Override
        public void initialize(
                Subject subject, CallbackHandler handler, Map<String, ?> state, Map<String, ?> options) {}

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

    @ParameterizedTest
    @CsvSource({
        "url, looks up the name LocalHOST",
        "permission, SocketPermission.implies",
        "gss, GSSManager.getInstance",
        "jndi, NamingManager.getContinuationContext",
        "kerberos, Krb5LoginModule",
        "ldap, LdapLoginModule",
        "gssapi, Sasl.createSaslClient with GSSAPI",
        "factories, Sasl.createSaslClient with GSSAPI",
        "jaas, ConfigFile",
        "socks, socksProxyHost",
        "catalog, CatalogManager.catalog",
        "properties, java.util.Properties",
        "desktop, new javax.swing.Timer"
    })
    void aCallThatWouldReachTheMachineIsRejectedWithARemedy(String call, String message) {
        assertThatThrownBy(() -> Stage.run(Calls.class, call))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContainingAll(message, "[remedy: ", "JdkEscapesTest.java:");
    }

    @ParameterizedTest
    @CsvSource({
        "password, logged in",
        "external, EXTERNAL",
        "point, 1",
        "stream, false",
        "realm, user@NODE.TEST",
        "stdin, -1",
        "module, true",
        "zip, true",
        "resolver, file:///a.dtd"
    })
    void aSimilarCallThatStaysInTheSimulationWorks(String call, String said) {
        assertThat(Stage.run(Calls.class, call).said).containsExactly(said);
    }

    @Test
    void aNameThatTheHostHasLookedUpIsStillRejected() throws IOException {
        Stage.run(Calls.class, "point");
        assertThat(InetAddress.getByName("LocalHOST").isLoopbackAddress()).isTrue();

        assertThatThrownBy(() -> Stage.run(Calls.class, "url")).hasMessageContaining("looks up the name LocalHOST");
    }

    static final class ReadsEntity extends Script {
        private final String url;

        ReadsEntity(String url) {
            this.url = url;
        }

        @Override
        void run() throws Exception {
            Path file = Path.of(URI.create(url));
            Files.createDirectories(file.resolveSibling(""));
            Files.writeString(file, "node");
            String xml = "<!DOCTYPE a [<!ENTITY e SYSTEM '" + url + "'>]><a>&e;</a>";
            say(DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(new InputSource(new StringReader(xml)))
                    .getDocumentElement()
                    .getTextContent());
            XMLStreamReader reader = XMLInputFactory.newInstance().createXMLStreamReader(new StringReader(xml));
            while (reader.next() != XMLStreamConstants.START_ELEMENT) {}
            say(reader.getElementText());
        }
    }

    @Test
    void anExternalEntityIsReadFromTheNodesDisk() throws IOException {
        Path file = Files.writeString(directory.resolve("entity.txt"), "machine");

        assertThat(Stage.run(ReadsEntity.class, file.toUri().toString()).said).containsExactly("node", "node");
    }

    @Test
    void otherThreadsStillResolveNames() throws IOException {
        Stage.run(Calls.class, "point");

        assertThat(InetAddress.getByName("LOCALhost").isLoopbackAddress()).isTrue();
    }

    /** Stands for a library that was compiled with access to the JDK's internal packages. */
    static final class Library {
        private Library() {}

        static void call() {}
    }

    static final class CallsLibrary extends Script {
        @Override
        void run() {
            try {
                Library.call();
            } catch (IllegalAccessError closed) {
                say("closed");
            }
        }
    }

    @Test
    void aCallIntoAnInternalPackageIsRejectedIfItWouldSucceed() throws IOException {
        GuestProgram program =
                withLibraryThatCalls("sun/security/jca/JCAUtil", "getSecureRandom", "()Ljava/security/SecureRandom;");

        assertThatThrownBy(() -> Stage.run(1, program))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContaining("an internal class of the JDK (sun.security.jca.JCAUtil.getSecureRandom)");
    }

    @Test
    void aProbeForAClosedPackageFailsAsOnARealJvm() throws IOException {
        GuestProgram program = withLibraryThatCalls(
                "sun/util/locale/provider/LocaleProviderAdapter", "getAdapterPreference", "()Ljava/util/List;");

        assertThat(Stage.run(1, program).said).containsExactly("closed");
    }

    private GuestProgram withLibraryThatCalls(String owner, String name, String descriptor) throws IOException {
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(Opcodes.V17, 0, Type.getInternalName(Library.class), null, "java/lang/Object", null);
        MethodVisitor method = type.visitMethod(Opcodes.ACC_STATIC, "call", "()V", null, null);
        method.visitMethodInsn(Opcodes.INVOKESTATIC, owner, name, descriptor, false);
        method.visitInsn(Opcodes.RETURN);
        method.visitMaxs(0, 0);
        Path file = directory.resolve(Type.getInternalName(Library.class) + ".class");
        Files.createDirectories(file.getParent());
        Files.write(file, type.toByteArray());
        return GuestProgram.of(CallsLibrary.class).withClassPath(List.of(directory));
    }
}
