package dev.lockstep.calibration.input;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A command in a transcript.
 *
 * @param words the arguments, without quotes, and with the values of known variables
 * @param annotations the settings in comments such as {@code # members=3}
 * @param output the lines up to the next command
 */
record Command(Line line, Tool tool, List<String> words, Map<String, String> annotations, List<Line> output) {

    /** The programs, each with a pattern for its name and one for what must follow the name. */
    enum Tool {
        BENCHMARK("(etcd[-_])?benchmark", "--\\w|\"?\\$[\\w{]|(put|range|txn|stm|watch|lease|mvcc)\\b"),
        ETCDCTL("etcdctl", "\\S"),
        YCSB("(go-)?ycsb", "(run|load) "),
        FIO("fio", "-|\\S+\\.(fio|ini|job)"),
        PING("ping6?", "-|\\S+( -\\w|$)"),
        OTHER("(?!)", "");

        final Pattern program;

        Tool(String name, String next) {
            program = Pattern.compile("(?<![\\w.=-])" + name + "(\\.exe|\\.sh|\\.bat)? (?=" + next + ")");
        }
    }

    /** The flags of etcd's tools that have no separate value. */
    private static final Pattern SWITCH = Pattern.compile(
            "--(target-leader|precise|sample|sequential-keys|check-hashkv|count-only|keys-only|paginate|stream"
                    + "|report-perfdash|insecure-[a-z-]+|cluster|debug|auto-compact|auto-defrag)");

    /** Returns the last value of a flag that is written as {@code name=value} or {@code name value}. */
    String value(String name, String fallback) {
        List<String> values = values(name);
        return values.isEmpty() ? fallback : values.getLast();
    }

    List<String> values(String name) {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            if (words.get(i).startsWith(name + "=")) {
                values.add(words.get(i).substring(name.length() + 1));
            } else if (words.get(i).equals(name)) {
                values.add(takesValue(i) ? words.get(i + 1) : "true");
            }
        }
        return values;
    }

    int integer(String name, int fallback) {
        return line.integer(name, value(name, Integer.toString(fallback)));
    }

    boolean isSet(String name) {
        return !value(name, "false").matches("(?i)false|f|0");
    }

    boolean isHeldOut() {
        String use = annotations.getOrDefault("use", "fit");
        if (!use.matches("(?i)fit|held-out")) {
            throw line.invalid("use=" + use + " must be fit or held-out");
        }
        return !use.equalsIgnoreCase("fit");
    }

    /** Returns whether anything but comments and assignments follows. */
    boolean hasOutput() {
        return output.stream().anyMatch(one -> !one.text().matches("|#.*|(export )?\\w+=.*"));
    }

    /** Returns the words that are neither flags nor their values. */
    List<String> operands() {
        List<String> operands = new ArrayList<>();
        for (int i = 0; i < words.size(); i++) {
            if (!words.get(i).startsWith("-") && (i == 0 || !takesValue(i - 1))) {
                operands.add(words.get(i));
            }
        }
        return operands;
    }

    private boolean takesValue(int index) {
        String word = words.get(index);
        return word.startsWith("-")
                && !word.contains("=")
                && !SWITCH.matcher(word).matches()
                && index + 1 < words.size()
                && !words.get(index + 1).startsWith("--");
    }
}
