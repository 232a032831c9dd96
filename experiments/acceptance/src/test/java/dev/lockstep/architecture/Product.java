package dev.lockstep.architecture;

import java.util.List;

/**
 * Groups the packages under {@code experiments}. Each constant lists its packages, and then the products that they may use.
 * A constant can name only earlier ones, so the products form no cycle.
 */
@SuppressWarnings("ImmutableEnumChecker") // the lists are unmodifiable
enum Product {
    /** Defines, executes, measures and stores one run. */
    RUN("scenario preset workload groups control memory execution measure metric statistics queueing store"),

    /** Explains one run. */
    EXPLANATION("story debug state", RUN),

    /** Executes many runs, and estimates their metrics. */
    SWEEPS("sweep runlog threshold", RUN),

    /** What a study returns. */
    RESULTS("results page", RUN, SWEEPS),

    /** Shows any result. */
    VIEWS("views", RUN, SWEEPS, RESULTS),

    /** The studies that measure and compare. */
    BENCHMARKING(
            "recording comparison analysis scorecard saturation bottleneck tuning calibration bench cost growth",
            RUN,
            SWEEPS),

    /** Finds and shrinks failing runs. It shares seeds, shards and remote execution with sweeps. */
    BUG_SEARCH("explore shrink coverage", RUN, SWEEPS, BENCHMARKING),

    /** Drives studies, and fills their tables. */
    REPORTS("runner report study experiment", RUN, EXPLANATION, SWEEPS, BENCHMARKING, BUG_SEARCH, RESULTS, VIEWS),

    /** The run database, the web interface, and the tools that inspect classes. */
    LAB(
            "history serve instrument probe doctor",
            RUN,
            EXPLANATION,
            SWEEPS,
            BENCHMARKING,
            BUG_SEARCH,
            RESULTS,
            VIEWS,
            REPORTS),

    /** Runs whole servers. */
    SERVERS("server", RUN),

    /** Sockets, files and serialization for real threads. */
    REAL_IO("tcp disk coding", RUN),

    /** Step tests and property tests. */
    TESTING("cluster property", RUN, EXPLANATION, SWEEPS, BUG_SEARCH),

    /** Executes sweeps and exploration remotely. It is a service provider, so nothing depends on it. */
    SPARK("spark", SWEEPS, BUG_SEARCH),

    /** The commands, and the files of operation histories. */
    COMMAND_LINE(
            "cli recorded",
            RUN,
            EXPLANATION,
            SWEEPS,
            BENCHMARKING,
            BUG_SEARCH,
            RESULTS,
            VIEWS,
            REPORTS,
            LAB,
            SERVERS,
            REAL_IO),

    /** The built-in experiments. They are service providers, so nothing depends on them. */
    CATALOG("catalog", RUN, SWEEPS, BENCHMARKING, RESULTS, VIEWS, REPORTS, COMMAND_LINE);

    private final List<String> packages;
    private final List<Product> dependencies;

    Product(String packages, Product... dependencies) {
        this.packages = List.of(packages.split(" "));
        this.dependencies = List.of(dependencies);
    }

    List<String> packages() {
        return packages;
    }

    List<Product> dependencies() {
        return dependencies;
    }
}
