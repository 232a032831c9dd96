package dev.lockstep.cli.shared;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.Request;
import dev.lockstep.metric.Signal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.store.Arguments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code --plot} and the tables of {@code --report}. In a command, {@code ~} stands for the temporary directory. */
class PlotOptionTest {
    static final Metric QUICK = Signal.of(Request.class).share("quickShare", request -> true);

    @TempDir
    private Path directory;

    private record Output(int exitCode, String out, String err) {}

    @BeforeEach
    void writeScenario() throws IOException {
        Files.writeString(
                directory.resolve("s.yaml"),
                "{name: plot, protocol: raft, nodes: 3, duration: 3s, workload: {rate: 20}}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            C:\\x\\f.pdf:x=nodes | C:\\x\\f.pdf
            C:\\x\\f.pdf | C:\\x\\f.pdf
            C:f.svg | C:f.svg
            a.b:c/f.svg:y=latency.p50 | a.b:c/f.svg
            a/f.svg:y=p99,title=op/s.x:y | a/f.svg
            12:30.svg | 12:30.svg
            nodes=3.svg:cdf=p99 | nodes=3.svg
            """)
    void theFileEndsAtTheColonAfterItsExtension(String text, String file) {
        assertThat(PlotOption.fileOf(text)).isEqualTo(file);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run ~s.yaml --plot ~f.jpg | must end in .svg
            run ~s.yaml --plot x=nodes | must have the form FILE
            run ~s.yaml --plot ~f.svg:x=seed:y=p99 | must have the form FILE
            run ~s.yaml --plot ~f.svg:cfd=p99 | the key cfd is unknown
            run ~s.yaml --plot ~f.svg:log=z | log=x, log=y or log=xy
            run ~s.yaml --plot ~f.svg:cdf=p99,x=seed | must not combine cdf
            run ~s.yaml --plot ~f.svg:y=p99,box=p99 | must not combine y with box
            run ~s.yaml --plot ~f.svg:title=A,lgend=none | did you mean legend
            run ~s.yaml --plot ~f.svg:legend=left | top, bottom, right or none
            run ~s.yaml --plot ~f.svg:size=8x5 | sides from 120
            run ~s.yaml --plot ~f.svg:size=8cm | WIDTHxHEIGHT
            run ~s.yaml --plot ~f.html:size=400x300 | no effect on an .html file
            run ~s.yaml --plot ~f.svg:yrange=5..1 | must be below
            run ~s.yaml --plot ~f.svg:yrange=1ms..5ms | plain numbers
            run ~s.yaml --plot ~f.svg:yrange=0..5,log=y | must be above 0
            sweep ~s.yaml --set nodes=3,5 --plot ~f.svg:bars=p99,xrange=1..4 | xrange needs numbers
            sweep ~s.yaml --set shuffleTies=false,true --plot ~f.svg:x=shuffleTies,xrange=0..1 | xrange needs numbers
            sweep ~s.yaml --set nodes=3,5 --plot ~f.svg:x=throughput,bars=p99 | throughput is a metric
            sweep ~s.yaml --set nodes=3,5 --plot ~f.svg:x=seed,box=p99 | must be a parameter
            sweep ~s.yaml --set nodes=3,5 --plot ~f.svg:x=nodes,heatmap=p99 | y=PARAMETER
            sweep ~s.yaml --set nodes=3,5 --plot ~f.svg:x=nodes,y=sead,heatmap=p99 | did you mean seed
            run ~s.yaml --plot ~s.yaml/f.svg | writable directory
            run ~s.yaml --plot ~f.svg:y=thruput | did you mean throughput
            run ~s.yaml --plot ~f.svg:y=messagesPerOperation | cannot be recorded over time
            run ~s.yaml --plot ~f.svg --plot ~f.svg:y=p99 | must name another file
            run ~s.yaml --plot ~f.html --report ~f.html | must name another file
            run ~s.yaml --plot ~f.html --picture ~f.html | must name another file
            run ~s.yaml --plot ~f.html --export timeline=~f.html | must name another file
            run ~s.yaml --report ~f.pdf | --plot
            run ~s.yaml --plto ~f.png | did you mean --plot?
            sweep ~s.yaml --reprot ~f.csv | or --report?
            sweep ~s.yaml --out ~d --report ~d/runs.csv | must name another file
            sweep ~s.yaml --set nodes=3,5 --plot ~f.svg:x=nodse | did you mean nodes?
            sweep ~s.yaml --set nodes=3,5 --plot ~f.svg:x=throughput | y=METRIC must name
            sweep ~s.yaml --set nodes=3,5 --plot ~f.svg:y=p99,throughput | must have one unit
            sweep ~s.yaml --set shuffleTies=false,true --plot ~f.svg:x=shuffleTies,log=x | log=x needs numbers
            sweep ~s.yaml --set workload.rate=1,2,3,4,5,6,7,8 --set clients=1,2,3,4,5,6,7,8 --set nodes=1,2,3,4 --plot ~f.svg:cdf=p50,p99 | lines=512 must be at most 500
            sweep ~s.yaml --set workload.rate=1,2,3,4,5,6,7,8 --set clients=1,2,3,4,5,6,7,8 --set nodes=1,2,3,4 --plot ~f.svg:x=seconds,y=p50,p99 | lines=512
            saturate ~s.yaml --plot ~f.svg:x=seconds | chooses its own runs; use:
            real ~s.yaml --seeds 1..2 --plot ~f.svg:cdf=latency | requires a single run
            real ~s.yaml --where host=model --report ~f.csv | one of [real threads, simulation]
            real ~s.yaml --plot ~f.svg:y=resources.per_replica_heap_mib | such as resources.heap_used_mib
            real ~s.yaml --measure cpu | per_replica_operation_cpu_us
            real ~s.yaml --measure heap | per_replica_heap_mib
            compare raft pbft --plot ~f.svg:cdf=latency | only when comparing scenarios
            predict ~s.yaml --report ~f.csv | has no table
            """)
    void badInputIsRefusedBeforeTheFirstRun(String command, String message) {
        Output output = execute(command);

        assertThat(output.exitCode).as(output.err).isEqualTo(2);
        assertThat(output.err).contains(message);
        assertThat(output.out).isEmpty();
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run ~s.yaml --plot ~f.svg | time (s)
            run ~s.yaml --every 500ms --seeds 1..2 --plot ~f.svg:y=p50,p99 | time (s)
            run ~s.yaml --seeds 1..3 --plot ~f.svg:box=p99 | >all seeds<
            run ~s.yaml --plot ~f.svg:x=seconds,bars=throughput,ytitle=op/s | >op/s<
            run ~s.yaml --seeds 1..2 --plot ~f.svg:x=seconds,box=throughput,size=500x200 | width="500" height="200"
            sweep ~s.yaml --seeds 1 --set nodes=3,5 --set workload.rate=10,20 --plot ~f.svg:x=rate,y=nodes,heatmap=p99 | >nodes<
            compare ~s.yaml --seeds 1..2 --arm options.reads.mode=LEASE --plot ~f.svg:cdf=latency | >lease<
            run ~s.yaml --seeds 1..3 --plot ~f.svg:cdf=p99 | fraction of runs
            run ~s.yaml --set nodes=3,5 --plot ~f.svg:cdf=latency | nodes=5
            sweep ~s.yaml --seeds 1 --set nodes=3 --plot ~f.svg:x=nodes,y=p99 | >nodes<
            sweep ~s.yaml --seeds 1 --set nodes=3,5 --set workload.rate=10 --plot ~f.svg:x=rate | nodes=5
            run ~s.yaml --set workload.rate=400 --set costs.receiveMessage=5ms --plot ~f.svg:x=seconds | overload
            run ~s.yaml --set workload.rate=400 --set costs.receiveMessage=5ms --plot ~f.svg:cdf=latency | overload
            sweep ~s.yaml --seeds 1..2 --shard 1/2 --out ~d --plot ~f.svg:x=seconds | has only this shard
            sweep ~s.yaml --seeds 1 --set workload.rate=10,20 --plot ~f.svg:x=workload.openLoop.rate | >offered load (op/s)<
            sweep ~s.yaml --seeds 1 --set workload.openLoop.rate=10,20 --plot ~f.svg:x=workload.rate | >offered load (op/s)<
            sweep ~s.yaml --seeds 1 --set workload.rate=10,20 --plot ~f.svg:x=throughput,y=p99,log=y | p99 latency (ms)
            """)
    void aFigureShowsWhatItsKeysName(String command, String label) {
        Output output = execute(command);

        assertThat(output.exitCode).as(output.err).isEqualTo(ExitCode.HELD);
        assertThat(directory.resolve("f.svg")).content().contains(label);
    }

    @Test
    void aNewNameChangesNoDistribution() throws IOException {
        String run = "run ~s.yaml --set protocol=raft,pbft --set nodes=4 --plot ";
        execute(run + "~f.svg:cdf=latency,legend=none");
        execute(run + "~g.svg:cdf=latency,legend=none --label raft=Raft");

        assertThat(directory.resolve("g.svg")).hasContent(Files.readString(directory.resolve("f.svg")));
    }

    @Test
    void aTableHasOnlyTheMeasuredMetrics() {
        execute("sweep ~s.yaml --set protocol=rumor --set nodes=30,40 --seeds 1 --measure messages --report ~t.csv");

        assertThat(directory.resolve("t.csv"))
                .content()
                .startsWith("nodes,messages,")
                .doesNotContain("Ratio", "residue");
    }

    @Test
    void theNotesOfAFigureFollowItsName() {
        Output output = execute("run ~s.yaml --plot ~f.svg:xrange=..2,title=Raft,n");

        assertThat(output.out).containsPattern("f\\.svg\\R +The ranges of the axes hide 1 of 3 points");
        assertThat(directory.resolve("f.svg")).content().contains(">Raft,n<");
    }

    @Test
    void aFigureOverTimeNamesItsUndecidedRunsOnce() {
        execute("sweep ~s.yaml --seeds 1 --set network.ordering=DATAGRAM --set network.loss=0,0.99 --duration 4s"
                + " --plot ~f.svg:x=seconds");

        assertThat(directory.resolve("f.svg"))
                .content()
                .containsPattern("undecided[^:<]*: [a-z. ]*loss=0.99")
                .doesNotContain("left the check");
    }

    @Test
    void aConstantIsRecordedWithoutChangingTheRunsOrTheSummary() {
        String sweep = "sweep ~s.yaml --set nodes=3,5 --seeds 1..2 --summary";

        Output plain = execute(sweep);
        Output plotted = execute(sweep + " --plot ~f.svg:y=" + getClass().getName() + ".QUICK");

        assertThat(plotted.out
                        .lines()
                        .takeWhile(line -> !line.endsWith("f.svg"))
                        .filter(line -> line.matches(" .*|fingerprint.*"))
                        .toList())
                .isNotEmpty()
                .isEqualTo(plain.out
                        .lines()
                        .filter(line -> line.matches(" .*|fingerprint.*"))
                        .toList());
        assertThat(directory.resolve("f.svg"))
                .content()
                .containsIgnoringCase("quick")
                .doesNotContain("no value");
    }

    @Test
    void aCrossedThresholdMarksEveryFileAndLeavesTheJsonPure() {
        Output output = execute("run ~s.yaml --seeds 1..2 --threshold p50<1us --json --report ~t.csv"
                + " --plot ~f.svg --plot ~g.svg:x=seconds");

        assertThat(output.exitCode).isOne();
        assertThat(LockstepMapper.json().readTree(output.out).isObject()).isTrue();
        assertThat(output.out).doesNotContain(".svg");
        for (String file : List.of("t.csv", "f.svg", "g.svg")) {
            assertThat(directory.resolve(file)).content().containsIgnoringCase("crossed");
        }
    }

    @ParameterizedTest
    @CsvSource({"p50<1s, 2", "p50<1us, 1"})
    void aFigureThatFailsAfterTheRunsCostsNothingElse(String threshold, int exitCode) {
        // the report makes a directory of the first figure's name
        Output output = execute("run ~s.yaml --seeds 1..2 --threshold " + threshold
                + " --report ~f.svg/r.md --plot ~f.svg --plot ~g.svg");

        assertThat(output.exitCode).isEqualTo(exitCode);
        assertThat(output.err).contains("f.svg was not written");
        assertThat(directory.resolve("g.svg")).exists();
    }

    @Test
    void storedSweepsGiveTablesAndFiguresOfAnyMetric() {
        execute("sweep ~s.yaml --set nodes=3,5 --seeds 1..2 --shard 1/2 --out ~a");
        execute("sweep ~s.yaml --set nodes=3,5 --seeds 1..2 --shard 2/2 --out ~b");

        Output merged = execute("merge ~a ~b --out ~c --report ~m.csv --plot ~m.svg:x=nodes,y=latency.max");
        Output compared = execute("compare --stored ~c ~c --report ~c.tex --plot ~c.svg:x=nodes,y=latency.max");

        assertThat(merged.exitCode).as(merged.err).isZero();
        assertThat(compared.exitCode).as(compared.err).isZero();
        assertThat(directory.resolve("m.csv")).content().startsWith("nodes,");
        assertThat(directory.resolve("c.tex")).content().contains("nodes");
        assertThat(directory.resolve("m.svg")).content().contains("max latency (ms)");
        assertThat(directory.resolve("c.svg")).content().contains("max latency (ms)");
    }

    @Test
    void aRepeatedCommandReplacesNoFigure() {
        assertThat(Arguments.again(List.of("run", "raft", "--plot", "f.svg", "--every", "1s", "--plot=g.svg"))
                        .words())
                .containsExactly("run", "raft");
    }

    private Output execute(String command) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        String[] words =
                Splitter.on(' ').splitToList(command + (command.startsWith("merge") ? "" : " --history none")).stream()
                        .map(word -> word.replace("~", directory + "/"))
                        .toArray(String[]::new);
        int exitCode = Verbose.execute(words, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
        return new Output(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }
}
