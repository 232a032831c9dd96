package dev.lockstep.scenario.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.LockstepMapper;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class FormatHeaderTest {

    private static final Map<String, Integer> CONTENT = Map.of("costs", 1);

    @Test
    void aFileReadsTheSameWithAndWithoutItsHeader() {
        JsonNode bare = LockstepMapper.json().toTree(CONTENT);
        assertThat(FormatHeader.COSTS.removeFrom("f", FormatHeader.COSTS.prependTo(CONTENT, "1.0")))
                .isEqualTo(bare);
        assertThat(FormatHeader.COSTS.removeFrom("f", bare.deepCopy())).isEqualTo(bare);
    }

    @Test
    void aNewerVersionOrAnotherFormatIsRejected() {
        JsonNode newer = new FormatHeader("lockstep-costs", 99).prependTo(CONTENT, "9.0");
        assertThatThrownBy(() -> FormatHeader.COSTS.removeFrom("f", newer))
                .hasMessageStartingWith("f has formatVersion=99, written by lockstep 9.0");
        assertThatThrownBy(() -> FormatHeader.PAUSES.removeFrom("f", newer))
                .hasMessage("f must be a lockstep-pauses, but is a lockstep-costs");
    }
}
