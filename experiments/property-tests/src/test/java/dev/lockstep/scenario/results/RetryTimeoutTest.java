package dev.lockstep.scenario.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryTimeoutTest {
    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"raft, options.retryTimeout", "pbft, options.clients.retryTimeout", "sequencer, clientTimeout"})
    void itIsFoundInTheOptionsOrInTheKit(String protocol, String option) {
        assertThat(RetryTimeout.of(Scenario.fromYaml("protocol: " + protocol)).map(RetryTimeout::option))
                .contains(option);
    }
}
