package dev.lockstep.server;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.Map;

/**
 * How one server is started, with all placeholders replaced.
 *
 * @param owner the field of the scenario that has its options, for error messages
 * @param files the text of each configuration file, by path
 * @param resources the name of each class path resource to copy, by path
 */
@Internal
public record ServerCommand(
        String owner,
        String mainClass,
        List<String> arguments,
        Map<String, String> files,
        Map<String, String> resources) {}
