package dev.lockstep.property;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.Store;
import org.jspecify.annotations.Nullable;

/**
 * Drops jqwik's report of the current property from standard output, and forwards everything else. jqwik has no setting
 * for that. It would also omit the report for a result of another class, but would then not store the failed sample.
 */
final class JqwikReportFilter extends PrintStream {

    private final PrintStream original;

    private JqwikReportFilter(PrintStream original) {
        super(original, true, StandardCharsets.UTF_8);
        this.original = original;
    }

    /** Replaces standard output until the report has been dropped, or the property has ended without one. */
    static void install() {
        JqwikReportFilter filter = new JqwikReportFilter(System.out);
        Store.CloseOnReset removal = filter::remove;
        // a store with this lifespan is closed when the property ends, after jqwik's report
        Store.create(JqwikReportFilter.class, Lifespan.RUN, () -> removal).get();
        System.setOut(filter);
    }

    @Override
    public void println(@Nullable String text) {
        if (text != null && text.contains("--jqwik--")) {
            remove();
        } else {
            original.println(text);
        }
    }

    private void remove() {
        if (equals(System.out)) {
            System.setOut(original);
        }
    }
}
