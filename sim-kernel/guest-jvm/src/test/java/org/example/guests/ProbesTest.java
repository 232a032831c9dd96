package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.nio.file.ExtendedOpenOption;
import com.sun.nio.sctp.SctpChannel;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.threads.GuestProgram;
import java.awt.GraphicsEnvironment;
import java.awt.Toolkit;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.prefs.Preferences;
import javax.imageio.ImageIO;
import javax.management.remote.JMXConnectorServerFactory;
import javax.management.remote.JMXServiceURL;
import javax.naming.spi.NamingManager;
import javax.tools.ToolProvider;
import jdk.jfr.FlightRecorder;
import jdk.jfr.Recording;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A feature that servers probe fails as on a machine that lacks it, and is a gap only if that ends the process. */
class ProbesTest {
    static final class Probes extends Script {
        private final String feature;
        private final boolean fallsBack;

        Probes(String feature, boolean fallsBack) {
            this.feature = feature;
            this.fallsBack = fallsBack;
        }

        @Override
        void run() {
            try {
                say(probe());
            } catch (Throwable e) {
                if (!fallsBack) {
                    throw new IllegalStateException(e);
                }
                say(e.getClass().getSimpleName());
            }
        }

        private Object probe() throws Throwable {
            return switch (feature) {
                case "sctp" -> SctpChannel.open();
                case "reference" -> ((Callable<?>) SctpChannel::open).call();
                case "reflection" -> SctpChannel.class.getMethod("open").invoke(null);
                case "handle" ->
                    MethodHandles.lookup()
                            .unreflect(SctpChannel.class.getMethod("open"))
                            .invoke();
                case "jmx" ->
                    JMXConnectorServerFactory.newJMXConnectorServer(
                            new JMXServiceURL("service:jmx:rmi://localhost"), null, null);
                case "jndi" -> NamingManager.getURLContext("dns", null);
                case "recording" -> new Recording();
                case "compiler" -> ToolProvider.getSystemJavaCompiler();
                case "preferences" -> Preferences.userRoot();
                case "direct" -> FileChannel.open(Path.of("/absent"), ExtendedOpenOption.DIRECT);
                case "users" -> FileSystems.getDefault().getUserPrincipalLookupService();
                case "toolkit" -> Toolkit.getDefaultToolkit();
                case "images" -> ImageIO.getUseCache();
                default -> throw new IllegalArgumentException(feature);
            };
        }
    }

    @ParameterizedTest
    @CsvSource({
        "sctp, UnsupportedOperationException",
        "reference, UnsupportedOperationException",
        "reflection, InvocationTargetException",
        "handle, UnsupportedOperationException",
        "jmx, IOException",
        "jndi, NoInitialContextException",
        "recording, IllegalStateException",
        "compiler, UnsupportedOperationException",
        "preferences, SecurityException",
        "direct, UnsupportedOperationException",
        "users, UnsupportedOperationException",
        "toolkit, AWTError",
        "images, UnsatisfiedLinkError"
    })
    void aProbeIsAGapOnlyWithoutAFallback(String feature, String exception) {
        assertThat(Stage.run(Probes.class, feature, true).said).containsExactly(exception);
        assertThatThrownBy(() -> Stage.run(Probes.class, feature, false))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContainingAll("cannot be simulated", "Probes.probe(ProbesTest.java:");
    }

    static final class Asks extends Script {
        @Override
        void run() throws IOException {
            say(System.inheritedChannel() == null && GraphicsEnvironment.isHeadless() && !FlightRecorder.isAvailable());
        }
    }

    @Test
    void aGuestThatAsksLearnsThatTheFeatureIsAbsent() {
        assertThat(Stage.run(Asks.class).said).containsExactly("true");
    }

    static final class MapsSegments extends Script {
        @Override
        void run() throws Exception {
            Method map = FileChannel.class.getMethod("map", MapMode.class, long.class, long.class, Arena.class);
            try (FileChannel file = FileChannel.open(Files.write(Path.of("/data"), new byte[] {1, 2, 3}))) {
                say(file.map(MapMode.READ_ONLY, 1, 2, Arena.global())
                        .asByteBuffer()
                        .get());
                map.invoke(file, MapMode.READ_WRITE, 1L, 2L, Arena.global());
            } catch (InvocationTargetException e) {
                say(e.getCause() instanceof UnsupportedOperationException);
            }
        }
    }

    @Test
    void aFileCanBeMappedAsASegmentOnlyForReading() {
        assertThat(Stage.run(MapsSegments.class).said).containsExactly("2", "true");
    }

    static final class Pings extends Script {
        @Override
        void run() throws IOException {
            if (InetAddress.getLocalHost().getHostName().equals("node-0")) {
                InetAddress peer = InetAddress.getByName("node-1");
                NetworkInterface own = NetworkInterface.getByInetAddress(InetAddress.getLocalHost());
                say(peer.isReachable(own, 0, 500) + " " + peer.isReachable(NetworkInterface.getByName("lo"), 0, 500));
            }
        }
    }

    @Test
    void aPeerIsReachableOnlyThroughTheNetworksInterface() {
        assertThat(new Stage(1, GuestProgram.of(Pings.class).withHosts(2), 2).run().said)
                .singleElement()
                .asString()
                .endsWith("true false");
    }
}
