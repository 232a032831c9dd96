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
 * What long texts mean, so that each is parsed once and not again for each run, copy and check of the value that has it. A
 * text is known for as long as somebody holds it. Safe for use by several threads; what a text means must be immutable.
 */
@Internal
public final class ParsedTexts<T> {

    private static final int MOST = 64;

    private final Function<NamedText, T> parser;
    private final List<Entry<T>> entries = new ArrayList<>();

    /** Remembers what this parser gives, which must depend on nothing but the text. */
    public ParsedTexts(Function<NamedText, T> parser) {
        this.parser = parser;
    }

    /**
     * What a text means.
     *
     * @param text the text, whose source counts for messages only
     * @throws InvalidInputException as the parser does
     */
    public synchronized T get(NamedText text) {
        T known = find(text.text());
        if (known != null) {
            return known;
        }
        T parsed = parser.apply(text);
        if (entries.size() == MOST) {
            entries.remove(0);
        }
        entries.add(new Entry<>(new WeakReference<>(text.text()), new SoftReference<>(parsed)));
        return parsed;
    }

    /** The text itself, as the object that was parsed: equal texts need memory once. */
    public synchronized String share(NamedText text) {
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
