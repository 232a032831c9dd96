package dev.lockstep.cli.shared;

import com.google.common.collect.Lists;
import dev.lockstep.node.Internal;
import dev.lockstep.store.Arguments;
import dev.lockstep.store.CommandForm;
import dev.lockstep.sweep.Redaction;
import java.nio.file.Path;
import java.util.List;

/**
 * Formats commands that the user can paste into the current shell. They use the same launcher, working directory and
 * third-party protocols as the running command.
 */
public final class CommandLines {

    private CommandLines() {}

    /** Returns the command that replays a capsule. */
    public static String replay(Path capsule) {
        return withProtocols(Arguments.of("replay", capsule));
    }

    /** Returns the command with these arguments, without adding {@code --with} and without the values of ignored settings. */
    @Internal
    public static String of(Arguments arguments) {
        return CommandForm.current().command(Redaction.ofArguments(arguments.words()));
    }

    /** Returns a short form of a command for use in a message, with the launcher's name if there is one. */
    @Internal
    public static String mention(String words) {
        return CommandForm.current().mention(words);
    }

    public static String withProtocols(Arguments arguments) {
        List<String> places = Lists.transform(AddedProtocols.inUse(), Arguments::operand);
        return of(
                new Arguments(List.of()).withEach(AddedProtocols.OPTION, places).plus(arguments));
    }
}
