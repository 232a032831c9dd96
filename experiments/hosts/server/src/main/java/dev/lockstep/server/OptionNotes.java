package dev.lockstep.server;

import dev.lockstep.protocol.NodeKinds.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the options that are valid but probably do not have the intended effect. */
final class OptionNotes {
    private final List<String> notes = new ArrayList<>();

    private OptionNotes() {}

    /** Returns the notes on these options, which the text of the scenario's overrides may refer to. */
    static List<String> of(ServerOptions options, String overrides) {
        OptionNotes found = new OptionNotes();
        Kinds kinds = new Kinds(options);
        String common = templatesOfServers(options) + options.client().settings() + overrides;
        List<String> ofKinds = new ArrayList<>();
        for (Kind kind : kinds.ids().all()) {
            KindOptions own = kinds.get(kind.name());
            String templates = templatesOfServers(kinds.optionsOf(kind.first())) + own.address();
            if (own.variables() != null) {
                found.addVariables("options.kinds." + kind.name(), own.variables(), templates + overrides);
                for (String shadowed : own.variables().keySet()) {
                    if (options.variables().containsKey(shadowed)) {
                        found.notes.add("options.variables." + shadowed + " does not apply to " + kind.name()
                                + ", which has its own; set options.kinds." + kind.name() + ".variables." + shadowed);
                    }
                }
            }
            ofKinds.add(templates);
        }
        found.addVariables("options", options.variables(), common + ofKinds);
        for (ServerOptions ofKind : kinds.ofEachKind()) {
            LogPattern.note("options.log.leader", ofKind.log().leader()).ifPresent(found.notes::add);
            ofKind.log()
                    .forbidden()
                    .forEach(pattern ->
                            LogPattern.note("options.log.forbidden", pattern).ifPresent(found.notes::add));
            ofKind.log()
                    .eventPatterns()
                    .forEach((name, pattern) -> LogPattern.note("options.log.events." + name, pattern.toString())
                            .ifPresent(found.notes::add));
        }
        return found.notes.stream().distinct().toList();
    }

    private void addVariables(String owner, Map<String, String> variables, String templates) {
        String unescaped = templates.replace("$${", "");
        variables.forEach((name, value) -> {
            if (!unescaped.contains("${" + name + "}")) {
                notes.add(owner + ".variables." + name + " has no effect: no option contains ${" + name + "}");
            }
            if (variables.keySet().stream().anyMatch(other -> value.contains("${" + other + "}"))) {
                notes.add(owner + ".variables." + name + "=" + value
                        + " is used as it is: a variable cannot refer to another");
            }
        });
    }

    /** Returns a text with every option of a server that may contain a placeholder. */
    static String templatesOfServers(ServerOptions options) {
        return List.of(
                        options.jars(),
                        options.mainClass(),
                        options.arguments(),
                        String.valueOf(options.jvmOptions()),
                        String.valueOf(options.environment()),
                        options.properties(),
                        options.files(),
                        options.resources(),
                        options.variables())
                .toString();
    }
}
