package dev.lockstep.catalog.support;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Builds the command line with which an experiment's {@code main} method runs that experiment. */
final class CatalogArguments {

    private CatalogArguments() {}

    /** Returns the command line {@code run NAME}, followed by the given arguments. */
    static String[] run(String name, String... more) {
        return command("run", name, more);
    }

    /** Returns the command line {@code real NAME}, followed by the given arguments. */
    static String[] real(String name, String... more) {
        return command("real", name, more);
    }

    /** An IDE's console is no terminal, so the summary must be requested, unless the arguments choose the output. */
    private static String[] command(String command, String name, String... more) {
        List<String> arguments = new ArrayList<>(List.of(command, name));
        if (Collections.disjoint(List.of(more), List.of("--summary", "--verbose", "--json"))) {
            arguments.add("--summary");
        }
        arguments.addAll(List.of(more));
        if (command.equals("real")) {
            arguments.remove("--verbose"); // it prints all tables by default
        }
        return arguments.toArray(String[]::new);
    }
}
