package dev.lockstep.cli.run;

import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.realtime.StackSamples;
import dev.lockstep.scenario.real.Instruments;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.study.real.FlameGraphs;
import java.io.PrintStream;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for monitoring and profiling a real-thread run. */
final class MonitoringOptions {

    @Option(
            names = "--metrics-port",
            paramLabel = "PORT",
            description = "Serve Prometheus metrics at http://127.0.0.1:PORT/metrics during the run. 0 selects a"
                    + " free port.")
    private @Nullable Integer metricsPort;

    @Option(
            names = "--metrics-address",
            paramLabel = "ADDRESS",
            description = "Bind the metrics endpoint to this address. It has no authentication. Default: loopback.")
    private @Nullable InetAddress metricsAddress;

    @Option(
            names = "--flame-graph",
            paramLabel = "FILE",
            description = "Write CPU and allocation flame graphs from Java Flight Recorder as a self-contained"
                    + " HTML page.")
    private @Nullable Path flameGraph;

    @Option(
            names = "--no-sampling",
            description = "Disable Java Flight Recorder and per-second resource sampling, and report totals only.")
    private boolean isUnsampled;

    @Option(
            names = "--no-leak-check",
            description = "Do not force the collections that the leak check needs in runs of 40s or more. On real"
                    + " processes, they add to the latency.")
    private boolean skipsLeakCheck;

    /** Validates the options and creates the instruments for one run. */
    Instruments instruments() {
        if (isUnsampled && (flameGraph != null || metricsPort != null)) {
            throw new InvalidInputException(
                    "--no-sampling cannot be combined with --flame-graph or --metrics-port, which require samples");
        }
        if (metricsAddress != null && metricsPort == null) {
            throw new InvalidInputException("--metrics-address requires --metrics-port");
        }
        if (flameGraph != null) {
            OptionValues.requireWritable(flameGraph);
        }
        return new Instruments(!isUnsampled, flameGraph == null ? null : new StackSamples())
                .probingHeap(!skipsLeakCheck);
    }

    /** Returns the name of a given option that applies only to a single run. */
    Optional<String> optionOfOneRun() {
        return Optional.ofNullable(
                flameGraph != null ? "--flame-graph" : metricsPort != null ? "--metrics-port" : null);
    }

    /** Starts the metrics server, or returns null if none was requested. */
    @Nullable
    MetricsServer serve() {
        return metricsPort == null
                ? null
                : new MetricsServer(
                        metricsAddress == null ? InetAddress.getLoopbackAddress() : metricsAddress, metricsPort);
    }

    /** Writes the flame graphs, if requested, and prints the path. */
    void write(String name, Instruments used, PrintStream messages) {
        StackSamples stacks = used.stacks();
        if (flameGraph != null && stacks != null) {
            AtomicFiles.write(flameGraph, FlameGraphs.html(name, stacks.running(), stacks.allocatedBytes()));
            messages.println("flame graph  " + flameGraph);
        }
    }
}
