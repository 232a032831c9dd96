package dev.lockstep.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.pbft.PbftProtocol;
import dev.lockstep.protocol.ByzantineBehaviour;
import dev.lockstep.protocol.Protocol;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the reference tables of the manual with the code. */
class ReferencePagesTest {

    private static final Pattern METHOD_ROW = Pattern.compile("^\\| `(\\w+)\\(([^)]*)\\)` \\|");
    private static final Pattern PARAMETER = Pattern.compile("\\w+");
    private static final Pattern NAME = Pattern.compile("[\\w-]+");

    @Test
    void everyProtocolMethodHasExactlyOneRow() {
        List<String> declared = Stream.of(Protocol.class.getMethods())
                .filter(method -> !Modifier.isStatic(method.getModifiers()))
                .map(method -> method.getName() + "/" + method.getParameterCount())
                .toList();

        Stream<String> documented = page("protocol-interface.md").prose().stream()
                .takeWhile(line -> !line.equals("## Nodes"))
                .flatMap(line -> METHOD_ROW.matcher(line).results())
                .map(row -> row.group(1) + "/"
                        + PARAMETER.matcher(row.group(2)).results().count());

        assertThat(documented).containsExactlyInAnyOrderElementsOf(declared);
    }

    @Test
    void everyByzantineBehaviourIsInATable() {
        assertThat(namesInTables("byzantine-faults.md")).containsAll(new Behaviours(List.of()).names());
        assertThat(namesInTables("pbft.md"))
                .containsAll(new PbftProtocol()
                        .behaviours().stream().map(ByzantineBehaviour::name).toList());
    }

    private static List<String> namesInTables(String file) {
        Page page = page(file);
        List<String> rows =
                page.prose().stream().filter(line -> line.startsWith("|")).toList();
        return new Page(page.file(), rows)
                .code().stream()
                        .flatMap(code -> NAME.matcher(code).results())
                        .map(MatchResult::group)
                        .toList();
    }

    private static Page page(String file) {
        return Page.read(Path.of("../..", "docs", "reference", file));
    }
}
