package dev.lockstep.server.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeRootTest {
    @ParameterizedTest
    @CsvSource({
        "/data, /run/node-1/data",
        "data, data",
        "../../data, /run/node-1/data",
        "/run/node-1/../data, /run/node-1/data",
        "/run/node-10, /run/node-1/run/node-10",
        "/jdk/lib, /jdk/lib",
        "/jdk/../data, /run/node-1/data"
    })
    void everyPathExceptASharedOneEndsInTheDirectoryOfTheNode(String path, String expected) {
        NodeRoot root = new NodeRoot("/run/node-1", List.of("/jdk"));

        assertThat(root.translate(path)).isEqualTo(expected);
        assertThat(root.translate(expected)).isEqualTo(expected);
    }
}
