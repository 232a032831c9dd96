package dev.lockstep.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.history.StoredPage;
import dev.lockstep.page.Block;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Folded;
import dev.lockstep.page.Headlines;
import dev.lockstep.page.Page;
import dev.lockstep.page.Section;
import dev.lockstep.views.page.Pages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The pages in a user's run database have the names of records and components, which must therefore stay readable. */
class StoredPageTest {

    private static final Path RELEASED = Path.of("src/test/resources/released/stored-page.json");

    @Test
    void everyKindOfBlockIsReadAsItWasWritten() {
        Page page = everyBlock();

        assertThat(page.sections().stream()
                        .flatMap(section -> section.blocks().stream())
                        .<Class<?>>map(Block::getClass))
                .contains(Block.class.getPermittedSubclasses());
        assertThat(StoredPage.read(StoredPage.of(page).toString())).isEqualTo(page);
    }

    /** The file is never rewritten. Nothing in it may be lost, though a later release may add to it. */
    @Test
    void aPageOfAnEarlierReleaseOpensWhole() throws IOException {
        String stored = Files.readString(RELEASED);

        JsonNode again = LockstepMapper.json()
                .readTree(StoredPage.of(StoredPage.read(stored)).toString());

        assertContains(again, LockstepMapper.json().readTree(stored));
    }

    @Test
    void aMissingListIsEmptyAndAnUnknownBlockIsRejected() {
        assertThat(StoredPage.read("{\"title\": \"a\", \"subtitle\": \"\"}").sections())
                .isEmpty();
        assertThatThrownBy(() -> StoredPage.read("{\"sections\": [{\"blocks\": [{\"block\": \"Video\"}]}]}"))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining("cannot be shown by this release");
    }

    private static void assertContains(JsonNode whole, JsonNode part) {
        if (part.isObject()) {
            part.properties().forEach(field -> assertContains(whole.path(field.getKey()), field.getValue()));
        } else if (part.isArray()) {
            IntStream.range(0, part.size()).forEach(i -> assertContains(whole.path(i), part.get(i)));
        } else {
            assertThat(whole).isEqualTo(part);
        }
    }

    private static Page everyBlock() {
        List<Section> sections = new ArrayList<>(Pages.everything().sections());
        sections.add(Section.of(
                "Others",
                new Headlines(List.of(new Headlines.Item("p50", "1 ms", "mean 2 ms"))),
                new Facts(List.of(new Fact("date", "today")), true),
                new Folded("1 note", List.of("</script>"))));
        return new Page("Everything", "one of each", sections);
    }
}
