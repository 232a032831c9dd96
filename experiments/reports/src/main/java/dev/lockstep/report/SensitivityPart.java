package dev.lockstep.report;

import dev.lockstep.analysis.Sensitivity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Which parameter explains how much of a measure, in words and as a table. */
final class SensitivityPart {

    private static final double PERCENT = 100;
    private static final double LEAST_TOLD = 0.005;

    private SensitivityPart() {}

    static SweepPart of(List<Sensitivity> all) {
        TextTable table = new TextTable()
                .text("measure")
                .text("parameter")
                .figures("alone, %")
                .figures("with others, %");
        List<String> lines = new ArrayList<>();
        lines.add(
                "part of the variance over all cells and seeds: of a parameter alone, whatever the others are, and with its"
                        + " interplay\nwith them (first-order and total Sobol indices); the seeds are chance");
        lines.add("");
        for (Sensitivity one : all) {
            for (Sensitivity.Effect effect : one.parameters()) {
                table.row(one.measure(), effect.path(), percent(effect.alone()), percent(effect.withOthers()));
            }
            table.row(one.measure(), "seeds", percent(one.chance()), "");
            lines.add(sentence(one));
        }
        return new SweepPart("sensitivity", "What explains the measures", table, lines, List.of(), all);
    }

    /** What comes from what, from the largest part on; what is less than a half percent is left out. */
    private static String sentence(Sensitivity one) {
        Map<String, Double> parts = new LinkedHashMap<>();
        one.parameters().forEach(effect -> parts.put(effect.path(), effect.alone()));
        if (one.interplay() != null) {
            parts.put("the interplay of parameters", one.interplay());
        }
        parts.put("chance", one.chance());
        return "variance of " + one.measure() + ": "
                + parts.entrySet().stream()
                        .filter(part -> part.getValue() >= LEAST_TOLD)
                        .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                        .map(part ->
                                String.format(Locale.ROOT, "%.0f %% from %s", PERCENT * part.getValue(), part.getKey()))
                        .collect(Collectors.joining(", "));
    }

    private static String percent(@Nullable Double share) {
        return share == null ? Figures.NONE : String.format(Locale.ROOT, "%.1f", PERCENT * share);
    }
}
