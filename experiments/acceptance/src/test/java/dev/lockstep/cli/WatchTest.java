package dev.lockstep.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.cli.shared.WatchedRun;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.store.Installation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.example.primarybackup.PrimaryBackupProtocol;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test scripts what happens between two polls, so no test depends on time. */
@Tag("ci")
class WatchTest {

    private static final String SERVICE = "META-INF/services/dev.lockstep.protocol.Protocol";
    private static final String SMALL = "duration: 2s\nclients: 2\nworkload: {openLoop: {rate: 10}}\n";
    private static final Duration FOREVER = Duration.ofMinutes(5);

    @TempDir
    private Path directory;

    private Path scenario;
    private final Deque<Step> script = new ArrayDeque<>();
    private final ByteArrayOutputStream out = new CapturedOutput();
    private final ByteArrayOutputStream err = new CapturedOutput();
    private final List<WeakReference<ClassLoader>> loaders = new ArrayList<>();

    private interface Step {
        void at(WatchedRun run) throws IOException, InterruptedException;
    }

    private interface Edit {
        void apply() throws IOException;
    }

    @BeforeEach
    void writeScenario() throws IOException {
        scenario = Files.writeString(directory.resolve("s.yaml"), raft(1));
    }

    @Test
    void everyWayToSaveCausesOneRunOfTheFinalContents() throws IOException {
        Path other = directory.resolve("other.yaml");
        save(() -> Files.writeString(scenario, raft(2)));
        edit(() -> Files.writeString(scenario, ""), Watch.QUIET_POLLS_IF_INCOMPLETE - 1);
        save(() -> Files.writeString(scenario, raft(3)));
        save(() -> Files.move(Files.writeString(other, raft(4)), scenario, REPLACE_EXISTING));
        edit(() -> Files.delete(scenario), Watch.QUIET_POLLS_IF_INCOMPLETE - 1);
        save(() -> link(scenario, Files.writeString(other, raft(5))));
        save(() -> {
            FileTime modified = Files.getLastModifiedTime(other);
            Files.setLastModifiedTime(Files.writeString(other, raft(6)), modified);
        });
        edit(() -> Files.writeString(other, raft(1)), Watch.QUIET_POLLS - 1);
        edit(() -> Files.writeString(other, raft(2)), Watch.QUIET_POLLS - 1);
        save(() -> Files.writeString(other, raft(7)));
        save(() -> Files.writeString(other, raft(7)));

        assertThat(watch(scenario.toString())).isEqualTo(ExitCode.INTERRUPTED);
        assertThat(field("seed")).containsExactly("1", "2", "3", "4", "5", "6", "7");
        assertThat(err.toString(UTF_8)).doesNotContain("ERROR");
        assertThat(field("fingerprint")).endsWith(freshFingerprint());
    }

    /** On Windows, a symbolic link needs a privilege. */
    private static Path link(Path link, Path target) throws IOException {
        return OS.WINDOWS.isCurrentOs() ? Files.createLink(link, target) : Files.createSymbolicLink(link, target);
    }

    @Test
    void aMissingOrInvalidFileIsReportedAndStillWatched() throws IOException {
        Files.delete(scenario);
        save(() -> Files.writeString(scenario, "protocol: raft\nworkload: {openLo"));
        save(() -> Files.writeString(scenario, raft(2)));
        save(() -> Files.delete(scenario));
        save(() -> Files.writeString(scenario, raft(2)));

        watch(scenario.toString());
        assertThat(field("seed")).containsExactly("2", "2");
        assertThat(err.toString(UTF_8))
                .containsSubsequence(
                        "file not found",
                        "run 1 ended with an ERROR",
                        "lockstep: " + scenario,
                        "run 2 ended with an ERROR",
                        "run 3 finished",
                        "file not found",
                        "run 5 finished");
    }

