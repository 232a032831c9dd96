package dev.lockstep.validation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command that measures incidents; see docs/evidence/validation-etcd-incidents.md. */
@Command(
        name = "incident",
        description = "Puts real etcd clusters through an incident, and prints the result beside the prediction.",
        sortOptions = false)
final class IncidentCommand implements Callable<Integer> {

    private static final String VERSION_PREFIX = "etcd Version: ";

    @Parameters(paramLabel = "INCIDENT", description = "One of ${COMPLETION-CANDIDATES}.")
    private Incident incident = Incident.DISK_STALL;

    @Option(names = "--etcd", paramLabel = "FILE", description = "The etcd program. Default: the one on the PATH.")
    private @Nullable Path etcd;

    @Option(names = "--samples", description = "Trials, each on a new cluster. Default: ${DEFAULT-VALUE}.")
    private int samples = 8;

    @Option(names = "--save", paramLabel = "FILE", description = "Add each trial to the samples in this file.")
    private @Nullable Path save;

    @Option(names = "--timeline", paramLabel = "FILE", description = "Write the logs and writes of the last trial.")
    private @Nullable Path timeline;

    @Option(names = "--runs", description = "Simulations; 0 only measures. Default: ${DEFAULT-VALUE}.")
    private int runs = IncidentPrediction.RUNS;

    @Option(names = "--help", usageHelp = true, description = "Show this help.")
    boolean help;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Setup.require(samples >= 1, "samples=" + samples + " must be at least 1");
        Setup.require(runs >= 0, "runs=" + runs + " must be at least 0");
        Setup.require(
                etcd == null || (Files.isRegularFile(etcd) && Files.isExecutable(etcd)),
                "etcd=" + etcd + " must be a program");
        Validate.requireWritable("save", save);
        Validate.requireWritable("timeline", timeline);
        String program = etcd == null
                ? Sandbox.program("etcd", "etcd-server")
                : etcd.toAbsolutePath().toString();
        IncidentRecording recording = earlierTrials(version(program));
        for (int i = 1; i <= samples; i++) {
            Samples trial = measure(program);
            recording.samples().addAll(trial);
            if (save != null) {
                // Moved into place, so that Ctrl-C cannot truncate the earlier trials.
                Path partial = Path.of(save + ".partial");
                Validate.JSON.writeValue(partial.toFile(), recording);
                Files.move(partial, save, StandardCopyOption.ATOMIC_MOVE);
            }
            System.err.println(incident + " on " + recording.version() + ", trial " + i + " of " + samples + ": "
                    + trial.values());
        }
        if (runs > 0) {
            System.out.println(Comparison.INCIDENT_HEADER);
            System.out.println(recording.compare(runs));
        }
        return 0;
    }

    private Samples measure(String program) throws IOException, InterruptedException {
        try (Sandbox sandbox = new Sandbox()) {
            RealIncident trial = new RealIncident(sandbox, program, incident);
            try {
                return trial.measure();
            } finally {
                if (timeline != null) {
                    Files.write(timeline, trial.timeline());
                }
            }
        }
    }

    private IncidentRecording earlierTrials(String version) {
        if (save == null || !Files.exists(save)) {
            return new IncidentRecording(incident, version, new Samples());
        }
        IncidentRecording saved = Validate.read(save, IncidentRecording.class);
        Setup.require(
                saved.incident() == incident && saved.version().equals(version),
                "save=" + save + " must hold " + incident + " on " + version + ", not " + saved.incident() + " on "
                        + saved.version());
        return saved;
    }

    private static String version(String program) throws IOException, InterruptedException {
        try (Sandbox sandbox = new Sandbox()) {
            sandbox.start(List.of(program, "--version"));
            String first =
                    sandbox.await("the version of " + program, line -> true).text();
            Setup.require(first.startsWith(VERSION_PREFIX), "etcd=" + program + " must be etcd, but printed: " + first);
            return first.substring(VERSION_PREFIX.length()).strip();
        }
    }
}
