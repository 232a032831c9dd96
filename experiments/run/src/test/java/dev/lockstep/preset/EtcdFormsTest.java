package dev.lockstep.preset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EtcdFormsTest {

    private static ScenarioTree tree(String settings) {
        return ScenarioTree.parse("preset: etcd-3.4\nsettings: " + settings);
    }

    private static Record expected(int electionMillis) {
        return tree("{pre-vote: true, election-timeout: " + electionMillis + "}")
                .bind()
                .options();
    }

    private static void assertRead(ScenarioTree tree) {
        List<String> change = List.of("settings.election-timeout=3000");
        Scenario scenario = tree.bind();

        assertThat(scenario.options()).isEqualTo(expected(5000));
        assertThat(List.of(tree, ScenarioTree.of(scenario)))
                .extracting(source -> source.with(change).bind().options())
                .containsOnly(expected(3000));
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "[/usr/bin/etcd, --election-timeout=900, -pre-vote, --election-timeout, 5000]",
                "etcd --name a \\ --election-timeout 5000 \\ --pre-vote=1",
                "k3s server --etcd-arg pre-vote --etcd-arg=election-timeout=5000",
                "{args: ['etcd --pre-vote --election-timeout=$(T)'], command: [sh, -c], env: [{name: T, value: 5000}]}",
                "{command: [bash, -euxc, 'A=1 ETCD_ELECTION_TIMEOUT=5000 ETCD_PRE_VOTE=true etcd']}",
                "{command: [sh, -c, 'export ETCD_ELECTION_TIMEOUT=5000&&etcd --pre-vote']}",
                "{image: {repository: bitnami/etcd, tag: 3.4.1}, configuration: \"pre-vote: true\\n\", extraEnvVars: [{name: ETCD_ELECTION_TIMEOUT, value: 5000}]}",
                "{x-e: &e {ETCD_PRE_VOTE: 1}, services: {kv: {image: 'etcd:3.4', environment: *e, command: [--election-timeout=5000]}}}",
                "{token: x, etcd-arg: [election-timeout=5000, --pre-vote=true]}",
                "{etcd: {local: {extraArgs: {election-timeout: '5000', pre-vote: 'true'}}}}",
                "{extraArgs: [{name: election-timeout, value: '5000'}], pre-vote: true}",
                "{services: {etcd1: {environment: {ETCD_PRE_VOTE: true}, command: etcd --election-timeout 5000}}}"
            })
    void pastedFormsEqualPlainSettings(String settings) {
        assertRead(tree(settings));
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"""
        # the member's timers
        #ETCD_HEARTBEAT_INTERVAL="7"
        ETCD_SNAPSHOT_COUNT=
        export ETCD_ELECTION_TIMEOUT="5000" # it's slow
        ETCD_PRE_VOTE = 'true'
        """, """
        [member]
        ETCD_ROOT_PASSWORD=a'b;c
        ETCD_ELECTION_TIMEOUT=5000
        ETCD_PRE_VOTE=true
        """, """
        FLAGS=(--pre-vote --election-timeout=5000)
        exec etcd "${FLAGS[@]}"
        """, """
        [Service]
        Environment=ETCD_SNAPSHOT_COUNT=7
        ExecStart=/usr/bin/etcd --heartbeat-interval=7
        # the drop-in
        [Service]
        Environment=
        ExecStart=
        ExecStart=/usr/bin/etcd --pre-vote --election-timeout=5000
        """, """
        #!/bin/sh
        OPTS="--pre-vote --name a"
        exec etcd $OPTS \\
          --election-timeout ${TIMEOUT:-5000} >log 2>&1
        """, """
        [Unit]
        Description=the cluster's store
        [Service]
        Environment="ETCD_PRE_VOTE=true" "GOGC=50"
        ExecStart=/usr/bin/etcd \\
          --election-timeout=5000
        """, """
        apiVersion: v1
        kind: Service
        ---
        apiVersion: v1
        kind: Pod
        metadata: {annotations: {previous: --election-timeout=900}}
        spec:
          containers:
          - {name: backup, args: [--heartbeat-interval=7]}
          - name: etcd
            command: [etcd, --pre-vote]
            args: [--election-timeout=5000]
            livenessProbe: {exec: {command: [etcdctl, --command-timeout=1s]}}
        """})
    void filesAreReadAsSavedAndStoredWithTheScenario(String text, @TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("member.conf"), "\uFEFF" + text.replace("\n", "\r\n"));
        ScenarioTree tree = tree("member.conf").readFrom(directory.resolve("scenario.yaml"));

        assertRead(tree);
        assertThat(ScenarioTree.of(Presets.redacted(tree.toSelfContainedJson(), "etcd-3.4"))
                        .bind())
                .isEqualTo(tree("|\n" + text.indent(2)).bind());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {tuning: [election-timeout=5000]} | settings.tuning contains election-timeout
        [--pre-vote, false] | --pre-vote=false
        etcd --election-timeout=$T | election-timeout="$T" must be
        {env: [{name: ETCD_PRE_VOTE, valueFrom: {}}]} | valueFrom
        {env: {ETCD_PRE_VOTE: true}, args: [--pre-vote]} | given twice
        {etcd1: {args: [--pre-vote]}, etcd2: {args: [--pre-vote=false]}} | given twice
        {containers: [{name: a}, {name: b}]} | one named etcd
        {environment: {ETCD_PRE_VOTE: null}} | from the shell
        {environment: [ETCD_PRE_VOTE]} | must have a value
        {environment: [ELECTION_TIMEOUT=5000, ETCD_NAME=a]} | must be ETCD_ELECTION_TIMEOUT
        "[Service]\\nExecStart=etcd\\n --pre-vote" | backslash at the end of the line before --pre-vote
        ETCD_NAME="a | must close the quote
        missing.env | settings=missing.env must be a readable file
        """)
    void whatCannotBeReadIsRejectedByName(String settings, String message) {
        assertThatThrownBy(tree(settings)::bind)
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {etcd-arg: [election-timeout=5000]} | k3s also sets heartbeat-interval=500, snapshot-count
        [--config-file=etcd.yaml] | config-file were not read
        {containers: [{image: 'registry.k8s.io/etcd:3.6.4-0'}]} | the image is etcd 3.6
        [--initial-cluster=a=u] | nodes=1 is taken from initial-cluster
        {image: {repository: bitnami/etcd, tag: 3.6.1}} | the image is etcd 3.6
        {extraEnvVarsCM: tuning} | extraEnvVarsCM were not read
        [--max-learners=2] | a setting of etcd 3.6
        [--election-timout=2] | did you mean election-timeout?
        """)
    void settingsThatMayBeIncompleteAreNoted(String settings, String note) {
        assertThat(tree(settings).with(List.of("settings.pre-vote=true")).bind().notes())
                .anyMatch(line -> line.contains(note));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ETCD_ROOT_PASSWORD=a;hunter2=b",
                "ETCD_ROOT_PASSWORD='a --hunter2'",
                "etcd --discovery-password hunter2 -uroot:hunter2",
                "{env: [{name: KEY, value: \"-----BEGIN KEY-----\\nhunter2==\\n\"}]}",
                "{image: 'hunter2/etcd:3.4.1', auth: {rootPassword: hunter2}}"
            })
    void ignoredValuesAreNeitherStoredNorNoted(String settings) {
        ScenarioTree tree = tree(settings);

        assertThat(Presets.redacted(tree.toJson(), "etcd-3.4") + " "
                        + ScenarioTree.of(tree.bind()).toJson())
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"etcd --password=hunter2'", "password: *hunter2", "password: !hunter2 a", "{\"a\": hunter2]"})
    void errorsDoNotRepeatIgnoredValues(String text) {
        assertThatThrownBy(tree("|\n  " + text)::bind)
                .isInstanceOf(InvalidInputException.class)
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--initial-cluster a=u,b=v --initial-cluster-state existing", "--initial-cluster a=u"})
    void membersMayHaveJoinedAfterThoseListed(String settings) {
        assertThat(tree(settings + "\nnodes: 3").bind().nodes()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"3.7, 3.6", "3.10, 3.6", "4, 3.6", "v3.5.21, 3.5", "3.3, 3.4"})
    void anotherVersionSuggestsTheNearestPreset(String version, String nearest) {
        assertThatThrownBy(() -> Scenario.fromYaml("preset: etcd-" + version))
                .hasMessageContaining("did you mean etcd-" + nearest);
    }
}
