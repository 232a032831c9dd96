package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.CostModel;
import dev.lockstep.realtime.Cryptography;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class CryptographyUseTest {

    private static final Scenario SIGNED = Scenario.fromYaml("""
            protocol: pbft
            options: {authentication: SIGNATURES}
            costs: {sign: 1ms, apply: 7us}
            overrides:
              - {nodes: [1], costs: {checkSignature: 2ms, apply: 9us}}
              - {nodes: [2], disk: {fsync: 1ms}}
            """);

    @Test
    void omittedCryptographyIsFreeOnEveryReplicaAndOtherCostsRemain() {
        Scenario comparable = CryptographyUse.OMITTED.comparable(SIGNED);
        CostModel overridden = Objects.requireNonNull(
                        ReplicaSettings.ofOverridden(comparable).get(1))
                .costs();

        assertThat(Cryptography.KINDS).allSatisfy(kind -> {
            assertThat(comparable.costs().price(kind)).isZero();
            assertThat(overridden.price(kind)).isZero();
        });
        assertThat(comparable.costs().apply()).isEqualTo(Duration.ofNanos(7_000));
        assertThat(overridden.apply()).isEqualTo(Duration.ofNanos(9_000));
        assertThat(comparable.overrides())
                .last()
                .isEqualTo(Objects.requireNonNull(SIGNED.overrides()).get(1));
    }

    @Test
    void otherRunsAreComparedWithTheScenarioItself() {
        assertThat(CryptographyUse.EXECUTED.comparable(SIGNED)).isSameAs(SIGNED);
        assertThat(CryptographyUse.NONE.comparable(SIGNED)).isSameAs(SIGNED);
    }
}
