package dev.lockstep.calibration.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.calibration.input.BenchmarkPoint.Operation;
import dev.lockstep.calibration.input.BenchmarkPoint.Target;
import dev.lockstep.data.InvalidInputException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TranscriptTest {

    private static final String PUT = "benchmark put --target-leader" + report(1);
    private static final String STATUS = """
            http://a:2379, 1f, 3.5.9, 20 kB, false, false, 2, 8, 8,
            | http://b:2379 |  2e |   3.5.9 |   20 kB |      true |      false |  2 |  8 |  8 |  |
            http://c:2379, 3d, 3.5.9, 20 kB, false, false, 2, 8, 8,
            http://learner:2379, 4c, 3.5.9, 20 kB, false, true, 2, 8, 8,
            """;
    private static final String YCSB = """
            Command line: -db example.Client -P workloads/a -threads 8 -p fieldlength=50 -t
            [OVERALL], RunTime(ms), 250
            [OVERALL], Throughput(ops/sec), 4000.0
            [READ], Operations, 750
            [READ], AverageLatency(us), 1000.0
            [READ], 99thPercentileLatency(us), 9000
            [READ], Return=OK, 750
            [CLEANUP], Operations, 8
            [CLEANUP], AverageLatency(us), 70000.0
            [UPDATE], Operations, 250
            [UPDATE], AverageLatency(us), 5000.0
            """;
    private static final String GO_YCSB = """
            ***************** properties *****************
            "threadcount"="8"
            "etcd.endpoints"="a:2379"
            **********************************************
            READ   - Takes(s): 1.0, Count: 900, OPS: 900.0, Avg(us): 7000, Min(us): 1
            Run finished, takes 2.01s
            READ   - Takes(s): 2.0, Count: 6000, OPS: 3000.0, Avg(us): 1000, Min(us): 1
            TOTAL  - Takes(s): 2.0, Count: 8000, OPS: 4000.0, Avg(us): 2000, Min(us): 1
            UPDATE - Takes(s): 2.0, Count: 2000, OPS: 1000.0, Avg(us): 5000, Min(us): 1
            """;
    private static final String FIO = """
            wal: (groupid=0, jobs=1): err= 0: pid=7
                clat (usec): min=3, max=90, avg= 9.50, stdev= 4.00
              fsync/fdatasync/sync_file_range:
                sync (msec): min=2, max=9, avg= 4.25, stdev= 1.00
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "benchmark --target-leader --clients=10 put --val-size=64",
                "[root@db benchmark]# ./benchmark --target-leader put --clients 10 --val-size '64' 2>&1 | tee log",
                "\033[32mme@db\033[0m:~/benchmark$ time benchmark --target-leader \\\n>   --clients=10 \\\n  put --val-size=64",
                "PS C:\\etcd> .\\benchmark.exe put --target-leader\n  --clients=10 --val-size=64",
                "% export N=10 F=\"--val-size 64\"; benchmark put --clients=${N} $F # target=leader"
            })
    void spellingsOfOneCommandGiveTheSamePoint(String command) {
        String text = command + report(10);
        for (String variant : List.of(
                text,
                text.replace("\n", "\r\n"),
                text.replace("0.0020 secs", "2.000 ms"),
                text.replace("0.0020", "2e-03"))) {
            Measurements read = parse(variant);

            assertThat(read.points())
                    .containsExactly(new BenchmarkPoint(
                            3,
                            Operation.WRITE,
                            Target.LEADER,
                            10,
                            64,
                            5000,
                            Duration.ofMillis(2),
                            false,
                            false,
                            "t:1"));
            assertThat(read.warnings()).isEmpty();
        }
    }

    @Test
    void theRecommendedCommandsParseWhetherTypedOrPastedAsOneBlock() {
        StringBuilder typed = new StringBuilder();
        StringBuilder block = new StringBuilder(BenchmarkCommands.text());
        for (String line : BenchmarkCommands.text().lines().toList()) {
            String output = line.startsWith("benchmark")
                    ? report(line.contains("--clients") ? 1000 : 1)
                    : line.endsWith("status --cluster") ? STATUS : "";
            typed.append("$ ").append(line).append('\n').append(output);
            block.append(output);
        }
        Measurements read = Measurements.parse("t", typed.toString(), null);

        assertThat(read.warnings()).isEmpty();
        assertThat(shapes(read))
                .containsExactly(
                        "3 SERIALIZABLE LEADER 1 8",
                        "3 WRITE LEADER 1 256",
                        "3 WRITE LEADER 1000 256",
                        "3 WRITE LEADER 1 1000000")
                .isEqualTo(shapes(Measurements.parse("t", block.toString(), null)));
    }

    @Test
    void theTargetDependsOnTheEndpointsThatGetAConnection() {
        Measurements read = parse(STATUS
                + "benchmark put --endpoints=b:2379" + report(1)
                + "benchmark put --endpoints=a:2379,b:2379,c:2379 --clients=9" + report(9)
                + "benchmark put --endpoints=a:2379,b:2379,c:2379 --clients=9 --conns=3" + report(9));

        assertThat(shapes(read)).containsExactly("3 WRITE LEADER 1 8", "3 WRITE FOLLOWER 9 8", "3 WRITE ALL 9 8");
        assertThat(read.warnings()).singleElement().asString().contains("3.6 or earlier");
    }

    @Test
    void fromVersion37OneConnectionUsesAllEndpoints() {
        Measurements read = parse(STATUS.replace("3.5.9", "3.7.0")
                + "benchmark put --endpoints=b:2379" + report(1)
                + "benchmark put --endpoints=a:2379,b:2379,c:2379 --clients=9" + report(9));

        assertThat(shapes(read)).containsExactly("3 WRITE LEADER 1 8", "3 WRITE ALL 9 8");
        assertThat(read.warnings()).singleElement().asString().contains("3.7 or later");
        assertThat(BenchmarkCommands.text()).doesNotContain("--target-leader");
    }

    @ParameterizedTest
    @CsvSource({
        "s, 76, 0.9, true", "s, 75, 0.9, false", "m, 501, 0.9, true", "m, 500, 0.9, false",
        "l, 4001, 0.9, true", "l, 4000, 0.9, false", "xl, 7501, 0.9, true", "xl, 7500, 0.9, false",
        "xl, 5000, 0.099, true", "xl, 5000, 0.101, false", "s, 30, 0.6, true"
    })
    void aFailedCheckPerfIsALowerBoundNearItsRateLimitOrWithIdleClients(
            String load, int throughput, double slowest, boolean isLowerBound) {
        Measurements read = parse("etcdctl check perf --load=" + load + "\nFAIL: Throughput too low: " + throughput
                + " writes/s\n" + (slowest > 0.5 ? "Slowest request took too long: " : "PASS: Slowest request took ")
                + slowest + "000s\n");

        assertThat(read.points()).extracting(BenchmarkPoint::isLowerBound).containsExactly(isLowerBound);
        assertThat(read.warnings())
                .last()
                .asString()
                .contains(isLowerBound ? "lower bound" : "the cluster was the limit");
    }

    @Test
    void onlyTheAnnotatedMembersOutlastACommand() {
        String range = "benchmark range k" + report(1);
        Measurements read = parse("# members=5 target=follower value_bytes=1KiB\n" + range + range);

        assertThat(shapes(read)).containsExactly("5 LINEARIZABLE FOLLOWER 1 1024", "5 LINEARIZABLE LEADER 1 256");
        assertThat(String.join("\n", read.warnings())).contains("assumed target=leader", "assumed value_bytes=256");
    }

    @Test
    void rateLimitsGiveLowerBoundsUnlessTheyWereOutOfReach() {
        Measurements read =
                parse("benchmark put --rate=500" + report(1) + "benchmark put --rate=9000" + report(1) + """
                $ etcdctl check perf
                PASS: Throughput is 150 writes/s
                $ ETCDCTL_API=3 etcdctl check perf --load="l" --endpoints=a,b,c
                FAIL: Throughput too low: 3900 writes/s
                """);

        assertThat(read.points()).extracting(BenchmarkPoint::isLowerBound).containsExactly(true, false, true, false);
        assertThat(read.points()).extracting(BenchmarkPoint::throughput).endsWith(150.0, 3900.0);
        assertThat(shapes(read)).endsWith("3 WRITE LEADER 50 1024", "3 WRITE ALL 500 1024");
    }

    @Test
    void ycsbOperationsAreWeightedByTheirCounts() {
        for (String command : List.of("", "$ bin/ycsb run example -p threadcount=8 -p fieldlength=50\n")) {
            assertThat(parse(command + YCSB + YCSB).points())
                    .hasSize(2)
                    .startsWith(new BenchmarkPoint(
                            3,
                            Operation.MIXED,
                            Target.ALL,
                            8,
                            388,
                            4000,
                            Duration.ofMillis(2),
                            false,
                            false,
                            "t:1",
                            0.75));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rtt min/avg/max/mdev = 0.100/0.250/0.900/0.050 ms, pipe 2",
                "round-trip min/avg/max/stddev = 0.100/0.250/0.900/nan ms",
                "db-0 | rtt min/avg/max/mdev = 0.100/0.250/0.900/0.050 ms",
                "round-trip min/avg/max = 0,100/0,250/0,900 ms"
            })
    void pingAndFioGiveTheirMeans(String summary) {
        Measurements read = parse(
                PUT + "$ ping db\nPING db: 56 data bytes\n--- db ping statistics ---\n9 received, 0.0% packet loss\n"
                        + summary + "\n" + FIO);

        assertThat(read.roundTrip()).hasNanos(250_000);
        assertThat(read.fsync()).hasNanos(4_250_000);
        assertThat(read.warnings()).isEmpty();
    }

    @Test
    void goYcsbGivesItsFinalRowsWithItsProperties() {
        for (String command : List.of("", "$ go-ycsb run etcd --threads $N\n")) {
            assertThat(parse(STATUS + command + GO_YCSB + GO_YCSB).points())
                    .hasSize(2)
                    .startsWith(new BenchmarkPoint(
                            3,
                            Operation.MIXED,
                            Target.FOLLOWER,
                            8,
                            775,
                            4000,
                            Duration.ofMillis(2),
                            false,
                            false,
                            "t:5",
                            0.75));
        }
    }

    @Test
    void goYcsbWithoutPropertiesUsesItsCommand() {
        String text = """
                go-ycsb run etcd --threads 3 -p etcd.serializable_reads=true -p etcd.endpoints=a,b,c
                Run finished, takes 2s
                READ - Takes(s): 2.0, Count: 6000, OPS: 3000.0, Avg(us): 1000
                """;

        assertThat(shapes(parse(text))).containsExactly("3 SERIALIZABLE ALL 3 1000");
        assertThat(parse(text).warnings()).anyMatch(warning -> warning.contains("has no total"));
        assertUnused(text + "UPDATE - Takes(s): 2.0, Count: 9\n", "serializable reads");
        assertRejected(text + "READ - Takes(s): 1.0, Count: 9\n", "its own command");
    }

    @Test
    void ycsbCommandsPastedAsOneBlockKeepTheirOwnReports() {
        Measurements read = parse(
                "ycsb run db -threads 8\nycsb run db -threads 12\n" + YCSB + YCSB.replace("-threads 8", "-threads 12"));

        assertThat(read.points()).extracting(BenchmarkPoint::clients).containsExactly(8, 12);
        assertThat(read.warnings()).noneMatch(warning -> warning.contains("not used"));
    }

    @Test
    void aRootPromptStartsNoComment() {
        Measurements read = parse("[root@db ~]# MEMBERS=a,b,c\n# ycsb run db -threads 8 -p target=4000"
                + YCSB.substring(YCSB.indexOf('\n')));

        assertThat(read.points()).extracting(BenchmarkPoint::isLowerBound).containsExactly(true);
    }

    @Test
    void aCommentHoldsOutTheNextBenchmark() {
        assertThat(parse("# use=held-out\n" + PUT + PUT + "# use=held-out\n" + YCSB)
                        .points())
                .extracting(BenchmarkPoint::isHeldOut)
                .containsExactly(true, false, true);
        assertRejected("# use=test\n" + PUT, "must be fit or held-out");
    }

    @Test
    void quotedOutputIsRead() {
        assertThat(parse((YCSB + FIO).replaceAll("(?m)^", "> "))).isEqualTo(parse(YCSB + FIO));
    }

    @Test
    void unusedInputIsReported() {
        assertUnused(YCSB.substring(0, YCSB.indexOf("[UPDATE]")), "only 750 of 1000");
        assertUnused(GO_YCSB.substring(0, GO_YCSB.indexOf("UPDATE")), "only 6000 of 8000");
        assertUnused(YCSB + "[UPDATE], Return=BATCHED_OK, 240\n", "single records");
        assertUnused(GO_YCSB + "READ_MODIFY_WRITE - Takes(s): 2.0, Count: 2000\n", "only READ");
        assertUnused(GO_YCSB + "UPDATE_ERROR - Takes(s): 2.0, Count: 500\n", "500 of 8500");
        assertUnused(FIO.replace("msec", "nsec"), "did not wait for a disk");
        assertUnused("Approximate round trip times in milli-seconds:\n", "ping of Linux");
        assertUnused(PUT + "Error distribution:\n  [400]\ttimed out\n", "400 of 10000 requests failed");
        assertUnused("benchmark put\nError distribution:\n  [9]\ttoo large\n", "all requests failed");
        assertUnused("benchmark put\n^C\n", "no result");
        assertUnused("benchmark range a z" + report(1), "range of one value");
        assertUnused("benchmark txn-mixed k" + report(1) + report(1), "only put");
        assertUnused(
                "etcdctl check perf\nFAIL: too many errors\nPASS: Throughput is 140 writes/s\n", "requests failed");
        assertUnused(YCSB + "[SCAN], Operations, 5\n", "only READ");
        assertUnused(YCSB + "[READ-FAILED], Operations, 50\n[READ], Return=ERROR, 50\n", "50 of 1050");
        assertUnused(FIO.replace("sync (", "lat ("), "--fdatasync=1");
        assertUnused("PING db\n0 received, 100% packet loss\n", "100% packet loss");
    }

    @Test
    void reportsOfUnknownOriginAreRejected() {
        assertRejected(report(1), "its own command");
        assertRejected(PUT + report(1), "its own command");
        assertRejected("benchmark put --user=root:secret $FLAGS" + report(1), "flags written out");
        assertRejected("benchmark put --clients=$N" + report(1), "--clients=$N must be");
        assertRejected("benchmark range k\nbench with serializable range" + report(1), "must match the command");
        assertRejected("benchmark put" + report(100), "impossible");
        assertThatThrownBy(() -> Measurements.parse("t", PUT, null)).hasMessageContaining("# members=3");
    }

    @Tag("full")
    @Test
    void corruptedInputIsReadOrRejectedWithItsName() {
        List<String> samples = List.of(
                STATUS + "# members=3 value_bytes=9\nN=2\nbenchmark range k --clients $N" + report(2) + PUT,
                YCSB,
                GO_YCSB,
                FIO + "etcdctl check perf --load=m\nPASS: Throughput is 990 writes/s\nrtt min/avg/max = 1/2/3 ms",
                PointTableTest.HEADER + "3,write,all,10,1kB,5000,2\n5,read,leader,1,8,900/s,1ms\n");
        List<String> insertions =
                List.of("", "\n", "\r", "\\\n", "\"", "$", "#", ",", "-", " ", "0", "e999", "99999999999", "NaN");
        SplittableRandom random = new SplittableRandom(1);
        int trials = 750;
        int accepted = 0;
        for (int trial = 0; trial < trials; trial++) {
            StringBuilder text = new StringBuilder(samples.get(trial % samples.size()));
            for (int edits = random.nextInt(1, 5); edits > 0; edits--) {
                int at = random.nextInt(text.length());
                text.replace(at, at + random.nextInt(4), insertions.get(random.nextInt(insertions.size())));
            }
            try {
                Measurements read = Measurements.parse("corrupted", text.toString(), 3);
                assertThat(read.points().isEmpty() && read.fsync() == null && read.roundTrip() == null)
                        .as("%s", text)
                        .isFalse();
                accepted++;
            } catch (InvalidInputException e) {
                assertThat(e).as("%s", text).hasMessageContaining("corrupted");
            }
        }
        assertThat(accepted).isBetween(trials / 10, trials * 9 / 10);
    }

    private static void assertUnused(String text, String reason) {
        Measurements read = parse(text + PUT);
        assertThat(shapes(read)).containsExactly("3 WRITE LEADER 1 8");
        assertThat(String.join("\n", read.warnings())).contains("not used", reason);
        assertRejected(text, reason);
    }

    private static void assertRejected(String text, String reason) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("secret");
    }

    private static String report(int clients) {
        return "\n\r 0 / 90 B  0.00%\r 90 / 90 Boooom! 100.00% 1s\n\nSummary:\n  Total:\t1.0000 secs.\n  Average:\t0.0020 secs.\n  Requests/sec:\t"
                + 500 * clients + ".0000\n\nResponse time histogram:\n  0.0010 [90]\t|\n\n";
    }

    private static List<String> shapes(Measurements read) {
        return read.points().stream()
                .map(point -> point.members() + " " + point.operation() + " " + point.target() + " " + point.clients()
                        + " " + point.valueBytes())
                .toList();
    }

    private static Measurements parse(String text) {
        return Measurements.parse("t", text, 3);
    }
}