    @Test
    void aReferencedFileIsWatchedEvenBeforeItExistsAndOnlyWhileItIsReferenced() throws IOException {
        Path trace = directory.resolve("day.csv");
        Files.writeString(scenario, "{protocol: raft, duration: 2s, workload: {trace: {csv: day.csv}}}");
        save(() -> Files.writeString(trace, "at_us,kind,key\n0,put,a\n"));
        save(() -> Files.writeString(trace, "at_us,kind,key\n0,get,a\n"));
        save(() -> Files.writeString(scenario, raft(1)));
        save(() -> Files.delete(trace));

        watch(scenario.toString());
        assertThat(field("fingerprint")).hasSize(3).doesNotHaveDuplicates();
        assertThat(err.toString(UTF_8))
                .contains("watching " + scenario + ", " + trace + " (")
                .doesNotContain("run 5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2"})
    void anEditAddsNoCopyOfTheResults(String seeds) throws IOException {
        Path results = directory.resolve("results");
        save(() -> Files.writeString(scenario, "{protocol: raft, nodes: 5, duration: 3s, workload: {rate: 9}}"));

        watch(scenario.toString(), "--seeds", seeds, "--out", results.toString());
        assertThat(results()).hasSize(2);
        assertThat(results.resolve("earlier-1")).doesNotExist();
    }

    @Test
    void aChangeAbandonsALongRunWithoutAResult() throws IOException {
        Files.writeString(scenario, "{protocol: raft, duration: 1000d, workload: {openLoop: {rate: 1}}}");
        Path results = directory.resolve("results");
        script.add(new Step() {
            @Override
            public void at(WatchedRun run) throws IOException {
                if (Files.exists(results)) {
                    Files.writeString(scenario, raft(2));
                } else {
                    script.addFirst(this);
                }
            }
        });
        save(() -> {});

        watch(scenario.toString(), "--out", results.toString());
        assertThat(field("seed")).containsExactly("2");
        assertThat(err.toString(UTF_8))
                .containsSubsequence("run 1 was abandoned", "run 2 finished")
                .doesNotContain("interrupted", "lockstep:");
    }

    @Test
    void aFailureIsNamedAndItsOutputsInAClassDirectoryCauseNoRun() throws IOException {
        write(plugin("takeovers"), directory);
        Files.writeString(scenario, """
            protocol: primary-backap
            clients: 2
            duration: 3s
            workload: {openLoop: {rate: 50}}
            faults:
              - partition: {at: 1500ms, lasts: 1s, groups: [[0], [1, 2]]}
            """);
        save(() -> Files.writeString(directory.resolve(".s.yaml.swp"), "editor"));

        String place = directory.toString();
        watch(scenario.toString(), "--with", place, "--out", place, "--report", place + "/report.md");
        assertThat(err.toString(UTF_8)).contains("capsule", "run 1 FAILED").doesNotContain("run 2");
    }

