package dev.lockstep.cli.study;

import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.data.Suggestions;
import dev.lockstep.growth.Condition;
import dev.lockstep.growth.GrowthBenchmark;
import dev.lockstep.growth.GrowthRow;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.results.Outcome;
import dev.lockstep.scenario.Capabilities;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.scenario.progress.StopWatch;
import dev.lockstep.study.growth.GrowthReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** Implements {@code lockstep bench --growth} and its options. */
final class GrowthOptions {

    private static final List<String> OWN = List.of("--growth", "--condition", "--links", "--budget");
    private static final List<String> SHARED =
            List.of("--protocol", "--quick", "--set", "--duration", "--json", "--report", "--summary", "--verbose");

    /** The conditions of {@code --quick}, which together vary every dimension. */
    private static final List<Condition> QUICK =
            List.of(Condition.CALM, Condition.LOADED, Condition.MASS_PARTITION, Condition.MASS_CRASH);

    @Option(
            names = "--growth",
            description =
                    "Instead of a suite, run each protocol with 10 times the nodes, duration, rate and fault size,"
                            + " and flag a cost that grows faster than the work.")
    private boolean isEnabled;

    @Option(
            names = "--condition",
            paramLabel = "NAME",
            description = "With --growth, only calm, partitioned, churn, overloaded, loaded, mass-partition"
                    + " or mass-crash. Repeatable.")
    private List<String> conditions = new ArrayList<>();

    @Option(names = "--links", paramLabel = "TYPE", description = "With --growth, only in-order or datagram links.")
    private List<String> links = new ArrayList<>();

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            description = "With --growth, the CPU time after which a run is stopped. Default: 20s.")
    private String budget = "20s";

    boolean isEnabled() {
        return isEnabled;
    }

    /** Rejects options that would have no effect. */
    void validate(CommandSession session) {
        for (OptionSpec option :
                session.command().commandLine().getParseResult().matchedOptions()) {
            String name = option.names()[0];
            if (!isEnabled && OWN.contains(name)) {
                throw new InvalidInputException(name + " requires --growth");
            }
            boolean disablesHistory =
                    name.equals("--history") && session.historyFiles().isEmpty();
            if (isEnabled && !OWN.contains(name) && !SHARED.contains(name) && !disablesHistory) {
                throw new InvalidInputException(name + " cannot be combined with --growth");
            }
        }
        session.reports()
                .firstOfTable()
                .filter(option -> isEnabled && !option.startsWith("--report"))
                .ifPresent(option -> {
                    throw new InvalidInputException(
                            option + " cannot be combined with --growth, which has no table of runs");
                });
    }

    private Duration budget() {
        Duration time = OptionValues.duration("--budget", budget);
        if (time.isZero() || time.isNegative()) {
            throw new InvalidInputException("--budget " + budget + " must be positive");
        }
        return time;
    }

    int run(CommandSession session, List<String> protocols, List<String> assignments, boolean isQuick) {
        StopWatch watch = StopWatch.start();
        List<Supplier<GrowthRow>> planned = plan(protocols, assignments, isQuick);
        String setUp = "growth: " + NumberFormats.counted(planned.size(), "row")
                + ", each from n nodes for t to 10 times the nodes, duration, rate or fault size";
        session.printSetUp(setUp);
        List<GrowthRow> rows = measure(session, planned);
        Outcome outcome = new GrowthReport(rows, planned.size(), watch.wallSeconds()).outcome();
        outcome.summary().setUp(setUp);
        session.print(outcome);
        return ExitCode.of(outcome, session);
    }

    private List<Supplier<GrowthRow>> plan(List<String> protocols, List<String> assignments, boolean isQuick) {
        List<Condition> chosen = isQuick && conditions.isEmpty()
                ? QUICK
                : select("--condition", conditions, List.of(Condition.values()), Condition::label);
        List<LinkOrdering> orderings = isQuick && links.isEmpty()
                ? List.of(LinkOrdering.IN_ORDER)
                : select("--links", links, List.of(LinkOrdering.values()), GrowthReport::label);
        List<Supplier<GrowthRow>> planned = new ArrayList<>();
        for (Protocol<?> protocol : select("--protocol", protocols, Protocols.all(), Protocol::name)) {
            if (protocols.isEmpty() && Capabilities.of(protocol).isDefinedByOptions()) {
                continue; // it cannot run with its default options
            }
            GrowthBenchmark benchmark = GrowthBenchmark.of(protocol, chosen, assignments, budget());
            for (Condition condition : chosen) {
                orderings.forEach(ordering -> planned.add(() -> benchmark.row(condition, ordering)));
            }
        }
        return planned;
    }

    /** Measures all rows, or returns those that completed before Ctrl-C. */
    private static List<GrowthRow> measure(CommandSession session, List<Supplier<GrowthRow>> planned) {
        session.onInterrupt(Thread.currentThread()::interrupt);
        List<GrowthRow> rows = new ArrayList<>();
        try (ConsoleProgress progress = session.progress(ConsoleProgress.Unit.RUNS)) {
            for (Supplier<GrowthRow> next : planned) {
                GrowthRow row = next.get();
                rows.add(row);
                progress.reached(3L * rows.size(), 3L * planned.size(), row.protocol());
            }
        } catch (CancellationException interrupted) {
            return rows;
        }
        return rows;
    }

    /** Returns the named values, or all values if no name is given. */
    private static <T> List<T> select(String option, List<String> names, List<T> all, Function<T, String> nameOf) {
        List<String> known = all.stream().map(nameOf).toList();
        for (String name : names) {
            if (known.stream().noneMatch(one -> Suggestions.isSameName(one, name))) {
                throw new InvalidInputException(option + " " + Suggestions.unknown(name, known));
            }
        }
        return all.stream()
                .filter(value -> names.isEmpty()
                        || names.stream().anyMatch(name -> Suggestions.isSameName(nameOf.apply(value), name)))
                .toList();
    }
}
