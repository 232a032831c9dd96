package dev.lockstep.store.migration;

import dev.lockstep.node.Internal;

/** Finds the files that earlier releases named after a scenario. */
@Internal
public final class FormerFileNames {

    private FormerFileNames() {}

    /** Returns what such a file name has in place of the scenario's name. Different names can give the same string. */
    public static String stemOf(String scenario) {
        return scenario.replaceAll("[^A-Za-z0-9._-]+", "-");
    }
}
