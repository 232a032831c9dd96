package dev.lockstep.cli.study;

import dev.lockstep.bench.BenchSuite;
import dev.lockstep.bench.SuiteOrigin;
import dev.lockstep.cli.Workers;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select the cases and seeds of a benchmark suite. */
final class SuiteSelection {

    private static final String DEFAULT_SEEDS = "1..3";
    private static final String QUICK_SEEDS = "1..2";

    @Option(
            names = "--suite",
            paramLabel = "FILE",
            description = "A YAML file of benchmark cases. Default: the standard suite.")
    private @Nullable String file;

    @Option(
            names = "--category",
            paramLabel = "NAME",
            description = "Only cases of this category, such as latency. Repeatable.")
    private List<String> categories = new ArrayList<>();

    @Option(
            names = "--protocol",
            paramLabel = "NAME",
            description = "Only cases of this protocol, such as raft. Repeatable.")
    private List<String> protocols = new ArrayList<>();

    @Option(names = "--case", paramLabel = "NAME", description = "Only this case. Repeatable.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--quick",
            description = "Use two seeds instead of three, and skip long-running cases unless --case selects them.")
    private boolean quick;

    @Option(
            names = "--targets",
            paramLabel = "FILE",
            description = "A YAML file that overrides the thresholds of some cases, such as 'raft-failover:"
                    + " {target: [outageMaxSeconds<1s]}'.")
    private @Nullable String targets;

    @Option(
            names = {"--seeds", "--seed"},
            paramLabel = "SEEDS",
            description = "Seeds per case, such as 1..10. Long-running cases use only the first. Default: 1..3.")
    private @Nullable String seeds;

    @Mixin
    private Workers workers = new Workers();

    /** Returns the name of the suite. */
    String name() {
        return file == null ? "standard suite" : file;
    }

    boolean isQuick() {
        return quick;
    }

    List<String> protocols() {
        return List.copyOf(protocols);
    }

    /** Returns the suite, reduced to the selected cases. */
    BenchSuite suite() {
        BenchSuite all = file == null ? BenchSuite.standard() : BenchSuite.read(file);
        BenchSuite chosen = (targets == null ? all : all.withTargets(targets))
                .ofCategories(categories)
                .ofProtocols(protocols)
                .ofNames(names);
        return quick && names.isEmpty() ? chosen.withoutAlone() : chosen;
    }

    /** Returns what a baseline needs to read the suite again, if it is a file. */
    Optional<SuiteOrigin> origin() {
        return file == null ? Optional.empty() : SuiteOrigin.of(Path.of(file), categories, protocols, names);
    }

    /** Returns the arguments that rerun one case of this suite with the given overrides. */
    List<String> rerunArguments(String name, List<String> assignments) {
        List<String> words = new ArrayList<>(List.of("bench", "--case", name));
        if (file != null) {
            words.addAll(List.of("--suite", file));
        }
        if (targets != null) {
            words.addAll(List.of("--targets", targets));
        }
        assignments.forEach(assignment -> words.addAll(List.of("--set", assignment)));
        return words;
    }

    /** Prepares the runs of the suite with the selected seeds. */
    SweepExecution execution(BenchSuite suite) {
        String defaultSeeds = quick ? QUICK_SEEDS : DEFAULT_SEEDS;
        return suite.arms().prepare(Seeds.parse(seeds == null ? defaultSeeds : seeds), workers.count());
    }
}
