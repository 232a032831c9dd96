package dev.lockstep.threads.loader;

import com.google.common.io.Resources;
import dev.lockstep.threads.files.NodeFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The JDK calls through which a guest would escape the simulation, as listed in {@code rejected-calls.txt}. This guards
 * against accidents; it is not a sandbox.
 */
public final class RejectedCalls {
    private static final List<Rule> RULES = read();

    private static final String FILE_REMEDY =
            "open the file with java.nio.file.Files or a file stream, and pass the stream instead";

    /** The verdict on each JDK member so far. Reflective calls ask again every time. */
    private static final Map<Call, Optional<String>> VERDICTS = new ConcurrentHashMap<>();

    private RejectedCalls() {}

    /**
     * Returns why a JDK call cannot be simulated and what the user can do, or null if it is allowed. Not invoked for
     * calls that have a substitute.
     */
    public static @Nullable String describe(String owner, String name, String descriptor) {
        return VERDICTS.computeIfAbsent(new Call(owner, name, descriptor), call -> Optional.ofNullable(match(call)))
                .orElse(null);
    }

    /** Returns what a rejected call throws, or null if it ends the run. */
    public static @Nullable Refusal refusalOf(String owner, String name, String descriptor) {
        String signature = MemberPattern.signature(owner, name, descriptor);
        return RULES.stream()
                .flatMap(rule -> rule.refusals.entrySet().stream())
                .filter(entry -> entry.getKey().matches(signature))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(null);
    }

    private static @Nullable String match(Call call) {
        String signature = MemberPattern.signature(call.owner, call.name, call.descriptor);
        for (Rule rule : RULES) {
            if (rule.rejects(signature)) {
                return phrase(rule.activity, call.owner, call.name, rule.remedy);
            }
        }
        return NodeFiles.reachesRealFiles(call.owner, call.name, call.descriptor)
                ? phrase("uses the machine's files", call.owner, call.name, FILE_REMEDY)
                : null;
    }

    static String phrase(String activity, String owner, String name) {
        String type = owner.replace('/', '.');
        return "it " + activity + " (" + (name.equals("<init>") ? "new " + type : type + "." + name) + ")";
    }

    static String phrase(String activity, String owner, String name, String remedy) {
        return phrase(activity, owner, name) + " [remedy: " + remedy + "]";
    }

    private static List<Rule> read() {
        List<Rule> rules = new ArrayList<>();
        for (String line : lines()) {
            if (line.startsWith(" ")) {
                rules.getLast().add(line.strip());
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                int colon = line.indexOf(": ");
                rules.add(new Rule(line.substring(0, colon), line.substring(colon + 2)));
            }
        }
        return List.copyOf(rules);
    }

    static List<String> lines() {
        try {
            return Resources.readLines(
                    Resources.getResource(RejectedCalls.class, "rejected-calls.txt"), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private record Call(String owner, String name, String descriptor) {}

    private static final class Rule {
        private final String activity;
        private final String remedy;
        private final List<MemberPattern> rejected = new ArrayList<>();
        private final List<MemberPattern> exempt = new ArrayList<>();
        private final Map<MemberPattern, Refusal> refusals = new LinkedHashMap<>();

        Rule(String activity, String remedy) {
            this.activity = activity;
            this.remedy = remedy;
        }

        void add(String line) {
            switch (line.charAt(0)) {
                case '+' -> {
                    String[] columns = line.substring(2).split(" -> ", 2);
                    MemberPattern pattern = new MemberPattern(columns[0]);
                    rejected.add(pattern);
                    if (columns.length > 1) {
                        refusals.put(pattern, Refusal.valueOf(columns[1]));
                    }
                }
                case '-' -> exempt.add(new MemberPattern(line.substring(2)));
                default -> rejected.add(new MemberPattern(line));
            }
        }

        boolean rejects(String signature) {
            return matches(rejected, signature) && !matches(exempt, signature);
        }

        private static boolean matches(List<MemberPattern> patterns, String signature) {
            for (MemberPattern pattern : patterns) {
                if (pattern.matches(signature)) {
                    return true;
                }
            }
            return false;
        }
    }
}
