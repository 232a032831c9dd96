package dev.lockstep.calibration.input;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.TextFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The measurements of one real cluster.
 *
 * @param points the benchmark results, in input order
 * @param roundTrip the mean round-trip time that ping reported
 * @param fsync the mean sync latency that fio reported
 * @param warnings the assumptions, doubtful points and unused input, which the caller must show
 */
public record Measurements(
        List<BenchmarkPoint> points,
        @Nullable Duration roundTrip,
        @Nullable Duration fsync,
        List<String> warnings) {

    public Measurements {
        points = List.copyOf(points);
        warnings = List.copyOf(warnings);
    }

    /**
     * Reads files, each of which is a table or a terminal transcript.
     *
     * @param members the cluster size of the points that do not state one
     * @throws InvalidInputException if a file is unreadable or invalid, or none has a usable result
     */
    public static Measurements read(List<Path> files, @Nullable Integer members) {
        MeasurementCollector collector = new MeasurementCollector();
        for (Path file : files) {
            collect(file.toString(), TextFiles.read("measurements", file.toString()), members, collector);
        }
        return collector.measurements();
    }

    /** Like {@link #read}, for the content of one file. Messages refer to it by {@code name}. */
    public static Measurements parse(String name, String text, @Nullable Integer members) {
        MeasurementCollector collector = new MeasurementCollector();
        collect(name, text, members, collector);
        return collector.measurements();
    }

    private static void collect(String name, String text, @Nullable Integer members, MeasurementCollector collector) {
        List<Line> lines = Line.split(name, text);
        Line output = lines.stream().filter(Transcript::isOutput).findFirst().orElse(null);
        boolean hasTable = text.lines().anyMatch(PointTable::isHeader);
        if (hasTable && output != null) {
            throw output.invalid("pasted output and a table must be in separate files");
        }
        List<Command> commands = hasTable ? List.of() : CommandScanner.scan(lines);
        if (output == null && commands.stream().allMatch(command -> command.tool() == Command.Tool.OTHER)) {
            PointTable.read(name, text, members, collector);
            return;
        }
        int before = collector.size();
        Transcript.read(lines, commands, members, collector);
        if (collector.size() == before) {
            collector.warn(name, "the file has no usable result");
        }
    }
}
