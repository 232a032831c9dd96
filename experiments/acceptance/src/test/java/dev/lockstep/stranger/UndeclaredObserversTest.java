package dev.lockstep.stranger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Test;

/** The observers of a protocol that declares nothing about them are never deferred. */
class UndeclaredObserversTest {

    @Test
    void rolesKeepGroupsOnOneThreadAndTheRunSaysWhy() {
        Scenario scenario = Scenario.fromYaml("{protocol: primary-backup, nodes: 6, clients: 2, groups: 2}");

        assertThat(Runner.prepare(scenario, 1).whyOneThread()).get().asString().contains("allowsDeferredObservers()");
    }
}
