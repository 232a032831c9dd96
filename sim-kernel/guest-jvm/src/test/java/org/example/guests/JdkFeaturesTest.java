package org.example.guests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.threads.GuestProgram;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamField;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.Serializable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.Type;

/** Parts of the JDK that would otherwise bypass the rewritten code. */
@Tag("golden") // so that CI also runs it on the second JDK
class JdkFeaturesTest {
    private static List<String> saidByTwoNodes(Class<? extends Script> script) {
        return new Stage(1, GuestProgram.of(script), 2).run().said;
    }

    private static Object deserialized(Object value) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(value);
        }
        return new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
    }

    /** The field gives each incarnation its own constants. */
    @SuppressWarnings("ImmutableEnumChecker")
    enum Role {
        LEADER,
        FOLLOWER;

        final List<String> members = new ArrayList<>();
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface Handles {
        Role value();

        Role[] others() default Role.FOLLOWER;
    }

    @Handles(Role.LEADER)
    static final class ReadsEnums extends Script {
        @Override
        void run() throws Exception {
            Handles handles = getClass().getAnnotation(Handles.class);
            Method others = Handles.class.getMethod("others");
            Role[] copy = (Role[]) deserialized(new Role[] {Role.LEADER, Role.LEADER});
            say(handles.value() == Role.LEADER);
            say(handles.others()[0] == Role.FOLLOWER);
            say(((Role[]) others.invoke(handles))[0] == Role.FOLLOWER);
            say(((Role[]) others.getDefaultValue())[0] == Role.FOLLOWER);
            say(copy[0] == Role.LEADER && copy[1] == Role.LEADER);
        }
    }

    @Test
    void annotationsAndDeserializationYieldTheIncarnationsOwnEnumConstants() {
        assertThat(saidByTwoNodes(ReadsEnums.class)).hasSize(10).containsOnly("true");
    }

    static final class Vote implements Serializable {
        private static final long serialVersionUID = 1L;

        @SuppressWarnings("UnusedVariable") // serialization reads it
        private static final ObjectStreamField[] serialPersistentFields = {new ObjectStreamField("term", int.class)};

        int term = 7;
        int unsaved = 8;
    }

    static final class SerializesChosenFields extends Script {
        @Override
        void run() throws Exception {
            Vote vote = (Vote) deserialized(new Vote());
            say(vote.term + " " + vote.unsaved);
        }
    }

    @Test
    void serializationUsesTheDeclaredPersistentFields() {
        assertThat(saidByTwoNodes(SerializesChosenFields.class)).containsExactly("7 0", "7 0");
    }

    static final class UsesGroups extends Script {
        @Override
        void run() throws Exception {
            ThreadGroup outer = new ThreadGroup("outer");
            ThreadGroup inner = new ThreadGroup(outer, "inner");
            outer.setMaxPriority(6);
            Thread worker = new Thread(inner, LockSupport::park, "worker");
            worker.start();
            Thread[] found = new Thread[2];
            say(outer.enumerate(found, false) + " " + outer.enumerate(found) + " " + found[0].getName());
            say(outer.activeGroupCount() + " " + inner.parentOf(outer) + " " + inner.getMaxPriority());
            Thread.sleep(1);
            outer.interrupt();
            worker.join();
            say(outer.activeCount() + " " + Thread.interrupted());
        }
    }

    @Test
    void aThreadGroupListsAndInterruptsItsThreads() {
        assertThat(Stage.run(UsesGroups.class).said).containsExactly("0 1 worker", "1 false 6", "0 false");
    }

    static final class ReadsPipe extends Script {
        @Override
        void run() throws Exception {
            PipedOutputStream out = new PipedOutputStream();
            PipedInputStream in = new PipedInputStream(out);
            fork("writer", () -> {
                Thread.sleep(5);
                out.write(7);
                out.close();
            });
            say(in.read());
        }
    }

    @Test
    void aPipeWaitsInVirtualTime() {
        assertThat(Stage.run(ReadsPipe.class).timed).containsExactly("5ms 7");
    }

    static final class ReadsCalendar extends Script {
        @Override
        void run() {
            SimpleDateFormat format = new SimpleDateFormat("yyyy-MM-dd HH:mm z", Locale.US);
            say(format.format(new GregorianCalendar().getTime()));
            say(format.format(new GregorianCalendar(2001, 1, 3, 4, 5).getTime()));
        }
    }

    @Test
    void calendarsUseTheNodesClockAndZone() {
        assertThat(Stage.run(ReadsCalendar.class).said).containsExactly("2020-01-01 00:00 UTC", "2001-02-03 04:05 UTC");
    }

    static final class GeneratesKeys extends Script {
        @Override
        void run() throws Exception {
            KeyGenerator secrets = KeyGenerator.getInstance("AES");
            say(Arrays.toString(secrets.generateKey().getEncoded()));
            secrets.init(128);
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, secrets.generateKey());
            say(Arrays.toString(cipher.doFinal(new byte[4])));
            KeyPairGenerator pairs = KeyPairGenerator.getInstance("EC");
            pairs.initialize(256);
            say(Arrays.toString(pairs.generateKeyPair().getPublic().getEncoded()));
        }
    }

    @Test
    void keysAndInitializationVectorsFollowFromTheSeed() {
        GuestProgram program = GuestProgram.of(GeneratesKeys.class);
        assertThat(Stage.run(1, program).said)
                .hasSize(3)
                .isEqualTo(Stage.run(1, program).said)
                .doesNotContainAnyElementsOf(Stage.run(2, program).said);
    }

    static final class OpensUrl extends Script {
        private final String url;

        OpensUrl(String url) {
            this.url = url;
        }

        @Override
        void run() throws Exception {
            Files.writeString(Path.of("/own file"), "own");
            try (InputStream in = URI.create(url).toURL().openStream()) {
                say(new String(in.readNBytes(3), UTF_8));
            } catch (FileNotFoundException e) {
                say("not found");
            }
        }
    }

    @Test
    void aFileUrlNamesAFileOfTheNode(@TempDir Path directory) throws Exception {
        String real =
                Files.writeString(directory.resolve("real"), "real").toUri().toString();
        String inDirectory =
                getClass().getResource("/junit-platform.properties").toString();

        assertThat(Stage.run(OpensUrl.class, real).said).containsExactly("not found");
        assertThat(Stage.run(OpensUrl.class, "file:/own%20file").said).containsExactly("own");
        assertThat(Stage.run(OpensUrl.class, inDirectory).said).containsExactly("not found");
    }

    static final class ReadsVersion extends Script {
        @Override
        void run() {
            say(Type.class.getPackage().getImplementationVersion());
        }
    }

    @Test
    void aPackageHasTheVersionOfItsJar() {
        assertThat(Stage.run(ReadsVersion.class).said)
                .containsExactly(Type.class.getPackage().getImplementationVersion());
    }
}
