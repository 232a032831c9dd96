package dev.lockstep.workload;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NamedText;
import dev.lockstep.node.Internal;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.stream.Collectors;

/** Restates the traces in stored files whose unknown columns or ambiguous integers are now rejected. */
@Internal
public final class FormerTraces {
    private FormerTraces() {}

    /** Returns a trace with the operations that earlier releases read. One that is valid, or never was, is unchanged. */
    public static String restated(String csv) {
        NamedText text = new NamedText("lines of the scenario", csv);
        if (!csv.contains("\n") || isValid(text, true) || !isValid(text, false)) {
            return csv;
        }
        return TraceFile.read(text, false).rows().stream()
                .map(FormerTraces::line)
                .collect(Collectors.joining("\n", "at_s,client,kind,key,bytes\n", "\n"));
    }

    private static boolean isValid(NamedText text, boolean isStrict) {
        try {
            var _ = TraceFile.read(text, isStrict);
            return true;
        } catch (InvalidInputException e) {
            return false;
        }
    }

    private static String line(TraceRow row) {
        return String.join(
                ",",
                BigDecimal.valueOf(row.atNanos(), 9).toPlainString(),
                row.client() == TraceRow.NEXT ? "" : String.valueOf(row.client()),
                row.kind() == null ? "" : row.kind().name().toLowerCase(Locale.ROOT),
                row.key() == null ? "" : '"' + row.key().replace("\"", "\"\"") + '"',
                row.valueBytes() == TraceRow.SAMPLED ? "" : String.valueOf(row.valueBytes()));
    }
}
