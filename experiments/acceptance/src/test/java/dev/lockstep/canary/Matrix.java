package dev.lockstep.canary;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import org.opentest4j.TestAbortedException;

/** Turns cells into tests. Cells on real threads mostly wait, so they run in parallel, after all others. */
final class Matrix {

    /** With {@code -Dcanary=all}, no cell is left out to save time. */
    static final boolean IS_COMPLETE = "all".equals(System.getProperty("canary"));

    /** With {@code -Dcanary=each}, even the costliest entry points get the three verdicts. */
    static final boolean HAS_EVERY_ENTRY_POINT = IS_COMPLETE || "each".equals(System.getProperty("canary"));

    /** More cells at once would starve each other of CPU time, which fails their checks. */
    private static final int REAL_TIME_CELLS = 12;

    private static final int ROWS_OF_SHARED_VERDICT = 3;

    /** A method that returns {@link #tests}. {@code .ci/run real-canary} selects these by their tag. */
    @Target(ElementType.METHOD)
    @Retention(RetentionPolicy.RUNTIME)
    @Tag("matrix")
    @TestFactory
    @interface Factory {}

    /** The values of {@code -Dcanary.cells}. Cells in real time need the machine to themselves, so CI runs them separately. */
    enum Selection {
        ALL,
        SIMULATED,
        REAL_TIME;

        boolean includes(boolean isRealTime) {
            return this == ALL || isRealTime == (this == REAL_TIME);
        }
    }

    private final Selection selection;
    private final Semaphore permits = new Semaphore(REAL_TIME_CELLS);
    private final Cells alone = new Cells("cells that run alone");
    private final Cells inRealTime = new Cells("cells in real time");
    private final List<Thread> unstarted = new ArrayList<>();

    Matrix() {
        this(Selection.valueOf(System.getProperty("canary.cells", "ALL")));
    }

    Matrix(Selection selection) {
        this.selection = selection;
    }

    /**
     * Whether a cell runs. The shared verdict gets all rows once, and three at each of its other entry points. Unless the matrix is
     * complete, a column has at most one row in {@code stride}. Neighbouring columns get different rows.
     */
    static boolean isSampled(EntryPoint entry, Enum<?> row, Collection<? extends Enum<?>> rows, int stride) {
        int turn = (entry.ordinal() + List.copyOf(rows).indexOf(row)) % rows.size();
        if (entry.sharesVerdict() && entry != EntryPoint.SWEEP) {
            int count = IS_COMPLETE
                    ? ROWS_OF_SHARED_VERDICT
                    : Math.min(ROWS_OF_SHARED_VERDICT, Math.max(1, rows.size() / stride));
            return turn * count % rows.size() < count;
        }
        return IS_COMPLETE || (entry.ordinal() + row.ordinal()) % stride == 0;
    }

    void add(EntryPoint entry, String row, Callable<Report> cell, Consumer<Report> assertion) {
        if (selection.includes(entry.usesRealThreads())) {
            schedule(entry + ", " + row, entry.isRealTime() && !entry.runsAlone() ? 1 : 0, cell, assertion);
        }
    }

    /** Adds a cell that counts as {@code weight} cells in real time; 0 if it is simulated. */
    void add(String name, int weight, Callable<Report> cell, Consumer<Report> assertion) {
        if (selection.includes(weight > 0)) {
            schedule(name, weight, cell, assertion);
        }
    }

    private void schedule(String name, int weight, Callable<Report> cell, Consumer<Report> assertion) {
        if (weight == 0) {
            alone.add(name, () -> assertion.accept(cell.call()));
            return;
        }
        FutureTask<Report> report = new FutureTask<>(() -> {
            permits.acquire(weight);
            try {
                return cell.call();
            } finally {
                permits.release(weight);
            }
        });
        unstarted.add(new Thread(report, name));
        inRealTime.add(name, () -> {
            unstarted.forEach(Thread::start);
            unstarted.clear();
            assertion.accept(report.get());
        });
    }

    /** Adds a simulated cell that cannot be judged. */
    void skip(String name, String reason) {
        add(name, 0, () -> abort(reason), report -> {});
    }

    List<DynamicTest> tests() {
        List<DynamicTest> all = new ArrayList<>(alone.tests);
        all.addAll(inRealTime.tests);
        return all;
    }

    /** Cells of which some may be skipped. If all are, the last one fails. */
    private static final class Cells {
        private final String kind;
        private final List<DynamicTest> tests = new ArrayList<>();
        private int skipped;

        Cells(String kind) {
            this.kind = kind;
        }

        void add(String name, Executable cell) {
            tests.add(dynamicTest(name, () -> {
                try {
                    cell.execute();
                } catch (TestAbortedException unjudged) {
                    if (++skipped == tests.size()) {
                        throw new AssertionError("all " + kind + " were skipped", unjudged);
                    }
                    throw unjudged;
                }
            }));
        }
    }

    /** Entry points without an output directory write capsules to the working directory, which all test JVMs share. */
    static void deleteCapsules(String scenario) throws IOException {
        try (DirectoryStream<Path> capsules = Files.newDirectoryStream(Path.of(""), "capsule-" + scenario + "*")) {
            for (Path capsule : capsules) {
                Files.delete(capsule);
            }
        }
    }
}
