package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.data.RecordCopy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PlaceholdersTest {
    private final Placeholders second =
            Placeholders.of(RecordCopy.with(ServerOptions.DEFAULTS, "variables", Map.of("port", "$1")), 1, 2);

    @Test
    void replacesTheNodesValuesAndTheUsersVariables() {
        assertThat(second.expand("files", "${id} ${id+1} ${host}:${port} of ${servers}\n"))
                .isEqualTo("1 2 node-1:$1 of 2\n");
    }

    @Test
    void repeatsALineOrAnArgumentForEachServer() {
        assertThat(second.expand("files", "a\ns.${each.id+1}=${each.host}\nb"))
                .isEqualTo("a\ns.1=node-0\ns.2=node-1\nb");
        assertThat(second.expand("arguments", List.of("", "--peer=${each.host}", "two\nlines")))
                .containsExactly("", "--peer=node-0", "--peer=node-1", "two\nlines");
    }

    @Test
    void joinsAListWithCommas() {
        assertThat(second.expand("files", "${id}=$[${each.id}@${each.host}:9093]"))
                .isEqualTo("1=0@node-0:9093,1@node-1:9093");
        assertThat(second.expand("files", "[$[${each.host}[7800]]] $[[${each.id}]:1]"))
                .isEqualTo("[node-0[7800],node-1[7800]] [0]:1,[1]:1");
    }

    @Test
    void aDoubledDollarSignEscapesAPlaceholder() {
        assertThat(second.expand("files", "$${home} $${each.id} $[x]")).isEqualTo("${home} ${each.id} $[x]");
    }

    @Test
    void anUnknownPlaceholderIsRejectedWithTheKnownOnes() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> second.expand("files", "${hots}"))
                .withMessageContainingAll("files", "${hots}", "host, id");
    }
}
