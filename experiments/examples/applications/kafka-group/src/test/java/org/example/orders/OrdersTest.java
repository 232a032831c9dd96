package org.example.orders;

import dev.lockstep.property.Exploration;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class OrdersTest {

    /** Fails unless it is run with -Dcommit=after. */
    @Test
    void noOrderIsLost() {
        Exploration.of(Path.of("orders.yaml"))
                .set("options.variables.commit=" + System.getProperty("commit", "before"))
                .runs(Integer.getInteger("runs", 50))
                .check();
    }
}
