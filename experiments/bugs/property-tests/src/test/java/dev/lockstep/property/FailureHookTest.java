package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.shrink.WorkloadSimplifier;
import dev.lockstep.store.Capsule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailureHookTest {

    @TempDir
    private Path folder;

    @Tag("ci")
    @Test
    void whatFailsAlwaysShrinksToAnUneventfulRun() throws IOException {
        PropertyRun run = run(Broken.Always.class);

        assertThat(run.failure().orElseThrow())
                .isInstanceOf(ViolationError.class)
                .hasMessageMatching("violation of answer-limit at event .*: answer number 10");
        Capsule capsule = Capsule.read(onlyFile());
        assertThat(capsule.faults().faults()).isEmpty();
        assertThat(capsule.seed()).isZero();
        assertThat(capsule.resolvedScenario().nodes()).isEqualTo(3);
        assertThat(capsule.resolvedScenario().clients()).isEqualTo(1);
        assertThat(capsule.resolvedScenario().workload()).isEqualTo(WorkloadSimplifier.PLAIN);
        assertThat(capsule.resolvedScenario().network()).isEqualTo(NetworkConfig.defaults());
        assertThat(run.linesInMaven()).isLessThanOrEqualTo(40);
        assertThat(run.lines().get(0)).startsWith("Always.tenAnswersAreTooMany failed: violation of answer-limit");
        assertThat(run.lines().get(1)).matches("saved .*unshrunk.*json .until shrinking ends.");
        assertLastLinesSayWhatIsLeftAndHowToReplayIt(run.lines());
    }

    private void assertLastLinesSayWhatIsLeftAndHowToReplayIt(List<String> lines) throws IOException {
        assertThat(lines).anyMatch(line -> line.matches("faults   none( of \\d+ left after shrinking)?"));
        assertThat(lines.get(lines.size() - 4)).as("the end of the story").contains("answer-limit is violated");
        assertThat(lines.get(lines.size() - 3)).isEqualTo("capsule  " + onlyFile());
        Path picture = Path.of(onlyFile().toString().replaceFirst("json$", "html"));
        assertThat(lines.get(lines.size() - 2)).isEqualTo("picture  " + picture);
        assertThat(Iterables.getLast(lines).replace("\"", ""))
                .matches("replay   .*lockstep (--with .+ )?replay .+")
                .endsWith(" replay " + onlyFile());
        assertThat(picture).exists();
    }

    @Tag("ci")
    @Test
    void whatExceedsFortyLinesIsOnlyInTheReport() {
        PropertyRun run = run(Broken.Verbose.class);

        Path report = folder.resolve("Verbose.failsAtLength/report.txt");
        assertThat(run.linesInMaven()).isLessThanOrEqualTo(40);
        assertThat(run.printed()).contains("report   " + report, "sample   0", "more lines in the report");
        assertThat(run.lines()).filteredOn(line -> line.startsWith("replay ")).hasSize(4);
        Throwable failure = run.failure().orElseThrow();
        assertThat(failure).hasMessageContaining("IllegalStateException: line 0");
        assertThat(failure.getStackTrace()[0].getMethodName()).isEqualTo("failsAtLength");
        assertThat(report).content().contains("at 50ms", "line 0\n".repeat(100), "the root cause", "at net.jqwik");
    }

    @Tag("ci")
    @Test
    void shrinkingAttemptsPrintNothingAndStandardOutputHasNoReportOfJqwik() {
        PropertyRun run = run(Broken.UndecidedWhileShrinking.class);

        assertThat(run.failure().orElseThrow()).hasMessageContaining("UNDECIDED");
        assertThat(run.printed())
                .startsWith("UndecidedWhileShrinking.seedsAreSmall failed")
                .doesNotContain("tries = ");
    }

    @Test
    void unfinishedShrinkingIsReportedWithTheCommandThatContinuesIt() throws IOException {
        List<String> lines = run(Broken.Unshrunk.class).lines();

        String command = " shrink " + onlyFile();
        assertThat(lines)
                .anyMatch(line -> line.endsWith("; shrinking did not finish"))
                .anyMatch(line -> line.startsWith("continue ") && line.endsWith(command));
    }

    @Test
    void aPropertySaysThatItsKindsExcludeByzantineFaults() {
        assertThat(run(Broken.OnlyCrashes.class).printed())
                .contains("note: no Byzantine faults were generated", "add FaultKind.OTHER");
    }

    @Tag("ci")
    @Test
    void fieldsCanBeFixedAndWhatIsDrawnIsCounted() {
        PropertyRun run = run(Broken.FixedAndCounted.class);

        assertThat(run.failure()).isEmpty();
        assertThat(run.printed()).contains("kinds of faults", "actions");
    }

    @Tag("ci")
    @Test
    void shrinkingKeepsToTheCheckThatWasBrokenFirst() throws IOException {
        run(Broken.TwoFlaws.class);

        Capsule capsule = Capsule.read(onlyFile());
        assertThat(capsule.violation().invariant()).isEqualTo("answer-limit");
        assertThat(capsule.faults().size()).isEqualTo(3);
    }

    @Test
    void aFolderThatCannotBeWrittenIsSaidInPlaceOfTheCommand() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "in the way");

        PropertyRun run = PropertyRun.of(Broken.Always.class, file);

        assertThat(run.failure().orElseThrow()).isInstanceOf(ViolationError.class);
        assertThat(run.lines()).anyMatch(line -> line.matches("no capsule: file=.*cannot be written.*"));
        assertThat(run.printed()).as("nothing is abridged without a file").contains("no report: ", "Sample");
    }

    @Test
    void aRunThatCannotBeRepeatedIsSaidToBeSo() throws IOException {
        PropertyRun run = run(Broken.Unsteady.class);

        assertThat(Iterables.getLast(run.lines()))
                .startsWith("no capsule: no check failed when the same scenario and seed ran again");
        assertThat(files()).isEmpty();
    }

    @Test
    void anUnknownProtocolFailsAtOnceAndSaysWhichThereAre() throws IOException {
        PropertyRun run = run(Broken.Unregistered.class);

        assertThat(run.failure().orElseThrow())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("protocol=paxos must be one of: " + Protocols.names());
        assertThat(run.printed()).contains("tries = 0 ");
        assertThat(files()).isEmpty();
    }

    @Test
    void aScenarioWithoutAProtocolSaysWhereToNameOne() {
        assertThat(run(Broken.NoProtocol.class).failure().orElseThrow())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("@ForAll @Simulated(protocol = ")
                .hasMessageEndingWith("one of: " + Protocols.names());
    }

    @Test
    void aRunThatIsTooShortForWhatItIsToShowIsRefused() {
        assertThat(run(Broken.TooShort.class).failure().orElseThrow())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("duration=10s must be at least 12s with recovery=8s");
    }

    @Test
    void propertiesThatUseNothingOfLockstepAreLeftAlone() throws IOException {
        PropertyRun run = run(Broken.Foreign.class);

        assertThat(run.failure().orElseThrow()).hasMessageContaining("to be less than");
        assertThat(run.printed()).contains("number: 1000").doesNotContain("capsule", "faults");
        assertThat(files()).isEmpty();
    }

    @Test
    void whatFailsForReasonsOfItsOwnIsOnlyShrunk() throws IOException {
        PropertyRun run = run(Broken.OwnAssertion.class);

        assertThat(run.printed()).contains("sample   ").doesNotContain("capsule");
        assertThat(folder.resolve("OwnAssertion.plansAreShort/report.txt"))
                .content()
                .contains("Shrunk sample", "Original sample");
        assertThat(files()).isEmpty();
    }

    @Tag("ci")
    @Test
    void anAssertionOfThePropertyItselfLeavesTheRunThatItIsAbout() throws IOException {
        PropertyRun run = run(Broken.OwnAssertionOfARun.class);

        Capsule capsule = Capsule.read(onlyFile());
        assertThat(capsule.showsAssertion()).isTrue();
        assertThat(capsule.faults().size()).as("shrunk").isEqualTo(3);
        assertThat(capsule.violation().detail()).endsWith("to be less than 3 but was 3");
        assertThat(capsule.replay(ProgressListener.NONE).differences()).isEmpty();
        assertThat(Iterables.getLast(run.lines()))
                .startsWith("replay   ")
                .contains(onlyFile().toString());
    }

    @Tag("ci")
    @Test
    void anAssertionAboutTwoRunsLeavesBoth() throws IOException {
        PropertyRun run = run(Broken.TwoRuns.class);

        assertThat(files()).hasSize(2);
        assertThat(run.lines()).filteredOn(line -> line.startsWith("replay ")).hasSize(2);
    }

    @Test
    void aPropertyWhoseTriesAreAllDiscardedFails() {
        assertThat(run(Broken.Discarded.class).failure().orElseThrow())
                .hasMessageContaining("too few tries: discarded 1 try");
    }

    @Tag("ci")
    @Test
    void aPassingPropertyPrintsWhatItCheckedAndWritesNoFile() throws IOException {
        PropertyRun run = run(Broken.Holds.class);

        assertThat(run.failure()).isEmpty();
        assertThat(run.printed())
                .containsPattern("not enabled: .*linearizability")
                .containsPattern("left out: .*enumerated, mutated runs \\(only in explore\\)")
                .doesNotContain("capsule");
        assertThat(run.printed().lines()).hasSizeLessThanOrEqualTo(5);
        assertThat(files()).isEmpty();
    }

    @Tag("ci")
    @Test
    void anOptionalPartOfACheckPassesInTheRunsThatHaveIt() {
        PropertyRun run = run(Broken.OptionalChecks.class);

        assertThat(run.failure()).isEmpty();
        assertThat(run.printed()).containsPattern("passed +leader-has-followers \\(1 run\\), ");
    }

    private PropertyRun run(Class<?> properties) {
        return PropertyRun.of(properties, folder);
    }

    private Path onlyFile() throws IOException {
        return Iterables.getOnlyElement(files());
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> paths = Files.walk(folder)) {
            return paths.filter(path -> path.toString().endsWith(".json")).toList();
        }
    }
}
