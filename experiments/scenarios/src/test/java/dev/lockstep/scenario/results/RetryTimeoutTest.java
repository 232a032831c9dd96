package dev.lockstep.scenario.results;

import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.ParameterizedTest;
import dev.lockstep.scenario.Scenario;
import static org.assertj.core.api.Assertions.assertThat;
class RetryTimeoutTest {
@ParameterizedTest
@CsvSource({"raft, options.retryTimeout", "pbft, options.clients.retryTimeout", "sequencer, clientTimeout"})
void itIsFoundInTheOptionsOrInTheKit(String protocol, String option) {
assertThat(RetryTimeout.of(Scenario.fromYaml("protocol: " + protocol)).map(RetryTimeout::option)).contains(option);
}}
