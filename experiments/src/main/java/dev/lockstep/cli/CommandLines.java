package dev.lockstep.cli;

import dev.lockstep.node.Internal;
import dev.lockstep.store.CommandForm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Commands as a reader can paste them into the shell that this one was typed into: in the same form, from the same folder,
 * and with the same protocols of somebody else.
 */
public final class CommandLines {

    private static final String REPLAY = "replay";

    private CommandLines() {}

    /** The command that replays a capsule. */
    public static String replay(Path capsule) {
        return withProtocols(List.of(REPLAY, CommandForm.operand(capsule.toString())));
    }

    /** The command that tells what led to the failure of a capsule, and draws it beside the capsule. */
    @Internal
    public static String explain(Path capsule) {
        return withProtocols(CommandForm.explainArguments(capsule));
    }

    /** The command that replays a capsule whose protocol is on the class path of the tests only. */
    public static String replayWithTests(Path capsule) {
        return CommandForm.forTests(List.of(REPLAY, CommandForm.operand(capsule.toString())));
    }

    /** The command of these words, which are all that was typed. */
    @Internal
    public static String of(List<String> words) {
        return CommandForm.current().command(words);
    }

    /** The command that carries out one run alone. */
    @Internal
    public static String run(String scenario, List<String> assignments, long seed) {
        List<String> words = new ArrayList<>(List.of("run", CommandForm.operand(scenario)));
        assignments.forEach(assignment -> words.addAll(List.of("--set", assignment)));
        words.addAll(List.of("--seed", String.valueOf(seed)));
        return withProtocols(words);
    }

    /** A command as a sentence mentions it: short, and with the name under which the program was started, if it has one. */
    @Internal
    public static String mention(String words) {
        return CommandForm.current().mention(words);
    }

    static String withProtocols(List<String> words) {
        List<String> all = new ArrayList<>();
        AddedProtocols.inUse().forEach(place -> all.addAll(List.of(AddedProtocols.OPTION, CommandForm.operand(place))));
        all.addAll(words);
        return of(all);
    }
}
