package dev.lockstep.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.lockstep.check.Invariant;
import dev.lockstep.scenario.notes.NoteCounts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Holds all modules to the {@link Architecture}, and shows on planted packages that each of its rules can fail. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArchitectureTest {

    private static final String PLANTED = "dev.lockstep.architecture.planted";

    private static final JavaClasses PLANTED_CLASSES = new ClassFileImporter().importPackages(PLANTED);

    private JavaClasses ourClasses = MainClasses.load();
    private final Architecture ours = new Architecture("dev.lockstep");
    private final Architecture planted = new Architecture(PLANTED);

    /** JUnit keeps the instance of a class with dynamic tests. */
    @AfterAll
    void releaseClasses() {
        ourClasses = null;
    }

    @TestFactory
    Stream<DynamicTest> dependenciesFollowTheArrowsOfTheDesign() {
        return Stream.concat(ours.arrows().stream(), ours.subpackages().stream())
                .map(rule -> DynamicTest.dynamicTest(rule.getDescription(), () -> rule.check(ourClasses)));
    }

    @TestFactory
    Stream<DynamicTest> eachProductUsesOnlyThoseThatItDeclares() {
        return Stream.of(Product.values())
                .map(product -> ours.usesOnly(product, product.dependencies()))
                .map(rule -> DynamicTest.dynamicTest(rule.getDescription(), () -> rule.check(ourClasses)));
    }

    @Test
    void aViewKnowsNoStudy() {
        ours.viewsKnowNoStudy().check(ourClasses);
    }

    @Test
    void eachPackageOfAProductExistsAndIsListedOnce() {
        assertThat(Stream.of(Product.values()).flatMap(product -> product.packages().stream()))
                .doesNotHaveDuplicates()
                .allMatch(name -> ourClasses.containPackage("dev.lockstep." + name));
    }

    /** The module path refuses two modules with the same package. */
    @Test
    void noTwoModulesShareAPackage() {
        Map<String, Set<String>> modules = new TreeMap<>();
        for (JavaClass type : ourClasses) {
            String file = type.getSource().orElseThrow().getUri().toString();
            modules.computeIfAbsent(type.getPackageName(), name -> new TreeSet<>())
                    .add(file.substring(0, file.lastIndexOf("/dev/lockstep/")));
        }

        assertThat(modules)
                .isNotEmpty()
                .allSatisfy((name, owners) -> assertThat(owners).as(name).hasSize(1));
    }

    @Test
    void anUndeclaredDependencyOnAProductIsFound() {
        ArchRule rule = ours.usesOnly(Product.BUG_SEARCH, List.of(Product.RUN));

        assertThat(rule.evaluate(ourClasses).getFailureReport().getDetails())
                .anyMatch(line -> line.contains("dev.lockstep.sweep.Seeds"));
    }

    /** Without a count of its own, a check can pass although nothing in the run could have violated it. */
    @Test
    void everyInvariantReportsWhatItExamined() {
        // the parts of raft-safety and pbft-safety are counted by the whole
        List<String> parts = List.of("RaftInvariant", "PbftInvariant");

        assertThat(ourClasses.stream().filter(type -> type.isAssignableTo(Invariant.class) && !type.isInterface()))
                .hasSizeGreaterThan(30)
                .filteredOn(type -> type.getClassHierarchy().stream()
                        .noneMatch(owner -> parts.contains(owner.getSimpleName())
                                || owner.tryGetMethod("examined").isPresent()))
                .isEmpty();
    }

    /** Stored rows are no runs, so a comparison of two directories reads their notes itself. */
    @Test
    void onlyTheLogOfRunsCountsNotes() {
        assertThat(ourClasses.get(NoteCounts.class).getConstructorCallsToSelf())
                .extracting(call -> call.getOriginOwner().getSimpleName())
                .containsOnly("RunLog", "StoredNotes");
    }

    @Test
    void noCommandOfAStudyCollectsItsOwnRuns() {
        assertThat(ourClasses.stream().filter(type -> type.getPackageName().equals("dev.lockstep.cli.study")))
                .isNotEmpty()
                .flatExtracting(JavaClass::getConstructorCallsFromSelf)
                .extracting(call -> call.getTargetOwner().getSimpleName())
                .doesNotContain("RunLog", "UndecidedRuns");
    }

    @TestFactory
    Stream<DynamicTest> theRulesOfTheHouseHold() {
        return Stream.of(
                        ours.everyPackageHasItsPlace(),
                        ours.noCycles(),
                        ours.noNestedCycles(),
                        ours.noCyclesWithSubpackages(Architecture.ABOVE_THEIR_SUBPACKAGES),
                        ours.theGuestJvmIsBelowItsApi(),
                        ours.jqwikIsOptional(),
                        ours.recordReflectionIsShared(),
                        ours.noMutableStatics(),
                        ours.noPublicArrays(),
                        ours.everyPackageIsNullMarked(),
                        ours.classesAreFinal())
                .map(rule -> DynamicTest.dynamicTest(rule.getDescription(), () -> rule.check(ourClasses)));
    }

    @Test
    void theSubpackagesOfScenarioDependOnEachOtherOneWay() {
        ours.layers(
                        "scenario",
                        List.of(
                                "faults",
                                "syntax",
                                "defaults",
                                "settings",
                                "progress",
                                "notes",
                                "real",
                                "liveness",
                                "checks",
                                "results",
                                "engine"))
                .check(ourClasses);
    }

    @Test
    void theScenarioModelDoesNotDependOnItsExecution() {
        ours.onlyFacadesExecuteScenarios(List.of("Run", "Runner", "RealRun", "Regression", "Prediction", "RealResult"))
                .check(ourClasses);

        assertThat(ours.onlyFacadesExecuteScenarios(List.of("Run"))
                        .evaluate(ourClasses)
                        .hasViolation())
                .isTrue();
    }

    @Test
    void noCycleOfPackagesGoesThroughAScenarioOrItsPlan() {
        ours.noCycleOfPackagesThrough("scenario.Scenario").check(ourClasses);
        ours.noCycleOfPackagesThrough("scenario.Plan").check(ourClasses);
    }

    @Test
    void aCycleThroughAClassIsFound() {
        assertThat(failures(planted.noCycleOfPackagesThrough("kernel.Clock")))
                .anyMatch(line -> line.contains("ClockedContract"));
    }

    @Test
    void theClassesOfAllModulesAreSeen() {
        assertThat(ourClasses.stream().map(JavaClass::getPackageName).distinct())
                .contains("dev.lockstep.kernel", "dev.lockstep.network", "dev.lockstep.raft", "dev.lockstep.cli");
    }

    @Test
    void aClassThatNeedsJqwikIsFoundOutsideOfPropertyTests() {
        ArchRule rule = new Architecture("elsewhere").jqwikIsOptional();

        assertThat(rule.evaluate(ourClasses).getFailureReport().getDetails())
                .anyMatch(line -> line.contains("LockstepDomain"));
    }

    @Test
    void aProtocolThatSeesTheNetworkIsFound() {
        assertThat(brokenArrows()).anyMatch(line -> line.contains("PeekingNode") && line.contains("DelayingNetwork"));
    }

    @Test
    void aNetworkThatSeesAProtocolIsFound() {
        assertThat(brokenArrows()).anyMatch(line -> line.contains("ProtocolAwareNetwork"));
    }

    @Test
    void aContractThatSeesTheKernelIsFound() {
        assertThat(brokenArrows()).anyMatch(line -> line.contains("ClockedContract"));
    }

    @Test
    void whatFollowsTheArrowsIsNotReported() {
        assertThat(brokenArrows()).noneMatch(line -> line.contains("in (Clock.java"));
    }

    @Test
    void aPackageWithoutAPlaceIsFound() {
        assertThat(failures(planted.everyPackageHasItsPlace())).anyMatch(line -> line.contains("Helper"));
    }

    @Test
    void aCycleIsFound() {
        assertThat(failures(planted.noCycles())).anyMatch(cycle -> cycle.contains("kernel") && cycle.contains("node"));
    }

    @Test
    void aDependencyOnAHigherSubpackageIsFound() {
        List<String> layers = new ArrayList<>(Architecture.EXPLORE_LAYERS);
        Collections.swap(layers, layers.indexOf("guided"), layers.indexOf("generate"));
        ArchRule rule = ours.layers("explore", layers);

        assertThat(rule.evaluate(ourClasses).getFailureReport().getDetails())
                .anyMatch(line -> line.contains("explore.guided.") && line.contains("explore.generate."));
    }

    @Test
    void aDependencyOnAHigherNestedPackageIsFound() {
        List<String> layers = new ArrayList<>(Architecture.GUEST_LAYERS);
        Collections.swap(layers, layers.indexOf("net.guest"), layers.indexOf("net"));

        assertThat(ours.layers("threads", layers)
                        .evaluate(ourClasses)
                        .getFailureReport()
                        .getDetails())
                .isNotEmpty()
                .allMatch(line -> line.contains("threads.net.guest."));
    }

    @Test
    void aCycleOfNestedPackagesIsFound() {
        ArchRule rule = new Architecture("dev.lockstep.architecture").noNestedCycles();

        assertThat(failures(rule)).anyMatch(cycle -> cycle.contains("kernel") && cycle.contains("node"));
    }

    @ParameterizedTest
    @FieldSource("dev.lockstep.architecture.Architecture#ABOVE_THEIR_SUBPACKAGES")
    void aCycleWithSubpackagesIsFoundUnlessItIsExempt(String type) {
        ArchRule rule = ours.noCyclesWithSubpackages(without(Architecture.ABOVE_THEIR_SUBPACKAGES, type));
        String parent = "dev.lockstep." + type.substring(0, type.lastIndexOf('.'));

        assertThat(rule.evaluate(ourClasses.that(JavaClass.Predicates.resideInAPackage(parent + "..")))
                        .hasViolation())
                .isTrue();
    }

    @Test
    void aSubpackageWithoutALayerIsFound() {
        ArchRule rule = ours.layers("explore", without(Architecture.EXPLORE_LAYERS, "exhaustive"));

        assertThat(rule.evaluate(ourClasses).getFailureReport().getDetails())
                .isNotEmpty()
                .allMatch(line -> line.contains("explore.exhaustive."));
    }

    @Test
    void recordReflectionOutsideOfRecordClassIsFound() {
        assertThat(failures(planted.recordReflectionIsShared()))
                .singleElement()
                .asString()
                .contains("Helper");
    }

    @Test
    void aMutableStaticIsFound() {
        assertThat(failures(planted.noMutableStatics()))
                .singleElement()
                .asString()
                .contains("callsSoFar");
    }

    @Test
    void aPublicArrayIsFound() {
        assertThat(failures(planted.noPublicArrays()))
                .singleElement()
                .asString()
                .contains("DELAYS");
    }

    @Test
    void aPackageThatIsNotNullMarkedIsFound() {
        assertThat(failures(planted.everyPackageIsNullMarked()))
                .singleElement()
                .asString()
                .contains("Helper");
    }

    @Test
    void aClassThatIsOpenByAccidentIsFound() {
        assertThat(failures(planted.classesAreFinal()))
                .singleElement()
                .asString()
                .contains("ClockedContract");
    }

    private static List<String> without(List<String> all, String omitted) {
        return all.stream().filter(name -> !name.equals(omitted)).toList();
    }

    private List<String> brokenArrows() {
        return planted.arrows().stream()
                .flatMap(rule -> failures(rule).stream())
                .toList();
    }

    private List<String> failures(ArchRule rule) {
        return rule.evaluate(PLANTED_CLASSES).getFailureReport().getDetails();
    }
}
