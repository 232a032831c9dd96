package dev.lockstep.zoo;

import dev.lockstep.scenario.Violation;
import dev.lockstep.views.page.PageFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** Hunts for the mutants of the zoo, and prints how soon each was found. */
@Command(
        name = "zoo",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Looks for known bugs that are planted in our protocols, and says how soon each is found.")
public final class Zoo implements Callable<Integer> {

    @Option(names = "--only", description = "those mutants of which protocol/name has a part that matches this")
    private Pattern only = Pattern.compile("");

    @Option(
            names = "--strategy",
            split = ",",
            description = "ways of searching: seeds, those of lockstep explore, or guided-without-FAMILY")
    private List<String> strategies = List.of("seeds");

    @Option(
            names = "--mutants",
            paramLabel = "DIR",
            description = "read the mutants from DIR/PROTOCOL.yaml instead of the built-in ones")
    private @Nullable Path mutants;

    @Option(names = "--seeds", description = "most runs for one mutant")
    private int seeds = 10_000;

    @Option(names = "--first-seed", description = "the seed of the first run")
    private long firstSeed = 1;

    @Option(names = "--budget", description = "most seconds of CPU for one mutant")
    private double cpuSeconds = 60;

    @Option(names = "--shrink", description = "most runs to make a failure simpler; 0 to leave it as it is")
    private int shrinkingRuns = 0;

    @Option(
            names = "--correct",
            description = "in place of mutants, so many runs of each protocol as it is: no check may fail")
    private int correct = 0;

    @Option(names = "--out", description = "file for the tables, .md or .html")
    private @Nullable Path file;

    @Option(names = "--workers", description = "hunts beside each other")
    private int workers = 2;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli does
    private CommandSpec spec;

    /** Runs the command. */
    public static void main(String[] args) {
        System.exit(new CommandLine(new Zoo()).execute(args));
    }

    @Override
    public Integer call() throws Exception {
        requireKnown();
        PrintWriter out = spec.commandLine().getOut();
        ExecutorService pool = Executors.newFixedThreadPool(workers);
        try {
            return correct > 0 ? correct(out, pool) : hunt(out, pool);
        } finally {
            pool.shutdownNow();
        }
    }

    private List<Species> species() throws IOException {
        return mutants == null ? Species.all() : Species.in(mutants);
    }

    private void requireKnown() {
        try {
            strategies.forEach(Strategies::named);
            if (mutants != null && !Files.isDirectory(mutants)) {
                throw new IllegalArgumentException("mutants=" + mutants + " must be a directory");
            }
            if (file != null) {
                PageFile.requireKnownFormat(file);
            }
        } catch (IllegalArgumentException e) {
            throw new CommandLine.ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    private int correct(PrintWriter out, ExecutorService pool) throws Exception {
        List<Future<List<String>>> alarms = new ArrayList<>();
        List<Species> chosen = species().stream()
                .filter(species -> only.matcher(species.protocol() + "/").find())
                .filter(species -> !species.mutants().isEmpty())
                .toList();
        for (Species species : chosen) {
            for (String strategy : strategies) {
                Hunt hunt =
                        new Hunt(Strategies.named(strategy), trees(species), new Hunt.Budget(correct, 0, 0, firstSeed));
                alarms.add(pool.submit(hunt::alarms));
            }
        }
        int sum = 0;
        for (int i = 0; i < alarms.size(); i++) {
            List<String> found = alarms.get(i).get();
            sum += found.size();
            out.println(chosen.get(i / strategies.size()).protocol() + ", "
                    + strategies.get(i % strategies.size()) + ": " + found.size() + " false alarms in " + correct
                    + " runs");
            found.forEach(out::println);
            out.flush();
        }
        return sum == 0 ? 0 : 1;
    }

    private int hunt(PrintWriter out, ExecutorService pool) throws Exception {
        Hunt.Budget budget = new Hunt.Budget(seeds, cpuSeconds, shrinkingRuns, firstSeed);
        Results results = new Results(strategies);
        List<Future<?>> hunts = new ArrayList<>();
        for (Species species : species()) {
            for (Mutant mutant : species.mutants()) {
                String name = species.protocol() + "/" + mutant.name();
                if (!only.matcher(name).find()) {
                    continue;
                }
                results.add(name, mutant.harmless());
                for (String strategy : mutant.harmless() == null ? strategies : List.<String>of()) {
                    Hunt hunt = new Hunt(Strategies.named(strategy), trees(species), budget);
                    hunts.add(pool.submit(() -> {
                        try (MutantCompiler compiler = new MutantCompiler()) {
                            Hunt.Outcome outcome = hunt.hunt(compiler.compile(mutant));
                            results.found(name, strategy, outcome);
                            tell(out, name, strategy, outcome);
                        }
                        return null;
                    }));
                }
            }
        }
        for (Future<?> hunt : hunts) {
            hunt.get();
        }
        out.println();
        out.println(results.byMutant());
        out.println();
        out.println(results.byStrategy());
        if (shrinkingRuns > 0) {
            out.println((results.shrunk() - results.falseAlarms()) + " of " + results.shrunk()
                    + " shrunk capsules pass on unmutated code");
        }
        out.flush();
        if (file != null) {
            PageFile.write(results.toPage(), file);
        }
        return !hunts.isEmpty() && results.survivors() == 0 && results.falseAlarms() == 0 ? 0 : 1;
    }

    private static List<JsonNode> trees(Species species) {
        return species.habitats().stream().map(Habitat::tree).toList();
    }

    /** Hunts take their time: each is told as soon as it is over. */
    private static void tell(PrintWriter out, String mutant, String strategy, Hunt.Outcome outcome) {
        Violation violation = outcome.violation();
        synchronized (out) {
            out.println(String.format(
                    Locale.ROOT,
                    "%-46s %-10s %5d seeds %6.1f s  %s",
                    mutant,
                    strategy,
                    outcome.seeds(),
                    outcome.cpuSeconds(),
                    violation == null ? "not found" : violation.invariant() + ": " + violation.detail()));
            if (outcome.falseAlarm() != null) {
                out.println("  FALSE ALARM on unmutated code: " + outcome.falseAlarm());
            }
            out.flush();
        }
    }
}
