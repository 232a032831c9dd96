package dev.lockstep.instrument;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.hunt.Finding;
import dev.lockstep.explore.hunt.Hunt;
import dev.lockstep.explore.hunt.HuntListener;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.Hunter;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.explore.hunt.Trail;
import dev.lockstep.explore.store.CoverageFile;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Capsule;
import dev.lockstep.sweep.Seeds;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BranchCoverageTest {

    private final ClassLoader usual = Thread.currentThread().getContextClassLoader();

    @TempDir
    Path directory;

    private boolean isClassFileCorrupted;

    @BeforeEach
    void addProtocol() throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(
                services.resolve(Protocol.class.getName()),
                CountedProtocol.class.getName() + "\n" + PatternProtocol.class.getName());
        Thread.currentThread()
                .setContextClassLoader(
                        new URLClassLoader(new URL[] {directory.toUri().toURL()}, usual) {
                            @Override
                            public InputStream getResourceAsStream(String name) {
                                return isClassFileCorrupted && name.endsWith("Server.class")
                                        ? new ByteArrayInputStream(new byte[3])
                                        : super.getResourceAsStream(name);
                            }
                        });
    }

    @AfterEach
    void removeProtocol() {
        Thread.currentThread().setContextClassLoader(usual);
        CountedProtocol.failsByField = false;
        CountedProtocol.FAILS_BY_ARRAY[0] = false;
    }

    @Test
    void onlyTheDecisionsOfNodeCodeCountAsBranches() {
        CoverageSummary.Branches branches = explore("{}", List.of()).coverage().branches();

        assertThat(branches.total()).isEqualTo(8);
        // the static initializer has taken the other branch of sign
        assertThat(branches.unreached())
                .map(name -> name.replaceFirst("dev/lockstep/instrument/CountedProtocol.java:\\d+ ", ""))
                .containsExactly("sign 1/2", "start 2/2", "shout 1/2", "shout 2/2", "receive 1/2");
    }

    @Test
    void patternsAreCoveredAndTheirPrimitiveComponentsAreNoBranches() {
        Scenario scenario = Scenario.fromYaml("{protocol: patterns, nodes: 2, clients: 0, duration: 1s}");

        Hunt hunt = explore(scenario, List.of());

        assertThat(hunt.findings())
                .map(finding -> finding.capsule().violation())
                .isEmpty();
        assertThat(hunt.coverage().notes()).isEmpty();
        assertThat(hunt.coverage().assertions().reached()).containsExactly("a note counts");
        // STOP, the way past the other nested patterns, and both outcomes of the last one
        assertThat(hunt.coverage().branches().unreached())
                .map(name -> name.replaceFirst(".*:\\d+ ", ""))
                .containsExactly("weight 4/4", "weight 1/3", "weight 1/2", "weight 2/2");
    }

    @Test
    void whatWasNeverReachedIsListed() {
        CoverageSummary coverage = explore("{}", List.of()).coverage();

        assertThat(coverage.assertions().reached()).containsExactly("a message arrives", "a ping arrives");
        assertThat(coverage.assertions().unreached()).containsExactly("a message is late", "a server shouts");
        assertThat(coverage.messages().unreached()).containsExactly("Shout");
        assertThat(coverage.options().unreached()).containsExactly("mode=LOUD");
        assertThat(coverage.neverVaried()).containsExactly("limit=3");
        assertThat(coverage.faults().reached()).containsExactly("pause");
        assertThat(coverage.faults().unreached()).contains("crash", "oneWay");
    }

    @Test
    void savedCoverageMergesInAnyOrder() {
        Path huntFile = directory.resolve("hunt-counted.json");
        CoverageSummary loud = explore("{mode: LOUD, limit: 9}", List.of()).coverage();
        CoverageFile.write(explore("{}", List.of()).coverage(), huntFile);
        CoverageSummary quiet = CoverageFile.addTo(Trail.NONE, huntFile).hunt().coverage();

        CoverageSummary both = quiet.plus(loud);

        assertThat(both).isEqualTo(loud.plus(quiet));
        assertThat(both.branches().unreached()).hasSize(2);
        assertThat(both.assertions().unreached()).containsExactly("a message is late");
        assertThat(both.neverVaried()).isEmpty();
    }

    @Test
    void aPrefixRestrictsTheBranchesAndStartsTheirCountAgain() {
        CoverageSummary all = explore("{}", List.of()).coverage();
        CoverageSummary server = explore("{}", List.of(CountedProtocol.class.getName() + "$Server"))
                .coverage();

        assertThat(server.branches().total()).isEqualTo(6);
        assertThat(all.plus(server)).isEqualTo(server);
        assertThatThrownBy(() -> explore("{}", List.of("org.absent")))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContainingAll("--cover org.absent must", "dev.lockstep.instrument");
    }

    @Test
    void aFailureHasTheSameCapsuleWithAndWithoutInstrumentation() {
        Hunt covered = explore("{mode: LOUD, limit: 0}", List.of());
        Hunt plain = explore("{mode: LOUD, limit: 0}", null);

        assertThat(covered.coverage().notes()).isEmpty();
        assertThat(plain.coverage().branches()).isNull();
        assertThat(capsules(covered)).hasSize(1).isEqualTo(capsules(plain));
    }

    @Tag("ci")
    @Test
    void aFailedRunWithRoundsKeepsTheBranchCoverage() {
        Scenario scenario = Scenario.fromYaml("{protocol: raft}");
        Pins pins = new Pins(List.of("eventLimit=3000"));

        Hunt hunt = run(new HuntPlan(scenario, pins, StrategyName.ROUNDS, Seeds.range(1, 1), null, 1, 0, 1));

        assertThat(hunt.findings()).hasSize(1);
        assertThat(hunt.coverage().notes()).isEmpty();
    }

    @Test
    void aBugThatAStaticFieldEnablesIsStillFound() {
        CountedProtocol.failsByField = true;

        assertFailsWithoutCoverage("CountedProtocol.failsByField was changed");
    }

    @Test
    void aBugThatHiddenStaticStateEnablesIsStillFound() {
        CountedProtocol.FAILS_BY_ARRAY[0] = true;

        assertFailsWithoutCoverage("seed 1 ran differently");
    }

    @Test
    void explorationContinuesIfAClassCannotBeInstrumented() {
        isClassFileCorrupted = true;

        Hunt hunt = explore("{}", List.of());

        assertThat(hunt.runs()).isEqualTo(3);
        assertThat(hunt.coverage().branches()).isNull();
        assertThat(hunt.coverage().notes()).singleElement().asString().contains("cannot be instrumented");
        assertThat(hunt.coverage().assertions().unreached()).containsExactly("a message is late");
    }

    private static void assertFailsWithoutCoverage(String reason) {
        Hunt hunt = explore("{}", List.of());

        assertThat(hunt.findings()).map(Finding::times).containsExactly(3L);
        assertThat(hunt.coverage().branches()).isNull();
        assertThat(hunt.coverage().notes()).singleElement().asString().contains(reason);
    }

    private static List<Capsule> capsules(Hunt hunt) {
        return hunt.findings().stream().map(Finding::capsule).toList();
    }

    private static Hunt explore(String options, List<String> cover) {
        Scenario scenario = Scenario.fromYaml("{protocol: counted, nodes: 2, clients: 0, duration: 1s, options: "
                + options + ", faults: [{pause: {node: 0, at: 100ms, lasts: 100ms}}]}");
        return explore(scenario, cover);
    }

    private static Hunt explore(Scenario scenario, List<String> cover) {
        return run(new HuntPlan(
                scenario, new Pins(List.of()), StrategyName.RANDOM, Seeds.range(1, 3), null, 1, 0, 2, cover, null));
    }

    private static Hunt run(HuntPlan plan) {
        HuntListener silent = new HuntListener() {
            @Override
            public void ran(Hunt soFar) {}

            @Override
            public void found(Finding finding) {}
        };
        return Hunter.of(plan, Trail.NONE, silent).run();
    }
}
