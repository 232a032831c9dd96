package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.hosting.UnsupportedGuestException;
import java.lang.reflect.InvocationTargetException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Native code appears to be absent. */
class NativeCodeTest {
    static final class Probes extends Script {
        private final String how;
        private final boolean fallsBack;

        Probes(String how, boolean fallsBack) {
            this.how = how;
            this.fallsBack = fallsBack;
        }

        static native void compress();

        @Override
        void run() throws Exception {
            fork("probe", this::probeOrFallBack).join();
        }

        private void probeOrFallBack() throws Exception {
            try {
                probe();
            } catch (UnsatisfiedLinkError | InvocationTargetException absent) {
                if (!fallsBack) {
                    throw absent;
                }
                say("pure Java");
            }
        }

        private void probe() throws Exception {
            switch (how) {
                case "library" -> System.loadLibrary("absent");
                case "file" -> Runtime.getRuntime().load("/absent.so");
                case "reflection" ->
                    System.class.getMethod("load", String.class).invoke(null, "/absent.so");
                default -> compress();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "library, (java.lang.System.loadLibrary) from absent",
        "file, (java.lang.Runtime.load) from /absent.so",
        "reflection, (java.lang.System.load) from /absent.so",
        "method, calls native code (org.example.guests.NativeCodeTest$Probes.compress)"
    })
    void aLibraryFallsBackOrIsRejectedWithTheCall(String how, String call) {
        assertThat(Stage.run(Probes.class, how, true).said).containsExactly("pure Java");
        assertThatThrownBy(() -> Stage.run(Probes.class, how, false))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContainingAll("cannot be simulated", call, "in thread \"probe\"", "Probes.probe");
    }
}
