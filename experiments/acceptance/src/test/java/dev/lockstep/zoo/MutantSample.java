package dev.lockstep.zoo;

import com.google.common.collect.ImmutableMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.ObjectMapper;

/** Samples mutants of the protocols' node classes uniformly, and writes them in two halves: one to work with, one held out. */
@Command(name = "mutant-sample", mixinStandardHelpOptions = true, showDefaultValues = true)
public final class MutantSample implements Callable<Integer> {

    /** The protocol that runs the classes of a package and of its {@code client}. Other subpackages hold checks, metrics and Byzantine behaviours. */
    private static final ImmutableMap<String, String> PROTOCOLS = ImmutableMap.of(
            "raft",
            "raft",
            "statemachine",
            "raft",
            "pbft",
            "pbft",
            "gossip/swim",
            "swim",
            "gossip/antientropy",
            "anti-entropy",
            "gossip/rumor",
            "rumor",
            "gossip/broadcast",
            "broadcast",
            "gossip/gossipsub",
            "gossipsub");

    private static final Pattern NOT_NODE_NAME = Pattern.compile(
            ".*(Options|Extensions|Protocol|Metrics|Measure|Narrator|Bound|Event|Tracker|Audit|Spreads|Actions?|package-info)");
    private static final Pattern NOT_NODE_SOURCE =
            Pattern.compile("(implements|extends) [\\w, ]*(Invariant|Observer|Measure)");

    @Parameters(description = "directory for working.json and held-out.json")
    private Path directory = Path.of(".");

    @Option(names = "--count", description = "number of mutants in both halves together")
    private int count = 120;

    @Option(names = "--seed", description = "seed of the sample")
    private long seed = 1;

    /** Runs the command. */
    public static void main(String[] args) {
        System.exit(new CommandLine(new MutantSample()).execute(args));
    }

    /** The protocols that run a sampled mutant. */
    static List<String> protocols(Mutant mutant) {
        return mutant.name().startsWith("statemachine.") ? List.of("raft", "pbft") : List.of(protocol(mutant));
    }

    private static String protocol(Mutant mutant) {
        return Objects.requireNonNull(
                PROTOCOLS.get(protocolPackage(mutant.edits().get(0).in())));
    }

    private static String protocolPackage(String className) {
        return className.replaceFirst("(/client)?/[^/]+$", "");
    }

    @Override
    public Integer call() throws IOException {
        List<Mutant> all = new ArrayList<>();
        for (String className : nodeClasses()) {
            all.addAll(MutationSites.of(className));
        }
        Collections.shuffle(all, new Random(seed));
        List<Mutant> sample;
        try (MutantCompiler compiler = new MutantCompiler()) {
            sample = all.stream()
                    .filter(mutant -> compiles(compiler, mutant))
                    .limit(count)
                    .sorted(Comparator.comparing(MutantSample::protocol))
                    .toList();
        }
        Files.createDirectories(directory);
        write("working.json", sample, 0);
        write("held-out.json", sample, 1);
        System.out.println(sample.size() + " of " + all.size() + " possible mutants written to " + directory);
        return 0;
    }

    private void write(String file, List<Mutant> sample, int parity) throws IOException {
        List<Mutant> half = IntStream.range(0, sample.size())
                .filter(i -> i % 2 == parity)
                .mapToObj(sample::get)
                .toList();
        new ObjectMapper()
                .writerWithDefaultPrettyPrinter()
                .writeValue(directory.resolve(file).toFile(), half);
    }

    private static boolean compiles(MutantCompiler compiler, Mutant mutant) {
        try {
            return !compiler.compile(mutant).isEmpty();
        } catch (IllegalStateException doesNotCompile) {
            return false;
        }
    }

    private static List<String> nodeClasses() throws IOException {
        List<String> classes = new ArrayList<>();
        for (String pack : PROTOCOLS.keySet()) {
            try (Stream<Path> files = Files.walk(MutatedSource.root().resolve(pack))) {
                files.map(file ->
                                MutatedSource.root().relativize(file).toString().replace('\\', '/'))
                        .filter(name ->
                                name.endsWith(".java") && protocolPackage(name).equals(pack))
                        .map(name -> name.substring(0, name.length() - ".java".length()))
                        .filter(name -> !NOT_NODE_NAME.matcher(name).matches())
                        .filter(name -> !NOT_NODE_SOURCE
                                .matcher(MutatedSource.read(name))
                                .find())
                        .sorted(Comparator.comparing(name -> name.substring(name.lastIndexOf('/'))))
                        .forEach(classes::add);
            }
        }
        return classes;
    }
}
