package dev.lockstep.preset;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** Translates the configuration of a real system into general scenario fields. */
interface Preset {
    /** The value of the field {@code preset}. */
    String name();

    /** What the system puts before the name of a setting to make it an environment variable; empty if it reads none. */
    default String environmentPrefix() {
        return "";
    }

    /** The settings of the system that have no effect in the model, so that they can be told from misspellings. */
    List<String> unmodeledSettings();

    /**
     * The scenario fields, including {@code protocol}. The user's own fields are merged over them. The link delay is not among them,
     * because it comes from {@code rtt}.
     *
     * @param settings any that this method does not read is reported as ignored
     * @param nodes the number of members
     * @throws IllegalArgumentException if the system itself would reject the settings
     */
    ObjectNode fields(Settings settings, int nodes);
}
