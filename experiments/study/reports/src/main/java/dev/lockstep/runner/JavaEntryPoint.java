package dev.lockstep.runner;

import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.node.ContentHash;
import dev.lockstep.page.Tone;
import dev.lockstep.recording.Recorder;
import dev.lockstep.results.Outcome;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.store.Arguments;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.CommandForm;
import dev.lockstep.store.DirectoryLock;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Supplier;

/** A Java program that runs a study. The caller prints the outcome, so only progress and bad verdicts go to standard error. */
public final class JavaEntryPoint implements EntryPoint {

    private final String kind;
    private ConsoleProgress progress;

    /** Creates the entry point for a kind of study, such as {@code capacity}. */
    public JavaEntryPoint(String kind) {
        this.kind = kind;
        this.progress = new ConsoleProgress(kind);
    }

    @Override
    public ConsoleProgress begin(StudyTask.Plan plan) {
        progress = new ConsoleProgress(kind + " " + plan.name());
        return progress;
    }

    /** The work has its own thread, because an interrupt would close the files that it is writing. */
    @Override
    public Outcome execute(Supplier<Outcome> work, Runnable stop) {
        OrderedExecutor<Outcome> thread = new OrderedExecutor<>(kind, 1);
        try {
            thread.submit(work::get);
            return progress.during(thread::take);
        } finally {
            stop.run();
            thread.closeAndWait();
        }
    }

    /** Prints a line for each verdict that is not good, for a caller that neither prints nor asserts. */
    @Override
    public void end(StudyTask.Plan plan, Outcome outcome) {
        String capsule = outcome.log().saved().stream()
                .findFirst()
                .map(first -> ", see " + first.capsule())
                .orElse("");
        outcome.summary().verdicts().stream()
                .filter(verdict -> verdict.tone() == Tone.BAD || verdict.tone() == Tone.WARNING)
                .forEach(verdict -> status("lockstep: " + kind + " " + plan.name() + ": " + verdict.text()
                        + (verdict.tone() == Tone.BAD ? capsule : "")));
    }

    @Override
    public Recorder recorder() {
        return Recorder.none();
    }

    /** Named after the study, so that studies of scenarios with the same name do not overwrite each other's capsules. */
    @Override
    public Path capsules(StudyTask.Plan plan) {
        ContentHash hash = ContentHash.of(plan.setUp());
        plan.rows().forEach(cell -> hash.add(cell.scenarioHash()).add(cell.text()));
        return Capsule.defaultDirectory().resolve(String.format(Locale.ROOT, "%s-%08x", kind, (int) hash.value()));
    }

    @Override
    public String command(Scenario scenario, Arguments arguments) {
        return CommandForm.forProtocol(Protocols.named(scenario.protocol()).getClass(), arguments);
    }

    @Override
    public String hint(String option, String method) {
        return method;
    }

    @Override
    public void status(String line) {
        System.err.println(line);
    }

    @Override
    public <T> T locking(Path directory, Function<DirectoryLock, T> work) {
        try (DirectoryLock lock = DirectoryLock.acquire(directory)) {
            return work.apply(lock);
        }
    }
}
