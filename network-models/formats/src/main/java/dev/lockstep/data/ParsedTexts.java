package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A cache of parsed inputs, so that a large input is parsed once rather than for every run, copy and validation of the
 * value that contains it. An entry is retained only while its string is reachable. Thread-safe; parsed values must be
 * immutable.
 */
@Internal
public final class ParsedTexts<T> {

    private static final int MAX_ENTRIES = 64;

    private final Function<NamedText, T> parser;
    private final List<Entry<T>> entries = new ArrayList<>();

    /** Creates a cache for {@code parser}, which must be a pure function of the text. */
    public ParsedTexts(Function<NamedText, T> parser) {
        this.parser = parser;
    }

    /**
     * Returns the parsed value, parsing the text on a cache miss.
     *
     * @param text the input, whose source is used only in error messages
     * @throws InvalidInputException if the parser rejects the input
     */
    public synchronized T get(NamedText text) {
        T known = find(text.text());
        if (known != null) {
            return known;
        }
        T parsed = parser.apply(text);
        if (entries.size() == MAX_ENTRIES) {
            entries.remove(0);
        }
        entries.add(new Entry<>(new WeakReference<>(text.text()), new SoftReference<>(parsed)));
        return parsed;
    }

    /** Parses the text and returns its interned string, so that equal inputs share memory. */
    public synchronized String intern(NamedText text) {
        get(text);
        for (Entry<T> entry : entries) {
            String known = entry.text.get();
            if (known != null && known.equals(text.text())) {
                return known;
            }
        }
        return text.text();
    }

    private @Nullable T find(String text) {
        for (Iterator<Entry<T>> all = entries.iterator(); all.hasNext(); ) {
            Entry<T> entry = all.next();
            String known = entry.text.get();
            T parsed = entry.parsed.get();
            if (known == null || parsed == null) {
                all.remove();
            } else if (known.equals(text)) {
                return parsed;
            }
        }
        return null;
    }

    private record Entry<T>(WeakReference<String> text, SoftReference<T> parsed) {}
}
