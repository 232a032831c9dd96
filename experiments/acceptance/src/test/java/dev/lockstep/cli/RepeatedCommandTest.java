package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A command that is repeated with the same output succeeds, and loses no result. */
class RepeatedCommandTest {

    @TempDir
    private Path directory;

    @BeforeEach
    void writeScenario() throws IOException {
        Files.writeString(
                directory.resolve("s.yaml"), "{protocol: raft, nodes: 3, duration: 4s, workload: {rate: 20}}");
    }

    @Test
    void onlyADifferentRunCopiesTheEarlierOne() throws IOException {
        run("run ~/s.yaml --out=~/out");
        run("run ~/s.yaml --out=~/out");
        assertThat(directory.resolve("out/earlier-1")).doesNotExist();
        List<String> first = List.of(read("out/run.json"), read("out/history.jsonl"), read("out/history.edn"));

        assertThat(run("run ~/s.yaml --out=~/out --seed=2")).contains("earlier-1");
        String second = read("out/run.json");
        run("run ~/s.yaml --out=~/out --seed=3");

        assertThat(Stream.of("run.json", "history.jsonl", "history.edn").map(name -> read("out/earlier-1/" + name)))
                .containsExactlyElementsOf(first);
        assertThat(read("out/earlier-2/run.json")).isEqualTo(second).isNotEqualTo(read("out/run.json"));
    }

    @Test
    void aRunWithoutOperationsLeavesNoHistoryOfAnother() throws IOException {
        run("run ~/s.yaml --out=~/out");
        String history = read("out/history.jsonl");
        Files.writeString(directory.resolve("s.yaml"), "{protocol: swim, nodes: 3, duration: 4s}");
        run("run ~/s.yaml --out=~/out");

        assertThat(directory.resolve("out/history.jsonl")).doesNotExist();
        assertThat(read("out/earlier-1/history.jsonl")).isEqualTo(history);
    }

    @Test
    void unfinishedTrialsAreMovedAndCanStillBeResumed() throws IOException {
        run("run ~/s.yaml --seeds=2 --out=~/out");
        Files.writeString(
                directory.resolve("out/sweep.json"),
                read("out/sweep.json").replace("\"complete\":true", "\"complete\":false"));
        assertThat(read("out/sweep.json")).contains("\"complete\":false");
        run("run ~/s.yaml --seeds=3 --out=~/out");

        assertThat(run("run ~/s.yaml --seeds=2 --out=~/out/earlier-1 --resume")).contains("after 2 runs");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            real ~/s.yaml --duration=3s --warm-up=0s --set=checks.undecided=REPORT --out=~/out    | pauses.yaml
            calibrate etcd-3.5 --measurements=~/points.csv --name=~/out/model.yaml                | model.yaml
            run raft-figure16 --trials=1 --set=duration=2s --out=~/out                            | figure-16.json
            """)
    void aFileIsCopiedBeforeItIsReplaced(String command, String name) throws IOException {
        Files.writeString(directory.resolve("points.csv"), """
                members,operation,target,clients,value_bytes,ops_per_s
                3,write,leader,1,256,25
                3,linearizable,leader,1,256,50
                3,write,leader,50,256,300
                """);
        Files.writeString(Files.createDirectory(directory.resolve("out")).resolve(name), "earlier");

        run(command);

        assertThat(read("out/earlier-1/" + name)).isEqualTo("earlier");
        assertThat(read("out/" + name)).isNotEqualTo("earlier");
    }

    private String read(String file) {
        return contentOf(directory.resolve(file).toFile(), StandardCharsets.UTF_8);
    }

    /** Runs a command in which {@code ~} stands for the directory. */
    private String run(String command) {
        String[] words = Stream.of(
                        (command + (command.startsWith("calibrate") ? "" : " --history=none")).split(" ", -1))
                .map(word -> word.replace("~", directory.toString()))
                .toArray(String[]::new);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        assertThat(Lockstep.execute(words, stream, stream))
                .as("%s%n%s", command, bytes)
                .isZero();
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
