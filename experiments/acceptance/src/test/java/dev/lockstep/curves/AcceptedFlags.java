package dev.lockstep.curves;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The flags that have a known {@link Cause}. The file {@code accepted-flags.txt} lists them. */
record AcceptedFlags(List<Entry> entries) {

    /** Accepts the flags of one kind that lie between two values of a curve's parameter. */
    record Entry(String curve, String metric, Flag.Kind kind, double from, double to, Cause cause) {
        boolean accepts(Flag flag) {
            return curve.equals(flag.curve().name())
                    && metric.equals(flag.gauge().metric)
                    && kind == flag.kind()
                    && from <= flag.x1()
                    && flag.x2() <= to;
        }
    }

    static AcceptedFlags load() {
        try {
            return parse(Resources.toString(
                    Resources.getResource(AcceptedFlags.class, "accepted-flags.txt"), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static AcceptedFlags parse(String text) {
        return new AcceptedFlags(text.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(AcceptedFlags::entry)
                .toList());
    }

    private static Entry entry(String line) {
        String[] columns = line.strip().split(" +", -1);
        if (columns.length != 6) {
            throw new IllegalArgumentException("expected a curve, metric, kind, from, to and cause: " + line);
        }
        return new Entry(
                columns[0],
                columns[1],
                Flag.Kind.valueOf(columns[2]),
                Double.parseDouble(columns[3]),
                Double.parseDouble(columns[4]),
                Cause.valueOf(columns[5]));
    }

    Optional<Cause> causeOf(Flag flag) {
        return entries.stream().filter(entry -> entry.accepts(flag)).findFirst().map(Entry::cause);
    }

    /** Returns each flag of a scan that has no cause that applies, and each entry of its curve that has no flag. */
    List<String> problems(Scan scan) {
        List<String> problems = new ArrayList<>();
        for (Flag flag : scan.flags()) {
            Optional<Cause> cause = causeOf(flag);
            if (cause.isEmpty()) {
                problems.add("unexplained: " + flag);
            } else if (!cause.get().appliesTo(flag)) {
                problems.add(cause.get() + " does not apply: " + flag);
            }
        }
        entries.stream()
                .filter(entry -> entry.curve().equals(scan.curve().name()))
                .filter(entry -> scan.flags().stream().noneMatch(entry::accepts))
                .forEach(entry -> problems.add("no longer occurs: " + entry));
        return problems;
    }
}
