package dev.lockstep.cli.failure;

import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Tone;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.scenario.progress.WorkMeter;
import dev.lockstep.shrink.LastingReplay;
import dev.lockstep.store.Capsule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Replays all capsules in a directory as a regression suite. */
final class ReplaySuite {

    private final CommandSession session;
    private final List<Verdict> verdicts = new ArrayList<>();

    ReplaySuite(CommandSession session) {
        this.session = session;
    }

    /**
     * The result of replaying one capsule.
     *
     * @param file the capsule's path
     * @param fails whether a check still fails
     * @param check the check that originally failed, or null if the capsule cannot be read
     * @param reproducedBy the {@link LastingReplay.Outcome} in lower case, or null if the capsule could not be replayed
     * @param problem the reason it could not be replayed, or null
     * @param otherClasses how the classes under test differ from those of the capsule, or null
     * @param otherSeeds the number of further seeds that ran
     * @param undecided why the replay is no pass although no check failed, or null
     */
    record Line(
            String file,
            boolean fails,
            @Nullable String check,
            @Nullable String reproducedBy,
            @Nullable String problem,
            @Nullable String otherClasses,
            int otherSeeds,
            @Nullable String undecided) {

        /** Replays a capsule, and adds its verdict to a list unless it cannot be read. */
        static Line of(Path file, List<Verdict> verdicts, ProgressListener progress, Consumer<String> status) {
            try {
                Capsule capsule = Capsule.read(file);
                LastingReplay replay = LastingReplay.of(capsule, progress, status);
                LastingReplay.Outcome outcome = replay.outcome();
                verdicts.add(replay.verdict());
                return new Line(
                        file.toString(),
                        outcome.isFailure(),
                        capsule.violation().invariant(),
                        outcome.words(),
                        null,
                        capsule.classDifference().orElse(null),
                        replay.otherSeeds().tried(),
                        replay.whyUndecided());
            } catch (InvalidInputException e) {
                return new Line(file.toString(), false, null, null, e.getMessage(), null, 0, null);
            }
        }

        private Tone tone() {
            if (fails || problem != null) {
                return Tone.BAD;
            }
            return undecided == null ? Tone.GOOD : Tone.WARNING;
        }

        private String text() {
            return problem != null
                    ? "UNREADABLE  " + problem.replaceAll("\\s*\\R\\s*", " ")
                    : (fails ? "FAILS       " : undecided != null ? "UNDECIDED   " : "holds       ") + file + "   "
                            + check + ": " + reproducedBy
                            + (undecided == null ? "" : ", but " + undecided)
                            + (fails ? "" : "; other seeds tried: " + otherSeeds)
                            + (otherClasses == null ? "" : "; " + otherClasses);
        }
    }

    /** Replays one capsule, prints the result as JSON, and returns the exit code. */
    int printJson(Path file) {
        Line line = replay(List.of(file), _ -> {}).getFirst();
        if (line.problem() != null) {
            throw new InvalidInputException(line.problem());
        }
        session.printJson(line);
        return exitCode(List.of(line));
    }

    /**
     * Replays the capsules in a directory and its subdirectories, in name order.
     *
     * @return 1 if any fails, otherwise 2 if a check throws or a capsule cannot be read, otherwise 4 if any is
     *     undecided, otherwise 0
     * @throws InvalidInputException if the directory contains no capsules
     */
    int run(Path folder) {
        List<Line> lines =
                replay(capsules(folder), line -> session.status(session.colored(new Banner(line.tone(), line.text()))));
        long failing = lines.stream().filter(Line::fails).count();
        long unreadable = lines.stream().filter(line -> line.problem() != null).count();
        long undecided = lines.stream().filter(line -> line.undecided() != null).count();
        if (session.isJson()) {
            session.printJson(lines);
        } else {
            session.out()
                    .println(failing + " of " + NumberFormats.counted(lines.size(), "capsule")
                            + (lines.size() == 1 ? " fails" : " fail")
                            + (undecided == 0 ? "" : ", " + undecided + " undecided")
                            + (unreadable == 0 ? "" : ", " + unreadable + " cannot be read"));
        }
        return exitCode(lines);
    }

    private List<Line> replay(List<Path> files, Consumer<Line> print) {
        try (ConsoleProgress progress = session.progress(ConsoleProgress.Unit.RUNS)) {
            return replay(files, verdicts, progress, print);
        }
    }

    /** All capsules share one progress line, so that it also appears if each of them is short. */
    static List<Line> replay(List<Path> files, List<Verdict> verdicts, ConsoleProgress progress, Consumer<Line> print) {
        List<Line> lines = new ArrayList<>();
        progress.work().plan(files.size());
        for (Path file : files) {
            Consumer<String> status = text -> progress.reached(lines.size(), files.size(), text);
            status.accept("");
            WorkMeter.Part part = progress.work().begin(1);
            Line line = Line.of(
                    file,
                    verdicts,
                    ProgressListener.both(part.listener(), ProgressListener.atEveryPosition(progress::pollAt)),
                    status);
            part.finish();
            lines.add(line);
            progress.printAbove(() -> print.accept(line));
        }
        return lines;
    }

    private int exitCode(List<Line> lines) {
        Verdict verdict = Judge.ofAll(verdicts);
        boolean hasUnreadable = lines.stream().anyMatch(line -> line.problem() != null);
        return hasUnreadable && verdict.status() != CheckStatus.FAILED
                ? ExitCode.BAD_INPUT
                : ExitCode.of(verdict, session);
    }

    private static List<Path> capsules(Path folder) {
        if (!Files.isDirectory(folder)) {
            throw new InvalidInputException("--all " + folder + " must be a directory");
        }
        List<Path> capsules = entries(folder).stream()
                .filter(file ->
                        hasNameOfCapsule(file) || (file.toString().endsWith(".json") && Capsule.isCapsule(file)))
                .toList();
        if (capsules.isEmpty()) {
            throw new InvalidInputException("--all " + folder + " must contain a file capsule-*.json");
        }
        return capsules;
    }

    /** Such a file is replayed whatever it contains, so that a corrupted capsule is reported. */
    private static boolean hasNameOfCapsule(Path file) {
        return file.getFileName().toString().matches("capsule-.*\\.json");
    }

    /** A directory that cannot be read is an error, because it may hold the capsule of an open failure. */
    private static List<Path> entries(Path folder) {
        try (Stream<Path> files = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            return files.filter(file -> !Files.isDirectory(file)).sorted().toList();
        } catch (IOException | UncheckedIOException e) {
            throw new InvalidInputException("--all " + folder + " cannot be read: " + e.getMessage(), e);
        }
    }
}
