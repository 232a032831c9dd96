package dev.lockstep.canary;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;
import org.opentest4j.TestAbortedException;

/** Turns cells into tests. Cells on real threads mostly wait, so they run in parallel, after all others. */
final class Matrix {

    /** With {@code -Dcanary=all}, no cell is left out to save time. */
    static final boolean IS_COMPLETE = "all".equals(System.getProperty("canary"));

    /** More cells at once would starve each other of CPU time, which fails their checks. */
    private static final int REAL_TIME_CELLS = 12;

    private final Semaphore permits = new Semaphore(REAL_TIME_CELLS);
    private final Cells simulated = new Cells("cells that run alone");
    private final Cells inRealTime = new Cells("cells in real time");
    private final List<Thread> unstarted = new ArrayList<>();

    /** Whether a cell is among one in {@code stride} of its column. Neighbouring columns get different rows. */
    static boolean isSampled(EntryPoint entry, Enum<?> row, int stride) {
        return IS_COMPLETE || (entry.ordinal() + row.ordinal()) % stride == 0;
    }

    void add(EntryPoint entry, String row, Callable<Report> cell, Consumer<Report> assertion) {
        add(entry + ", " + row, entry.isRealTime() && !entry.runsAlone() ? 1 : 0, cell, assertion);
    }

    /** Adds a cell that counts as {@code weight} cells in real time; 0 if it runs alone, as simulated cells do. */
    void add(String name, int weight, Callable<Report> cell, Consumer<Report> assertion) {
        if (weight == 0) {
            simulated.add(name, () -> assertion.accept(cell.call()));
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

    /** Adds a cell that cannot be judged. */
    void skip(String name, String reason) {
        simulated.add(name, () -> abort(reason));
    }

    List<DynamicTest> tests() {
        List<DynamicTest> all = new ArrayList<>(simulated.tests);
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

    /** Entry points without an output directory write capsules to the working directory. */
    static void deleteCapsules() throws IOException {
        try (DirectoryStream<Path> capsules = Files.newDirectoryStream(Path.of(""), "capsule-canary*")) {
            for (Path capsule : capsules) {
                Files.delete(capsule);
            }
        }
    }
}