    @Test
    void anEditedResourceOfAServerStartsARunButAnOutputAmongItsClassesDoesNot() throws IOException {
        Path classes = writeServerClasses();
        Path resource = Files.createDirectory(classes.resolve("META-INF")).resolve("server.properties");
        Files.writeString(resource, "sync=true");
        save(() -> Files.writeString(resource, "sync=false"));
        edit(() -> Files.writeString(classes.resolve("out/other.json"), "{}"), 2 * Watch.QUIET_POLLS_IF_INCOMPLETE);

        watch(scenario.toString(), "--out", classes.resolve("out").toString());

        assertThat(err.toString(UTF_8))
                .contains("server.properties changed; starting run 2")
                .doesNotContain("run 3");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aRecompiledInvariantWithTheSameTimeIsLoadedAgain() throws IOException {
        Path file = Files.createDirectories(writeServerClasses().resolve("org/example/canary"))
                .resolve("UsersInvariant$Reloaded.class");
        String violated = Resources.toString(
                        Resources.getResource("org/example/canary/UsersInvariant$Violated.class"), ISO_8859_1)
                .replace("Violated", "Reloaded");
        FileTime time = FileTime.fromMillis(0);
        Files.setLastModifiedTime(Files.writeString(file, violated.replace("observe", "ignored"), ISO_8859_1), time);
        Files.writeString(
                scenario,
                Files.readString(scenario) + "checks: {custom: [{type: org.example.canary.UsersInvariant$Reloaded}]}");
        save(() -> Files.setLastModifiedTime(Files.writeString(file, violated, ISO_8859_1), time));

        watch(scenario.toString(), "--out", directory.resolve("out").toString());

        assertThat(err.toString(UTF_8)).containsSubsequence("run 1 finished", "run 2 FAILED");
    }

    private Path writeServerClasses() throws IOException {
        Path classes = directory.resolve("classes");
        for (String type : List.of("ToyServer", "ToyClient")) {
            String name = "org/example/toyserver/" + type + ".class";
            write(Map.of(name, Resources.toByteArray(Resources.getResource(name))), classes);
        }
        writeServerScenario("classes");
        return classes;
    }

    @Test
    void aRecompiledServerStartsARunWithItsNewClasses() throws IOException {
        Path file = writeServerClasses().resolve("org/example/toyserver/ToyServer.class");
        save(() ->
                Files.writeString(file, Files.readString(file, ISO_8859_1).replace("leading", "failing"), ISO_8859_1));

        watch(scenario.toString(), "--out", directory.resolve("out").toString());

        assertThat(err.toString(UTF_8)).containsSubsequence("run 1 finished", "run 2 FAILED");
    }

    /** Reproducible builds give every jar the same time. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aRebuiltJarOfTheSameSizeAndTimeStartsARunWithItsNewClasses() throws IOException {
        Path jar = directory.resolve("server.jar");
        writeServerJar(jar, "leading");
        writeServerScenario("server.jar");
        save(() -> writeServerJar(jar, "failing"));

        watch(scenario.toString(), "--out", directory.resolve("out").toString());

        assertThat(err.toString(UTF_8)).containsSubsequence("run 1 finished", "run 2 FAILED");
    }

    private static void writeServerJar(Path jar, String logged) throws IOException {
        Files.deleteIfExists(jar);
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            for (String type : List.of("ToyServer", "ToyClient")) {
                String name = "org/example/toyserver/" + type + ".class";
                zip.putNextEntry(new ZipEntry(name));
                zip.write(Resources.toString(Resources.getResource(name), ISO_8859_1)
                        .replace("leading", logged)
                        .getBytes(ISO_8859_1));
            }
        }
        Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
    }

    private void writeServerScenario(String classPath) throws IOException {
        Files.writeString(scenario, """
            protocol: server
            nodes: 1
            options:
              jars: [%s]
              mainClass: org.example.toyserver.ToyServer
              arguments: [toy.cfg, "0"]
              files: {toy.cfg: server=node-0}
              client: {className: org.example.toyserver.ToyClient, settings: {port: "7000"}}
              log: {forbidden: [failing]}
            """.formatted(classPath) + SMALL);
    }

    @Test
    void classesWrittenOneByOneAreReloadedOnce() throws IOException {
        Path classes = directory.resolve("target/classes");
        Files.writeString(directory.resolve("pom.xml"), "<project/>");
        Files.writeString(scenario, "protocol: primary-backap\n" + SMALL);
        save(() -> write(plugin("takeovers"), classes));
        for (Map.Entry<String, byte[]> file : plugin("takeoverz").entrySet()) {
            if (new String(file.getValue(), ISO_8859_1).contains("takeoverz")) {
                edit(() -> write(Map.ofEntries(file), classes), Watch.QUIET_POLLS_OF_CLASSES - 1);
            }
        }
        save(() -> {});

        // as under Maven, the directory is on the class path too
        Files.createDirectories(classes);
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        try (URLClassLoader maven =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, previous)) {
            thread.setContextClassLoader(maven);
            watch(scenario.toString(), "--with", directory.toString());
        } finally {
            thread.setContextClassLoader(previous);
        }
        assertThat(err.toString(UTF_8)).contains("must contain a protocol").doesNotContain("not reloaded");
        assertThat(results()).hasSize(2).first().asString().contains("takeovers");
        assertThat(results()).last().asString().contains("takeoverz").doesNotContain("takeovers");
    }

    @Test
    void aHalfWrittenJarIsReportedAndTheWholeOneIsLoaded() throws IOException {
        Path jar = Files.write(directory.resolve("mine.jar"), jar("takeovers"));
        Files.writeString(scenario, "protocol: primary-backap\n" + SMALL);
        byte[] next = jar("takeoverz");
        save(() -> Files.write(jar, Arrays.copyOf(next, next.length / 2)));
        save(() -> Files.write(jar, next));

        watch(scenario.toString(), "--with", jar.toString());
        assertThat(err.toString(UTF_8)).containsSubsequence("must be a jar", "run 3 finished");
        assertThat(results()).hasSize(2).last().asString().contains("takeoverz");
        assertThat(field("fingerprint")).endsWith(freshFingerprint("--with", jar.toString()));
    }

    @Test
    void theClassesOfEarlierRunsAreUnloaded() throws IOException {
        Path jar = Files.write(directory.resolve("mine.jar"), jar("takeovers"));
        Files.writeString(scenario, "protocol: primary-backap\n" + SMALL);
        for (int seed = 2; seed <= 8; seed++) {
            String text = "protocol: primary-backap\nseed: " + seed + "\n" + SMALL;
            save(() -> Files.writeString(scenario, text));
        }

        watch(scenario.toString(), "--with", jar.toString(), "--report", directory + "/report.html");
        assertThat(loaders).hasSize(8);
        System.gc();
        // a shared timer thread inherits the loader of the run that starts it
        assertThat(loaders).filteredOn(loader -> loader.get() != null).hasSizeLessThanOrEqualTo(3);
    }

    @Test
    void whatCannotBeWatchedIsRejected() {
        assertRejected("nothing to watch", "run", "raft-quorums", "--watch");
        assertRejected("is a stream", "run", "--watch", "/dev/stdin");
        assertRejected("is a stream", "run", "-", "--watch");
        assertRejected("--trials", "run", scenario.toString(), "--watch", "--trials", "0");
        assertRejected("could overwrite", "run", "x-seed-1-shrunk.yaml", "--watch", "--shrink");
    }

    private void assertRejected(String reason, String... words) {
        err.reset();
        assertThat(Lockstep.execute(words, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8)))
                .isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err.toString(UTF_8)).contains(reason).hasLineCount(1);
        assertThat(out.size()).isZero();
    }

    private static String raft(int seed) {
        return "protocol: raft\nseed: " + seed + "\n" + SMALL;
    }

    /** Applies an edit once the current run has ended, and lets enough polls pass for any run to start. */
    private void save(Edit edit) {
        edit(edit, Watch.QUIET_POLLS_IF_INCOMPLETE + 2);
    }

    private void edit(Edit edit, int pollsAfter) {
        script.add(run -> {
            run.awaitEnd(FOREVER);
            edit.apply();
        });
        for (int i = 0; i < pollsAfter; i++) {
            script.add(run -> run.awaitEnd(FOREVER));
        }
    }

    private int watch(String... words) {
        List<String> arguments = new ArrayList<>(List.of("run", "--json", "--history", "none"));
        arguments.addAll(List.of(words));
        PrintStream results = new PrintStream(out, true, UTF_8) {
            @Override
            public void println() {
                loaders.add(new WeakReference<>(Thread.currentThread().getContextClassLoader()));
                super.println();
            }
        };
        int exitCode =
                new Watch(arguments, new Terminal(results, new PrintStream(err, true, UTF_8)), this::nextStep).run();
        assertThat(Thread.interrupted()).isTrue();
        return exitCode;
    }

    private void nextStep(WatchedRun run) throws InterruptedException {
        if (script.isEmpty()) {
            throw new InterruptedException();
        }
        try {
            script.remove().at(run);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private List<String> results() {
        return out.toString(UTF_8).lines().toList();
    }

    private List<String> field(String name) {
        return results().stream()
                .map(line -> LockstepMapper.json().readTree(line).get(name).asString(""))
                .toList();
    }

    private String freshFingerprint(String... options) {
        ByteArrayOutputStream json = new CapturedOutput();
        String[] words = Stream.concat(
                        Stream.of("run", scenario.toString(), "--json", "--history", "none"), Stream.of(options))
                .toArray(String[]::new);
        Lockstep.execute(words, new PrintStream(json, true, UTF_8), new PrintStream(err, true, UTF_8));
        return LockstepMapper.json()
                .readTree(json.toString(UTF_8))
                .get("fingerprint")
                .asString("");
    }

    /** Returns the files of a renamed copy of a protocol, in which one metric has the given name of nine letters. */
    private static Map<String, byte[]> plugin(String metric) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        files.put(SERVICE, "org.example.primarybackap.PrimaryBackupProtocol\n".getBytes(UTF_8));
        Path classes = Installation.locationOf(PrimaryBackupProtocol.class).resolve("org/example/primarybackup");
        try (Stream<Path> all = Files.list(classes)) {
            for (Path file :
                    all.filter(file -> !file.toString().contains("Test")).toList()) {
                String renamed = Files.readString(file, ISO_8859_1)
                        .replace("primarybackup", "primarybackap")
                        .replace("primary-backup", "primary-backap")
                        .replace("takeovers", metric);
                files.put("org/example/primarybackap/" + file.getFileName(), renamed.getBytes(ISO_8859_1));
            }
        }
        return files;
    }

    private static void write(Map<String, byte[]> files, Path root) throws IOException {
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Files.createDirectories(root.resolve(file.getKey()).getParent());
            Files.write(root.resolve(file.getKey()), file.getValue());
        }
    }

    private static byte[] jar(String metric) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : plugin(metric).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }
}
