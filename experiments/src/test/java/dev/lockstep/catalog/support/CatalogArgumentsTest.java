package dev.lockstep.catalog.support;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CatalogArgumentsTest {

    @Test
    void aMainMethodPrintsTheSummaryUnlessItsArgumentsChooseTheOutput() {
        assertThat(CatalogArguments.run("x", "--seed=2")).containsExactly("run", "x", "--summary", "--seed=2");
        assertThat(CatalogArguments.run("x", "--json")).containsExactly("run", "x", "--json");
        assertThat(CatalogArguments.run("x", "--verbose")).containsExactly("run", "x", "--verbose");
        assertThat(CatalogArguments.real("x", "--verbose")).containsExactly("real", "x");
    }
}
