package dev.lockstep.cli.study;

import com.google.common.base.Suppliers;
import dev.lockstep.bench.BenchSuite;
import dev.lockstep.bench.FileOrigin;
import dev.lockstep.bench.SuiteOrigin;
import dev.lockstep.cli.shared.ExperimentOptions;
import dev.lockstep.store.Arguments;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select the cases of a benchmark suite. */
final class SuiteSelection {

    /** The names of these options. */
    static final List<String> OPTIONS =
            List.of("--suite", "--category", "--protocol", "--case", "--quick", "--targets");

    static final String DEFAULT_SEEDS = "1..3";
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

    /** Read once, because the file may be a stream. */
    private final Supplier<BenchSuite> selected = Suppliers.memoize(this::select)::get;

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

    /** Returns the suite, reduced to the selected cases, with assignments applied to each. */
    BenchSuite suite(List<String> assignments) {
        return selected.get().with(assignments);
    }

    private BenchSuite select() {
        BenchSuite all = file == null ? BenchSuite.standard() : BenchSuite.read(file);
        BenchSuite chosen = (targets == null ? all : all.withTargets(targets))
                .ofCategories(categories)
                .ofProtocols(protocols)
                .ofNames(names);
        return quick && names.isEmpty() ? chosen.withoutAlone() : chosen;
    }

    /** Returns what a baseline needs to read the suite again, if it is a file. */
    Optional<SuiteOrigin> origin(List<String> assignments) {
        return file == null
                ? Optional.empty()
                : FileOrigin.of(Path.of(file))
                        .map(place -> new SuiteOrigin(
                                place.file(), place.inProject(), categories, protocols, names, assignments));
    }

    /** Returns the arguments that rerun one case of this suite with the command's overrides, and then with further ones. */
    Arguments rerunArguments(String name, ExperimentOptions inputs, List<String> assignments) {
        return Arguments.of("bench")
                .with("--case", name)
                .withEach("--suite", Stream.ofNullable(file).toList())
                .withEach("--targets", Stream.ofNullable(targets).toList())
                .withEach("--set", inputs.assignments())
                .withEach("--set", assignments);
    }

    /** Prepares the runs of the suite with the selected seeds. */
    SweepExecution execution(BenchSuite suite, ExperimentOptions inputs) {
        String defaultSeeds = quick ? QUICK_SEEDS : DEFAULT_SEEDS;
        return suite.arms().prepare(Seeds.parse(inputs.seeds().orElse(defaultSeeds)), inputs.workers());
    }
}
