package dev.lockstep.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class FieldDifferenceTest {

    @Test
    void anAbsentCongestionControlIsCubic() {
        ObjectNode absent = JsonNodeFactory.instance.objectNode();
        absent.putObject("network");

        assertThat(FieldDifference.between(stating("NONE"), absent))
                .containsExactly(new FieldDifference("network.congestionControl", "NONE", "CUBIC"));
        assertThat(FieldDifference.between(absent, stating("CUBIC"))).isEmpty();
    }

    private static JsonNode stating(String control) {
        ObjectNode scenario = JsonNodeFactory.instance.objectNode();
        scenario.putObject("network").put("congestionControl", control);
        return scenario;
    }
}
