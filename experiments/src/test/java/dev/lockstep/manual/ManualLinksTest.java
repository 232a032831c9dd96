package dev.lockstep.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.Faults;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class ManualLinksTest {

    static List<Page> pages() {
        return Page.all();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void aLinkLeadsToAFileAndToAHeadingInIt(Page page) {
        for (String link : page.links()) {
            if (!link.matches("https?://.*")) {
                String[] parts = link.split("#", 2);
                Path target = parts[0].isEmpty()
                        ? page.file()
                        : page.file().resolveSibling(parts[0]).normalize();
                assertThat(target).as(link).exists();
                if (parts.length == 2) {
                    assertThat(Page.read(target).anchors()).as(link).contains(parts[1]);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(FaultType.class)
    void theTableOfFaultsHasARowForEachKind(FaultType type) {
        assertThat(Page.all().get(0).file().resolveSibling("docs/reference/faults.md"))
                .content(UTF_8)
                .contains("\n| `" + type.key() + ": {");
    }

    @Test
    void theTableOfFactoriesNamesEachBuilderOfANodeFault() {
        List<String> names = Stream.of(Faults.OnNode.class.getMethods())
                .filter(method -> Fault.class.isAssignableFrom(method.getReturnType()))
                .map(method -> "`" + method.getName() + "`")
                .toList();

        assertThat(Page.all().get(0).file().resolveSibling("docs/reference/scenarios.md"))
                .content(UTF_8)
                .contains(names);
    }

    @Test
    void theReadmeNamesEachPageOfTheManual() {
        List<Page> pages = Page.all();
        List<String> others = pages.stream().skip(1).map(Page::name).toList();
        assertThat(pages.get(0).links()).containsAll(others);
    }
}
