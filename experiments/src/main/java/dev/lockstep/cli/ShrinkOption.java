package dev.lockstep.cli;

import dev.lockstep.node.Internal;
import dev.lockstep.shrink.ShrinkLimits;
import dev.lockstep.store.Capsule;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Objects;
import picocli.CommandLine.Option;

/** The option of commands in whose runs checks may fail: a mixin. */
@Internal
public final class ShrinkOption {

    @Option(
            names = "--shrink",
            description =
                    "If a check fails, looks for the simplest run that breaks it, too, as 'lockstep shrink' does.")
    private boolean given;

    /** Shrinks the run of a capsule if that is wanted, and leaves the files beside it. */
    public void shrink(Path capsule, Terminal terminal, PrintStream messages) {
        if (given) {
            messages.println();
            new ShrinkSession(new Terminal(messages, terminal.err()), ShrinkLimits.defaults(), false)
                    .shrink(
                            capsule,
                            Capsule.read(capsule),
                            Objects.requireNonNullElse(capsule.getParent(), Path.of("")));
        }
    }
}
