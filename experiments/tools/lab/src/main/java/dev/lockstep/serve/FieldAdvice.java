package dev.lockstep.serve;

import com.google.common.base.Splitter;
import com.google.common.primitives.Doubles;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.scenario.syntax.ShortFields;
import dev.lockstep.store.ShellWords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Advice on values that a form invites, and that mean something else in a scenario. */
final class FieldAdvice {

    private static final Pattern THOUSANDS = Pattern.compile("[1-9]\\d{0,2}(,\\d{3})+(\\.\\d+)?\\D*");
    private static final Pattern NUMBERS = Pattern.compile("\\d[^\\s,]*(, ?\\d[^\\s,]*)+");

    private FieldAdvice() {}

    /**
     * Returns the message for a rejected value with commas, which may group digits, be a decimal point, or separate values.
     *
     * @param isValid whether the field accepts a value
     * @return empty if none of these readings is valid
     */
    static Optional<String> onCommas(String scenario, String path, String value, Predicate<String> isValid) {
        if (!NUMBERS.matcher(value).matches()) {
            return Optional.empty();
        }
        List<String> advice = new ArrayList<>();
        boolean isGrouped = THOUSANDS.matcher(value).matches();
        String number = value.replace(",", isGrouped ? "" : ".");
        if (isValid.test(number)) {
            advice.add("write " + number);
        }
        List<String> values = Splitter.on(',').trimResults().splitToList(value);
        if (!isGrouped && values.stream().allMatch(isValid)) {
            List<String> sweep = List.of("sweep", scenario, "--set", path + "=" + String.join(",", values));
            advice.add("to try each value, run in a shell: lockstep " + ShellWords.join(sweep));
        }
        return advice.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        path + "=" + value + " must be one value without commas; " + String.join(", or ", advice));
    }

    /** Returns a remark, by path, on each valid value that probably is not what was meant. */
    static Map<String, String> remarks(Map<String, String> fields) {
        Map<String, String> remarks = new LinkedHashMap<>();
        fields.forEach((path, value) -> {
            Double share = Doubles.tryParse(value.strip());
            if (ShortFields.shortened(path).equals("network.loss") && share != null && share > 0) {
                remarks.put(
                        path,
                        "Without a percent sign, this is a loss of " + NumberFormats.significant(100 * share, 3)
                                + " %. For " + value.strip() + " %, write " + value.strip() + "%.");
            }
        });
        return remarks;
    }
}
