package dev.lockstep.scenario.engine;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProcessLimitsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kill: {node: 1, at: 1s}",
                "degrade: {at: 1s, delay: 5ms}",
                "rollingRestart: {at: 1s, downtime: 1s, gap: 1s, healthTimeout: 2s}"
            })
    void acceptsWhatSignalsAndProxiesCanInject(String fault) {
        assertThatCode(() -> require(fault)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "stall: {node: 1, at: 1s} | support only kill, stop, restart, pause,",
                "trigger: {when: SEND, inject: [kill: {node: self}]} | support only",
                "rollingRestart: {at: 1s, downtime: 1s, gap: 1s, healthTimeout: 2s, graceful: false} | support only",
                "degrade: {at: 1s, loss: 0.1} | only the delay",
                "degrade: {at: 1s, bandwidth: 1Mbps} | not bandwidth",
                "isolate: {node: 1, at: 1s, transport: tcp} | omit transport",
                "crash: {node: 1, at: 1s} | --crash-as-kill"
            })
    void rejectsOtherFaultsWithAdvice(String fault, String advice) {
        assertThatThrownBy(() -> require(fault))
                .hasMessageContainingAll("faults[0]=", "must run in virtual time", advice);
    }

    private static void require(String fault) {
        Scenario scenario = Scenario.fromYaml("{protocol: raft, nodes: 3, faults: [{" + fault + "}]}");
        ProcessLimits.require(scenario, scenario.faults().faults());
    }
}
