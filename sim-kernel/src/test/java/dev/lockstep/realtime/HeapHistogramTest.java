package dev.lockstep.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class HeapHistogramTest {

    @Test
    void deadSpaceThatTheCollectorFilledIsNotLive() {
        String text = """
             num     #instances         #bytes  class name (module)
            -------------------------------------------------------
               1:           100           9000  [B (java.base@25)
               2:            20           1600  [Ljdk.internal.vm.FillerElement; (java.base@25)
               3:             4             64  jdk.internal.vm.FillerObject (java.base@25)
            Total           124          10664
            """;

        assertThat(HeapHistogram.parse(text)).contains(new HeapHistogram(9000, Map.of("[B", 9000L)));
    }
}
