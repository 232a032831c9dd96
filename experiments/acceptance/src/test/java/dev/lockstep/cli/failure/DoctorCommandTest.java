package dev.lockstep.cli.failure;

import static dev.lockstep.scenario.Verdicts.assertPassedExcept;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.shared.PluginClassLoader;
import dev.lockstep.probe.CallScanner;
import dev.lockstep.probe.Leak;
import dev.lockstep.probe.Probes;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A protocol that leaks whatever it is told to, in a folder of classes that the tests do not have on their class path. */
class DoctorCommandTest {

    private static final String SCENARIO = """
        name: leaky
        protocol: leaky
        options: {leak: %s}
        nodes: 3
        clients: 1
        workload:
          closedLoop: {thinkTime: 10ms}
        duration: 1100ms
        """;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void compile() throws Exception {
        Path source = Path.of(DoctorCommandTest.class
                .getResource("/dev/lockstep/doctor/LeakyProtocol.java")
                .toURI());
        String classPath = System.getProperty("java.class.path");
        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-parameters",
                        "-proc:none",
                        "-cp",
                        classPath,
                        "-d",
                        folder.toString(),
                        source.toString());
        assertThat(exitCode).isZero();
        Path services = Files.createDirectories(folder.resolve("META-INF/services"));
        Files.writeString(services.resolve("dev.lockstep.protocol.Protocol"), "org.example.leaky.LeakyProtocol\n");
    }

    @ParameterizedTest
    @CsvSource({
        "WALL_CLOCK, WALL_CLOCK, System.currentTimeMillis",
        "DATE, WALL_CLOCK, LocalDate.now",
        "NANO_TIME, NANO_TIME, System.nanoTime",
        "IDENTITY_HASH, IDENTITY_HASH, System.identityHashCode",
        "HASH_ORDER, HASH_ORDER, order of a HashMap of LeakyProtocol$Peer",
        "SALTED_ORDER, SALTED_ORDER, order of a Set.of",
        "CHANCE, CHANCE, new Random",
        "THREAD, THREAD, Thread.start",
        "VIRTUAL_THREAD, THREAD, Thread.Builder.OfVirtual.start",
        "CONCURRENT_GATHERER, THREAD, Gatherers.mapConcurrent",
        "PARALLEL_STREAM, PARALLEL_STREAM, IntStream.parallel",
        "WAITING, WAITING, Thread.sleep",
        "STATIC_STATE, STATIC_STATE, writes static LeakyProtocol.answers",
        "MACHINE, MACHINE, String.toLowerCase"
    })
    void aSuspiciousCallIsCountedWhereItIsMade(String option, Leak leak, String call) {
        List<Probes.ExecutedCall> made = callsMade(option);

        assertThat(made).singleElement().satisfies(only -> {
            assertThat(only.place().leak()).isEqualTo(leak);
            assertThat(only.place().call()).isEqualTo(call);
            assertThat(only.place().where()).matches("org.example.leaky.LeakyProtocol\\$Replica\\.\\w+:\\d+");
        });
    }

    @Test
    void aProtocolThatLeaksNothingMakesNoSuspiciousCall() {
        assertThat(callsMade("NOTHING")).isEmpty();
    }

    @Test
    void suspiciousCallsAreFoundWithoutARun() {
        assertThat(CallScanner.in(List.of(folder)))
                .extracting(place -> place.leak().name())
                .contains("WALL_CLOCK", "NANO_TIME", "CHANCE", "THREAD", "PARALLEL_STREAM", "STATIC_STATE", "MACHINE")
                .doesNotContain("HASH_ORDER");
    }

    @Tag("slow")
    @Tag("full")
    @Test
    void aRunThatDiffersFromJvmToJvmIsToldWithTheCallThatIsTheReason() throws Exception {
        Path scenario = Files.writeString(folder.resolve("leaky.yaml"), SCENARIO.formatted("SALTED_ORDER"));

        assertThat(execute("--with", folder.toString(), "doctor", scenario.toString(), "--seed", "3"))
                .startsWith("1seed 3   scenario leaky")
                .contains("The runs diverge at event ")
                .contains("JVM 2  client 3 receives Answer[operationId=0, leaked=")
                .contains("because node 0 receives Request[operationId=0] from client 3")
                .containsPattern("LeakyProtocol\\$Replica.leaked:\\d+ +order of a Set.of +\\d+ +just before")
                .contains("pass a LinkedHashSet");
    }

    @Test
    void badInputIsToldBeforeAnyJvmStarts() {
        assertThat(execute("doctor", "nowhere.yaml")).startsWith("2lockstep: file not found: scenario=nowhere.yaml");
        assertThat(execute("doctor", "raft-across-regions", "--set", "nodes=none"))
                .startsWith("2lockstep: nodes=");
        assertThat(execute("doctor", "raft-quorums", "--jdk", folder.toString()))
                .isEqualTo("2lockstep: --jdk " + folder + " must be a JDK home directory, but has no bin directory\n");
    }

    private static List<Probes.ExecutedCall> callsMade(String option) {
        Thread thread = Thread.currentThread();
        ClassLoader usual = thread.getContextClassLoader();
        Probes probes = new Probes(0);
        try (PluginClassLoader places = PluginClassLoader.open(List.of(folder.toString()), usual, probes)) {
            thread.setContextClassLoader(places);
            Scenario scenario = ScenarioTree.parse(SCENARIO.formatted(option)).bind();
            Run run = Runner.prepare(scenario, 1);
            run.simulation().listen(event -> probes.at(event.event(), event.node()));
            assertPassedExcept(run.execute(ProgressListener.NONE), "repeatable");
            return probes.executed(Long.MAX_VALUE, 0, -1);
        } finally {
            thread.setContextClassLoader(usual);
        }
    }

    /** The exit code, and all that was printed. */
    private static String execute(String... words) {
        ByteArrayOutputStream printed = new CapturedOutput();
        PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int exitCode = Lockstep.execute(words, stream, stream);
        return exitCode + printed.toString(StandardCharsets.UTF_8);
    }
}
