package dev.lockstep.released;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The top-level types that users may rely on: those that {@code docs/reference/api.md} names, and those in their signatures. */
public final class SupportedApi {

    private static final Pattern ROW = Pattern.compile("\\| `([a-z.]+)` \\| (`[A-Z].*) \\|");
    private static final Pattern SIMPLE_NAME = Pattern.compile("\\w+");
    private static final Pattern TYPE = Pattern.compile("\\bdev\\.lockstep(?:\\.[a-z]+)+\\.[A-Z]\\w*");
    private static final Supplier<Set<String>> ALL = Suppliers.memoize(SupportedApi::reachable);

    private SupportedApi() {}

    /** The names of all supported types, sorted. */
    public static Set<String> types() {
        return ALL.get();
    }

    static boolean contains(String type) {
        return ALL.get().contains(type);
    }

    /** The types that the page names. */
    static List<String> named() {
        try {
            return ROW.matcher(Files.readString(Path.of("../..", "docs", "reference", "api.md")))
                    .results()
                    .flatMap(row -> SIMPLE_NAME
                            .matcher(row.group(2))
                            .results()
                            .map(name -> "dev.lockstep." + row.group(1) + "." + name.group()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The top-level types of Lockstep that source code or a signature mentions. */
    static List<String> mentionedIn(String text) {
        return TYPE.matcher(text).results().map(MatchResult::group).toList();
    }

    private static Set<String> reachable() {
        Set<String> reached = new TreeSet<>();
        Deque<String> queue = new ArrayDeque<>(named());
        while (!queue.isEmpty()) {
            Class<?> type = Signatures.load(queue.remove());
            if (!Signatures.isInternal(type) && reached.add(type.getName())) {
                Signatures.of(type).forEach(line -> queue.addAll(mentionedIn(line)));
            }
        }
        return reached;
    }
}
