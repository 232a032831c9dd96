package dev.lockstep.threads.loader;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * One pattern of the audit's resources. A heading {@code ROLE SINK...: reason} precedes its indented {@linkplain
 * MemberPattern patterns}.
 */
record AuditRule(Role role, int sinks, String reason, MemberPattern pattern) {
    enum Role {
        /** The member is a sink, and its code is not followed. */
        SINK,
        /** The same, for native methods only. Any other native method is the sink {@code native}. */
        NATIVE,
        /** The sinks do not count for the JDK code that uses the member. They still count if a guest uses it. */
        CUT,
        /** The sinks do not count if a guest uses the member. They still count for JDK code that uses it. */
        HARMLESS,
        /** A known difference from a real JVM, for the member and for the JDK code that uses it. */
        DIFFERENCE,
        /** A method of Lockstep that the rewriter calls before or after a member, and that keeps these of its sinks from the guest. */
        ADAPTER
    }

    static List<AuditRule> read(String resource) {
        List<AuditRule> rules = new ArrayList<>();
        String heading = "";
        for (String line : linesOf(resource)) {
            if (line.startsWith(" ")) {
                rules.add(parse(heading, line.strip()));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                heading = line;
            }
        }
        return rules;
    }

    private static AuditRule parse(String heading, String line) {
        String[] titleAndReason = heading.split(": ", 2);
        if (titleAndReason.length < 2) {
            throw new IllegalArgumentException("no reason: " + heading);
        }
        String[] words = titleAndReason[0].split(" ", -1);
        return new AuditRule(
                Role.valueOf(words[0].toUpperCase(Locale.ROOT)),
                Arrays.stream(words).skip(1).mapToInt(Sink::parse).reduce(0, (a, b) -> a | b),
                titleAndReason[1],
                new MemberPattern(line));
    }

    private static List<String> linesOf(String resource) {
        try {
            return Resources.readLines(Resources.getResource(AuditRule.class, resource), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
