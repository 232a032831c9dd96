package dev.lockstep.cli.shared;

import static dev.lockstep.cli.shared.OptionNamesTest.execute;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.AllCommands;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.Protocols;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code lockstep help TOPIC} explains every name that users write or read. */
@Tag("ci")
class HelpTopicsTest {

    private static final PrintStream NOWHERE = new PrintStream(OutputStream.nullOutputStream());
    private static final CommandLine ROOT = AllCommands.parser(new Terminal(NOWHERE, NOWHERE));
    private static final HelpTopics TOPICS = new HelpTopics(ROOT);

    @Test
    void everyOptionOfEveryCommandHasItsDescriptionAndItsCommand() {
        HelpTopics.commands(ROOT)
                .skip(1)
                .forEach(command -> command.getCommandSpec()
                        .options()
                        .forEach(option -> OptionNames.of(option)
                                .forEach(name -> assertThat(explain(name))
                                        .contains(
                                                oneLine(String.join(" ", option.description())),
                                                HelpTopics.name(command)))));
    }

    @Test
    void everyFaultHasAnExample() {
        assertThat(ListCommand.items(ListCommand.Topic.FAULTS))
                .allSatisfy(fault -> assertThat(explain(fault.name()))
                        .contains("faults." + fault.name() + " (fault)", "Example: " + fault.name() + ": {"));
    }

    @Test
    void everyBehaviourProtocolAndExperimentHasItsDescription() {
        assertThat(Stream.of(ListCommand.Topic.BEHAVIOURS, ListCommand.Topic.PROTOCOLS, ListCommand.Topic.EXPERIMENTS)
                        .flatMap(topic -> ListCommand.items(topic).stream()))
                .allSatisfy(item -> assertThat(explain(item.name())).contains(oneLine(item.description())));
    }

    @Test
    void everyMetricAndAliasHasItsDefinition() {
        List<Metric> metrics = Protocols.all().stream()
                .flatMap(protocol -> MetricRegistry.of(protocol).all().stream())
                .distinct()
                .toList();

        for (Metric metric : metrics) {
            Stream.concat(Stream.of(metric.name()), metric.aliases().stream())
                    .forEach(name -> assertThat(explain(name)).as(name).contains(oneLine(metric.definition())));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "CRASH,faults.crash (fault),goes silent",
        "seeds,--seeds (command-line option),sweep",
        "electionTimeout,options.electionTimeoutMin (option of raft),default: auto",
        "options.reads.mode,LEASE: The leader reads,default: READ_INDEX",
        "TORN_TAIL,faults.crash.disk,Power failure during a write",
        "addServer,(action of raft),Makes a server a voter",
        "raft,(protocol),heartbeatInterval",
        "undecided,checks.undecided,exits with 4",
        "progress,Clients are served while nothing disturbs,service returns",
        "client-starved,(rule of progress and liveness),for longer than the limit",
        "nodes,The number of replicas,default: 5 per group",
        "network.loss,probability,type: number",
        "faults[0].stop.timeout,faults.stop.timeout,default: 30s",
        "linearizability,linearizability (check),checks.linearizability",
        "leader-completeness,(check of raft),committed",
        "latency.p99,latency.p99 (metric,unit: "
    })
    void aTopicIsExplained(String topic, String first, String second) {
        assertThat(explain(topic)).contains(first, second);
    }

    @Test
    void aCommandShowsItsUsage() {
        assertThat(execute(0, "help baseline save")).isEqualTo(execute(0, "baseline save --help"));
        assertThat(execute(0, "help")).isEqualTo(execute(0, "--help")).contains("help TOPIC");
    }

    @Test
    void anOptionIsATopicWithItsDashes() {
        assertThat(execute(0, "help --jobs")).contains("--parallel, --jobs N", "sweep");
    }

    @Test
    void anUnknownTopicGetsSuggestions() {
        assertThat(execute(2, "help partiton")).contains("topic=partiton is unknown, did you mean partition");
    }

    @Test
    void aThirdPartyProtocolHasTopics() {
        assertThat(execute(0, "help --with ../../acceptance/src/test/resources/released/protocol.jar takeovers"))
                .contains("takeovers (metric, released-example)");
        assertThat(oneLine(execute(
                        0, "help --with ../../acceptance/src/test/resources/released/protocol.jar failoverTimeout")))
                .contains("(option of released-example) type: duration default: ");
    }

    private static String explain(String topic) {
        return oneLine(String.join(" ", TOPICS.explain(topic)));
    }

    private static String oneLine(String text) {
        return text.replace("`", "").replaceAll("\\s+", " ").strip();
    }
}
