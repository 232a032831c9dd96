package dev.lockstep.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.SchemaErrors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CatalogSchemaTest {

    @Tag("ci")
    @Test
    void theCatalogueIsYamlThatTheSchemaAccepts() {
        assertThat(Catalog.all()).hasSizeGreaterThan(1).allSatisfy(entry -> {
            Scenario scenario = entry.scenario();
            assertThat(SchemaErrors.of(LockstepMapper.yaml().readTree(scenario.toYaml())))
                    .isEmpty();
            assertThat(Scenario.fromYaml(scenario.toYaml())).isEqualTo(scenario);
            assertThat(scenario.name()).isEqualTo(entry.name());
        });
    }

    @Test
    void theSchemaAcceptsABandwidthAsAPlainRate() {
        assertThat(SchemaErrors.of(LockstepMapper.yaml().readTree("{protocol: raft, network: {bandwidth: 100Mbps}}")))
                .isEmpty();
    }
}
