package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.pbft.PbftProtocol;
import dev.lockstep.raft.RaftProtocol;
import dev.lockstep.released.ReleasedList;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReleasedNamesTest {

    @Test
    void commandsAndOptionsStay() throws IOException {
        ReleasedList.read("commands").compareWith(UserNames.commands());
    }

    @Test
    void fieldsOfScenariosStay() throws IOException {
        ReleasedList.read("scenario-fields").compareWith(UserNames.scenarioFields());
    }

    @Test
    void fieldsOfPrintedResultsStay() throws IOException {
        ReleasedList released = ReleasedList.read("result-fields");
        SortedSet<String> fields = resultFields();
        released.lines().stream().filter(ReleasedNamesTest::isOfOptionalMetric).forEach(fields::add);
        released.compareWith(fields);
    }

    /** A result omits a metric without a value, such as the duration of no view change. Its name must stay registered. */
    private static boolean isOfOptionalMetric(String field) {
        Matcher metric = Pattern.compile("\\.measures\\.(\\w+)").matcher(field);
        MetricRegistry registry =
                MetricRegistry.of(field.startsWith("run pbft") ? new PbftProtocol() : new RaftProtocol());
        return metric.find()
                && registry.find(metric.group(1))
                        .filter(found -> !found.absence().isEmpty())
                        .isPresent();
    }

    @Test
    void exitCodesStay() {
        assertThat(List.of(ExitCode.HELD, ExitCode.FAILED, ExitCode.BAD_INPUT, ExitCode.DEFECT, ExitCode.INTERRUPTED))
                .containsExactly(0, 1, 2, 3, 130);
    }

    /** A crash and a partition have fields of their own. So have a fault without effect, and a check that is undecided. */
    static SortedSet<String> resultFields() {
        SortedSet<String> fields = new TreeSet<>();
        for (String scenario : List.of("raft-quorums", "pbft-quorums")) {
            fields.addAll(fieldsOfRun(
                    scenario,
                    "faults=[{crash: {node: 0, at: 1500ms, restartAfter: 500ms}},"
                            + " {partition: {at: 2500ms, lasts: 300ms, groups: [[0], [1, 2, 3]]}}]"));
            fields.addAll(fieldsOfRun(
                    scenario,
                    "faults=[{crash: {node: 0, at: 1500ms}}, {crash: {node: 0, at: 1600ms}}]",
                    "checks.recovery=10s"));
        }
        fields.addAll(UserNames.printed(
                "sweep",
                "sweep",
                "raft-quorums",
                "--json",
                "--set",
                "duration=2s",
                "--set",
                "nodes=3,5",
                "--seeds",
                "1..2",
                "--history",
                "none"));
        return fields;
    }

    private static Set<String> fieldsOfRun(String scenario, String... assignments) {
        List<String> arguments =
                new ArrayList<>(List.of("run", scenario, "--json", "--history", "none", "--set", "duration=4s"));
        Stream.of(assignments).forEach(assignment -> arguments.addAll(List.of("--set", assignment)));
        return UserNames.printed("run " + scenario, arguments.toArray(String[]::new));
    }
}
