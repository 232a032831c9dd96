package dev.lockstep.cli.shared;

import dev.lockstep.data.InputFiles;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.recording.HistoryFiles;
import dev.lockstep.runner.RealFiles;
import dev.lockstep.store.AtomicFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The inputs and outputs of a command. It rejects an output that is also an input, under any name, as soon as it knows both. */
@Internal
public final class ReplacedFiles {

    /** The options that name outputs. */
    static final Set<String> OUTPUT_OPTIONS =
            Set.of("--report", "--plot", "--picture", "--flame-graph", "--csv", "--export", "--out");

    /** The files that commands read from a directory: capsules, stored runs and sweeps. */
    private static final String STORED = ".*\\.jsonl?|(runs|timing)\\.csv";

    private static final String STORAGE = "owner\\.txt|node-\\d+\\.log";

    /** The scenarios that {@code run --shrink} writes. */
    private static final String SHRUNK = "(?!.*-cell-\\d).*-seed--?\\d+-shrunk\\.yaml";

    private final Set<Path> inputs = new LinkedHashSet<>();
    private final Map<Path, String> outputs = new LinkedHashMap<>();

    ReplacedFiles() {}

    /** Adds the files that the command line names. Those that a scenario names are added when they are read. */
    void addArguments(CommandSession session) {
        CommandSpec command = session.command();
        for (ArgSpec argument : command.args()) {
            String name = argument instanceof OptionSpec option ? option.longestName() : "";
            for (String value : argument.stringValues()) {
                if (argument instanceof PositionalParamSpec operand
                        && operand.index().min() == 0
                        && command.name().equals("save")) {
                    Stream.of(value)
                            .filter(file -> file.endsWith(".json"))
                            .forEach(file -> writes(new File(file), "save " + file));
                } else {
                    add(command, name, value);
                }
                // a directory with the name of a protocol or experiment is no input
                if (name.isEmpty() && List.of(argument.auxiliaryTypes()).contains(Path.class)) {
                    readsAll(value, STORED);
                }
            }
        }
        if (!outputs.isEmpty()) {
            session.historyFiles().ifPresent(this::readsDatabase);
            AddedProtocols.filesInUse().forEach(this::readsClasses);
        }
    }

    /** Adds the value of an option, or of an operand if the option is empty. */
    private void add(CommandSpec command, String option, String value) {
        String writer = option + " " + value;
        if (option.equals("--out")) {
            filesOfOut(command.name()).forEach(name -> writes(new File(value, name), writer));
            if (!valuesOf(command, "--resume").isEmpty()) {
                readsAll(value, STORED);
            }
        } else if (option.equals("--export")) {
            writes(new File(value.substring(value.indexOf('=') + 1)), writer);
        } else if (option.equals(PlotOption.NAME)) {
            writes(new File(PlotOption.fileOf(value)), writer);
        } else if (OUTPUT_OPTIONS.contains(option)) {
            writes(new File(value), writer);
        } else if (option.equals("--shrink") && command.name().equals("run")) {
            File directory =
                    new File(valuesOf(command, "--out").stream().findFirst().orElse("."));
            filesIn(directory, SHRUNK).forEach(file -> writes(file, option));
        } else if (option.equals("--all") || option.equals("--stored")) {
            readsAll(value, STORED);
        } else if (option.equals("--storage")) {
            readsAll(value, STORAGE);
        } else if (option.isEmpty() && new File(value).isFile()) {
            reads(Path.of(value));
        }
    }

    private static List<String> valuesOf(CommandSpec command, String name) {
        OptionSpec option = command.findOption(name);
        return option == null ? List.of() : option.stringValues();
    }

    /** A sweep already rejects a directory that has one of its files. The empty name is {@code --out} itself. */
    private static List<String> filesOfOut(String command) {
        return switch (command) {
            case "run" -> List.of("run.json", "history.jsonl", "history.edn");
            case "real", "predict" -> RealFiles.NAMES;
            case "export" -> List.of("");
            default -> List.of();
        };
    }

    private static Stream<File> filesIn(File directory, String pattern) {
        return Stream.of(Objects.requireNonNullElse(directory.listFiles(), new File[0]))
                .filter(file -> file.getName().matches(pattern));
    }

    private void readsAll(String directory, String pattern) {
        filesIn(new File(directory), pattern).forEach(file -> reads(file.toPath()));
    }

    /** The command may create these files before it writes its output, so they count even if they are missing. */
    private void readsDatabase(HistoryFiles files) {
        Stream.of(files.store(), Path.of(files.store() + ".wal"), files.lock()).forEach(this::addInput);
        readsAll(files.spool().toString(), ".*");
    }

    private void readsClasses(Path entry) {
        reads(entry);
        outputs.keySet().stream()
                .map(ReplacedFiles::canonical)
                .filter(file ->
                        file.startsWith(canonical(entry)) && file.toString().endsWith(".class"))
                .forEach(this::reads);
    }

    /** Adds an input, unless it is no existing file. */
    synchronized void reads(Path input) {
        if (Files.isRegularFile(input)) {
            addInput(input);
        }
    }

    private synchronized void addInput(Path input) {
        inputs.add(input);
        outputs.forEach((output, writer) -> requireDifferent(input, output, writer));
    }

    private void writes(File output, String writer) {
        try {
            writes(output.toPath(), writer);
        } catch (InvalidPathException e) {
            // the option reports it
        }
    }

    /**
     * Adds an output.
     *
     * @param writer the option that names it, with its value
     * @throws InvalidInputException if it is an input
     */
    public synchronized void writes(Path output, String writer) {
        outputs.put(output, writer);
        inputs.forEach(input -> requireDifferent(input, output, writer));
    }

    /** Returns whether the command has read a file, so that a name which it derives can avoid it. */
    public synchronized boolean isInput(Path file) {
        return inputs.stream().anyMatch(input -> isSame(input, file));
    }

    private static void requireDifferent(Path input, Path output, String writer) {
        if (isSame(input, output)) {
            throw new InvalidInputException(writer + " must not replace " + input + ", which this command reads: "
                    + (writer.equals("--shrink") ? "rename it, or give another --out" : "choose another name"));
        }
    }

    private static boolean isSame(Path input, Path output) {
        return Files.exists(input)
                ? InputFiles.isSame(input, output)
                : canonical(input).equals(canonical(output));
    }

    /** Resolves the links in a path whose file need not exist. */
    static Path canonical(Path file) {
        try {
            return AtomicFiles.followLinks(file).toFile().getCanonicalFile().toPath();
        } catch (IOException e) {
            return file.toAbsolutePath().normalize();
        }
    }
}
