package dev.lockstep.cli.run;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.host.DiskFate;
import dev.lockstep.scenario.Processes;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of {@code real} for whole servers. */
final class ProcessOptions {
    private static final List<String> OF_THREADS = List.of(
            "--pool",
            "--virtual-threads",
            "--transport",
            "--inbox",
            "--when-full",
            "--cryptography",
            "--no-payloads",
            "--flame-graph",
            "--no-sampling");

    @Option(
            names = "--jvm-option",
            paramLabel = "OPTION",
            description = "With protocol server: an option for the JVM of each server and client, as in"
                    + " --jvm-option=-Xmx512m. Repeatable.")
    private List<String> jvmOptions = new ArrayList<>();

    @Option(
            names = "--in-process",
            description = "With protocol server: run the rewritten servers on threads of this JVM, with simulated"
                    + " sockets and disks, instead of as processes.")
    private boolean isInProcess;

    @Option(
            names = "--crash-as-kill",
            description = "Replace each crash in the scenario's faults with a kill, in both runs, unless it wipes the"
                    + " disk. Real processes cannot lose power.")
    private boolean replacesCrashes;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /** Applies {@code --crash-as-kill}, and prints what is then not tested. */
    Scenario adapted(Scenario scenario, Consumer<String> notes) {
        FaultPlan faults = new FaultPlan(
                scenario.faults().faults().stream().map(this::adapted).toList());
        if (faults.equals(scenario.faults())) {
            return scenario;
        }
        notes.accept("note: crashes run as kills, so no unsynced write is lost; 'run' tests power failures");
        return scenario.toBuilder().faults(faults).build();
    }

    private Fault adapted(Fault fault) {
        return replacesCrashes && fault instanceof NodeFault.Crash crash && crash.disk() != DiskFate.WIPE
                ? new NodeFault.Kill(crash.node(), crash.at(), crash.restartAfter())
                : fault;
    }

    /** Returns the settings of the processes, or null if the scenario runs on threads. */
    @Nullable
    Processes settings(Scenario scenario, RealOptions options) {
        if (isInProcess || !scenario.deployment().capabilities().hasProcesses()) {
            if (!jvmOptions.isEmpty()) {
                throw new InvalidInputException(
                        "--jvm-option requires real processes: protocol server, without --in-process");
            }
            return null;
        }
        for (String name : OF_THREADS) {
            if (Objects.requireNonNull(command).commandLine().getParseResult().hasMatchedOption(name)) {
                throw new InvalidInputException(name
                        + " does not apply to the real processes of protocol server; remove it, or add --in-process");
            }
        }
        return new Processes(jvmOptions, options.machinery.storage());
    }
}
