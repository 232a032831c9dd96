package dev.lockstep.cli.shared;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import dev.lockstep.metric.MetricConstants;
import dev.lockstep.metric.NodeLabel;
import dev.lockstep.metric.Split;
import dev.lockstep.node.Internal;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The mixin of {@code --export}, {@code --every} and {@code --by}. */
@Internal
public final class ExportOption {
    /** The CSV files that commands write to {@code --out}. */
    static final List<String> FILES_OF_OUT =
            List.of("runs.csv", "cells.csv", "timing.csv", "resources.csv", "search.csv");

    static final String BY = "--by";
    private static final List<String> LABELS = List.of("node", "kind", "role", "region");

    enum Kind {
        TIMELINE,
        REQUESTS,
        TRAFFIC,
        MESSAGES,
        UTILIZATION,
        TABLE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    record Target(Kind kind, Path file) {
        @Override
        public String toString() {
            return "--export " + kind + "=" + file;
        }
    }

    @Option(
            names = "--export",
            paramLabel = "KIND=FILE",
            description =
                    "Write data as .csv: timeline (metrics over time; also as .html or .md), requests, and for"
                            + " simulations traffic (by node and kind), messages or utilization (by replica over time); table has the rows of --by for each seed. Repeatable.")
    private List<String> texts = new ArrayList<>();

    @Option(
            names = "--every",
            paramLabel = "DURATION",
            description = "The period of timeline and utilization rows, and of a figure over time. Default: 1s.")
    private @Nullable String every;

    @Option(
            names = BY,
            paramLabel = "LABEL",
            split = ",",
            description =
                    "Also show the metrics by node, kind, role, region, or a NodeLabel of your own such as com.acme.Labels.SPEED."
                            + " Splits figures and exported tables too. Repeatable, or a list a,b.")
    private List<String> labels = new ArrayList<>();

    boolean isGiven() {
        return !texts.isEmpty() || every != null || !labels.isEmpty();
    }

    /** Returns the name of an option that was given. */
    String typed() {
        return !labels.isEmpty() ? BY : texts.isEmpty() && every != null ? "--every" : "--export";
    }

    /** Rejects these options in a mode that cannot export. */
    public void rejectWith(String mode) {
        if (isGiven()) {
            throw new InvalidInputException(typed() + " cannot be combined with " + mode);
        }
    }

    private Split parts() {
        Split parts = Split.NONE;
        for (String label : labels) {
            parts = switch (label) {
                case "node" -> parts.byNode();
                case "kind" -> parts.byKind();
                case "role" -> parts.by(NodeLabel.ROLE);
                case "region" -> parts.by(NodeLabel.REGION);
                default -> parts.by(ownLabel(label));
            };
        }
        return parts;
    }

    private static NodeLabel ownLabel(String text) {
        if (!MetricConstants.isConstant(text)) {
            throw new InvalidInputException(BY + " " + text + " must be one of " + String.join(", ", LABELS)
                    + ", or a static field of type NodeLabel such as com.acme.Labels.SPEED"
                    + Suggestions.didYouMean(text, LABELS));
        }
        return MetricConstants.load("label", text, NodeLabel.class);
    }

    /**
     * Validates the options, and returns exports that have created no file yet.
     *
     * @param out the directory of {@code --out}
     * @param pictures the files of {@code --picture}
     */
    public Exports parse(CommandSession session, @Nullable Path out, Collection<Path> pictures) {
        List<Target> targets = texts.stream().map(ExportOption::target).toList();
        if (!targets.isEmpty()) {
            Map<Path, String> writers = session.reports().writers();
            pictures.forEach(file -> writers.put(ReplacedFiles.canonical(file), "--picture"));
            if (out != null) {
                FILES_OF_OUT.forEach(name -> writers.put(ReplacedFiles.canonical(out.resolve(name)), "--out"));
            }
            for (Target target : targets) {
                String other = writers.put(ReplacedFiles.canonical(target.file), target.toString());
                if (other != null) {
                    throw new InvalidInputException(target + " must name another file: " + other + " uses this one");
                }
            }
        }
        if (every != null) {
            session.reports().plotOverTimeByDefault();
        }
        if (every != null
                && session.reports().recordedPlots().stream().noneMatch(PlotRequest::isOverTime)
                && targets.stream()
                        .noneMatch(target -> target.kind == Kind.TIMELINE || target.kind == Kind.UTILIZATION)) {
            throw new InvalidInputException("--every " + every + " requires --export timeline=FILE or utilization=FILE"
                    + (session.command().findOption(PlotOption.NAME) == null ? "" : ", or --plot FILE:x=seconds")
                    + (session.command().name().equals("real")
                            ? " without resources, which are sampled every second"
                            : ""));
        }
        Duration period = every == null ? Duration.ofSeconds(1) : OptionValues.duration("--every", every);
        if (labels.isEmpty() && targets.stream().anyMatch(target -> target.kind == Kind.TABLE)) {
            throw new InvalidInputException(
                    "--export table requires " + BY + "; without it, use --report FILE.csv or --out");
        }
        return new Exports(session, targets, Split.NONE.every(period), parts());
    }

    private static Target target(String text) {
        List<String> kinds = Stream.of(Kind.values()).map(Kind::toString).toList();
        String[] parts = text.split("=", 2);
        if (parts.length < 2 || !kinds.contains(parts[0])) {
            throw new InvalidInputException("--export " + text + " must have the form KIND=FILE, where KIND is one of "
                    + String.join(", ", kinds) + (parts.length < 2 ? "" : Suggestions.didYouMean(parts[0], kinds)));
        }
        Kind kind = Kind.valueOf(parts[0].toUpperCase(Locale.ROOT));
        List<String> extensions = kind == Kind.TIMELINE ? List.of(".csv", ".html", ".md") : List.of(".csv");
        if (extensions.stream().noneMatch(parts[1]::endsWith)) {
            throw new InvalidInputException("--export " + text + " must end in " + String.join(" or ", extensions));
        }
        try {
            Path file = Path.of(parts[1]);
            OptionValues.requireWritable(file);
            if (!Files.isRegularFile(file) && !Files.notExists(file)) {
                throw new InvalidInputException("--export " + text + " must name a regular file");
            }
            return new Target(kind, file);
        } catch (InvalidPathException e) {
            throw new InvalidInputException("--export " + text + " must have a valid file name", e);
        }
    }
}
