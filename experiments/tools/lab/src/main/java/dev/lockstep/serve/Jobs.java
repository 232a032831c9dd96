package dev.lockstep.serve;

import dev.lockstep.data.FileConfinement;
import dev.lockstep.recording.HistoryFiles;
import dev.lockstep.recording.Recorder;
import dev.lockstep.recording.SessionPlan;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.ShellWords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the jobs started from the web UI on a fixed pool of workers, and queues the rest. */
final class Jobs implements AutoCloseable {

    /** A posted scenario is confined to the working directory, both when it is validated and when it runs. */
    static final Path DIRECTORY = Path.of("");

    private static final int MAX_UNFINISHED = 20;
    /** Older finished jobs are evicted; they remain in the run database. */
    private static final int MAX_RETAINED = 100;

    private static final int STOP_TIMEOUT_SECONDS = 10;

    private final @Nullable HistoryFiles history;
    private final List<String> plugInArguments;
    private final Alerts alerts;
    private final Consumer<String> warnings;
    private final ExecutorService workers;
    private final Map<String, Job> jobs = new LinkedHashMap<>();
    private long started;

    Jobs(
            @Nullable HistoryFiles history,
            int workers,
            List<String> plugInArguments,
            Alerts alerts,
            Consumer<String> warnings) {
        this.history = history;
        this.plugInArguments = List.copyOf(plugInArguments);
        this.alerts = alerts;
        this.warnings = warnings;
        this.workers = Executors.newFixedThreadPool(workers, task -> {
            Thread thread = new Thread(task, "run");
            thread.setDaemon(true);
            return thread;
        });
    }

    /** Queues a job, which starts as soon as a worker is free. */
    synchronized Job start(Scenario scenario, ScenarioForm.Checked checked) {
        ScenarioForm.RunRequest request = checked.request();
        long unfinished = jobs.values().stream().filter(job -> !job.isOver()).count();
        if (unfinished >= MAX_UNFINISHED) {
            throw new HttpStatusException(429, unfinished + " runs are already queued; stop some or retry later");
        }
        Job job = new Job(
                String.valueOf(++started), scenario, checked.seed(), request.parameters(), checked.thresholds());
        jobs.put(job.id(), job);
        jobs.values().stream()
                .filter(Job::isOver)
                .limit(Math.max(0, jobs.size() - MAX_RETAINED))
                .toList()
                .forEach(old -> jobs.remove(old.id()));
        workers.execute(() -> FileConfinement.run(DIRECTORY, () -> execute(job, request, checked.seed())));
        return job;
    }

    private void execute(Job job, ScenarioForm.RunRequest request, long seed) {
        if (job.isOver()) {
            return;
        }
        List<String> words = new ArrayList<>(List.of("run", request.scenario()));
        request.assignments().forEach(assignment -> words.addAll(List.of("--set", assignment)));
        request.bounds().forEach(threshold -> words.addAll(List.of("--threshold", threshold)));
        words.addAll(List.of("--seed", String.valueOf(seed)));
        words.addAll(plugInArguments);
        SessionPlan plan = new SessionPlan("run", words, job.scenario().name(), 1);
        job.run(
                history == null
                        ? Recorder.none()
                        : Recorder.begin(history, plan, warnings).loading(plugIns()),
                "lockstep " + ShellWords.join(plan.command()),
                alert -> alerts.raise(job.view(Integer.MAX_VALUE), alert));
        Job.View view = job.view(Integer.MAX_VALUE);
        if (view.state() == Job.State.FAILED) {
            alerts.raise(view);
        }
    }

    /** Returns the values of the options in {@link #plugInArguments}. */
    private List<String> plugIns() {
        return plugInArguments.stream().filter(word -> !word.equals("--with")).toList();
    }

    /** Returns the job with the given id, if it is still retained. */
    synchronized Optional<Job> find(String id) {
        return Optional.ofNullable(jobs.get(id));
    }

    /** Returns all retained jobs, newest first. */
    synchronized List<Job> all() {
        List<Job> all = new ArrayList<>(jobs.values());
        Collections.reverse(all);
        return all;
    }

    synchronized long started() {
        return started;
    }

    /** Stops all jobs and waits for them to record their results. */
    @Override
    public void close() {
        all().forEach(Job::stop);
        workers.shutdown();
        try {
            if (!workers.awaitTermination(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                warnings.accept("a run did not stop within " + STOP_TIMEOUT_SECONDS + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
