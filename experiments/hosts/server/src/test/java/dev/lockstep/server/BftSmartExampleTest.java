package dev.lockstep.server;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.ScenarioTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.example.toyserver.SignedRegisters;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example's scenario and client against a stand-in, because BFT-SMaRt publishes no artifact. */
@Tag("full")
final class BftSmartExampleTest {
    @TempDir
    private static Path directory;

    @BeforeAll
    static void generateTheKeyAndCompileTheClient() throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1", "-dname", "CN=test"));
        command.addAll(List.of("-keystore", "EC_KeyPair_256.pkcs12", "-storepass", SignedRegisters.PASSWORD));
        command.add("-J-Dkeystore.pkcs12.keyPbeIterationCount=1");
        command.add("-J-Dkeystore.pkcs12.certPbeIterationCount=1");
        command.add("-J-Dkeystore.pkcs12.macIterationCount=1");
        assertThat(new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .start()
                        .waitFor())
                .isZero();
        String source = "../../examples/servers/bft-smart/src/main/java/org/example/servers/BftSmartMap.java";
        String[] arguments = {"-proc:none", "-cp", location(ServerClient.class), "-d", directory.toString(), source};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
    }

    private static String location(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI())
                .toString();
    }

    private static RunResult run(String... assignments) throws Exception {
        ScenarioTree scenario = ScenarioTree.parse(
                        Files.readString(Path.of("../../examples/servers/bft-smart/bft-smart.yaml")))
                .with(List.of(
                        "options.jars=['" + directory + "', '" + location(SignedRegisters.class) + "']",
                        "options.mainClass=" + SignedRegisters.class.getName(),
                        "options.properties={mapClient: " + SignedRegisters.class.getName() + "}",
                        "workload.closedLoop.thinkTime=4s",
                        "workload.closedLoop.operations.keys.count=1"));
        return Runner.run(scenario.with(List.of(assignments)).bind(), 1);
    }

    @Test
    void theScenarioPassesAndRepeats() throws Exception {
        RunResult result = run();

        assertPassed(result);
        assertThat(result.wholeRunOperationsPerSecond()).isPositive();
        assertThat(run().fingerprint()).isEqualTo(result.fingerprint());
    }

    @Test
    void quorumsThatDoNotIntersectViolateLinearizability() throws Exception {
        assertThat(run("options.variables.f=3", "workload.closedLoop.thinkTime=1s")
                        .violations()
                        .toString())
                .contains("linearizability");
    }

    @Test
    void aMissingResourceIsBadInput() {
        assertThatThrownBy(() -> run("options.resources={keys: '${host}.p12'}"))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageMatching("(?s).*options.resources.keys=node-\\d.p12 must name a file.*");
    }
}
