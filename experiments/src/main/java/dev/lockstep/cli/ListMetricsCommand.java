package dev.lockstep.cli;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.Suggestions;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.report.MetricReference;
import dev.lockstep.scenario.Protocols;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lockstep list metrics}. */
@Command(
        name = "metrics",
        description = "Lists every metric with its aliases, unit, better direction and definition.",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class)
final class ListMetricsCommand implements Runnable {

    private final Terminal terminal;

    @Option(names = "--protocol", paramLabel = "NAME", description = "Omit the metrics of other protocols.")
    private @Nullable String protocol;

    @Mixin
    private final JsonOption json = new JsonOption();

    ListMetricsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public void run() {
        List<Protocol<?>> all = Protocols.all();
        List<Protocol<?>> chosen = all.stream()
                .filter(one -> protocol == null || Suggestions.isSameName(one.name(), protocol))
                .toList();
        if (protocol != null && chosen.isEmpty()) {
            throw new InvalidInputException("--protocol "
                    + Suggestions.unknown(
                            protocol, all.stream().map(Protocol::name).toList()));
        }
        MetricReference reference = new MetricReference(chosen);
        if (json.isGiven()) {
            terminal.out().println(LockstepMapper.json().write(reference.toJson()));
        } else {
            reference.print(terminal.out());
        }
    }
}
