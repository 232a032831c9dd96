package dev.lockstep.report;

import dev.lockstep.bench.Recommendation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What may help the cases of a suite, in words. */
final class RecommendationLines {

    private RecommendationLines() {}

    /** Three lines for each: what, why, and the command that tries it. */
    static List<String> of(List<Advice> advices) {
        List<String> lines = new ArrayList<>();
        int number = 1;
        for (Advice advice : advices) {
            Recommendation one = advice.recommendation();
            lines.add(number++ + ". " + one.name() + " (" + one.grade().text() + "), " + one.limit() + ": "
                    + (one.proposal().isWhatIf() ? "what if: " : "")
                    + one.proposal().text());
            lines.add("   " + one.evidence());
            lines.add("   " + advice.command());
        }
        return lines;
    }

    /** The same as values for JSON. */
    static List<Map<String, Object>> toJson(List<Advice> advices) {
        List<Map<String, Object>> items = new ArrayList<>();
        for (Advice advice : advices) {
            Recommendation one = advice.recommendation();
            Map<String, Object> item = new LinkedHashMap<>();
            item.put("priority", items.size() + 1);
            item.put("case", one.name());
            item.put("grade", one.grade());
            item.put("limit", one.limit());
            item.put("evidence", one.evidence());
            item.put("proposal", one.proposal());
            item.put("command", advice.command());
            items.add(item);
        }
        return items;
    }
}
