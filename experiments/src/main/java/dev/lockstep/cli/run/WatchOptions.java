package dev.lockstep.cli.run;

import dev.lockstep.cli.ReportOption;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.realtime.StackSamples;
import dev.lockstep.report.FlameGraphs;
import dev.lockstep.scenario.Instruments;
import dev.lockstep.store.AtomicFiles;
import java.io.PrintStream;
import java.net.InetAddress;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Who looks at a run on real threads while it goes on. */
final class WatchOptions {

    @Option(
            names = "--metrics-port",
            paramLabel = "PORT",
            description =
                    "While it runs, answers at http://127.0.0.1:PORT/metrics in the text format of Prometheus; 0 takes any"
                            + " port that is free.")
    private @Nullable Integer metricsPort;

    @Option(
            names = "--metrics-address",
            paramLabel = "ADDRESS",
            description =
                    "Answers at this address of the machine, in place of the loopback interface: to anybody who can reach it.")
    private @Nullable InetAddress metricsAddress;

    @Option(
            names = "--flame-graph",
            paramLabel = "FILE",
            description =
                    "Writes flame graphs of CPU and of allocation, by the flight recorder, as one self-contained HTML page.")
    private @Nullable Path flameGraph;

    @Option(
            names = "--no-sampling",
            description =
                    "Runs without the flight recorder and without a look at resources each second: only totals are told.")
    private boolean isUnsampled;

    /** New instruments for a run, if the options fit together. */
    Instruments instruments() {
        if (isUnsampled && (flameGraph != null || metricsPort != null)) {
            throw new InvalidInputException(
                    "--no-sampling excludes --flame-graph and --metrics-port, which show samples");
        }
        if (metricsAddress != null && metricsPort == null) {
            throw new InvalidInputException("--metrics-address needs --metrics-port");
        }
        if (flameGraph != null) {
            ReportOption.requireWritable(flameGraph);
        }
        return new Instruments(!isUnsampled, flameGraph == null ? null : new StackSamples());
    }

    /** Begins to serve metrics, if that was asked for. */
    @Nullable
    MetricsServer serve() {
        return metricsPort == null
                ? null
                : new MetricsServer(
                        metricsAddress == null ? InetAddress.getLoopbackAddress() : metricsAddress, metricsPort);
    }

    /** Writes the flame graphs, if they were asked for, and says so. */
    void write(String name, Instruments used, PrintStream messages) {
        StackSamples stacks = used.stacks();
        if (flameGraph != null && stacks != null) {
            AtomicFiles.write(flameGraph, FlameGraphs.html(name, stacks.running(), stacks.allocatedBytes()));
            messages.println("flame graph  " + flameGraph);
        }
    }
}
