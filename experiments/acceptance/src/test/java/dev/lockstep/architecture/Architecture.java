package dev.lockstep.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.common.graph.Traverser;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.dependencies.SliceRule;
import dev.lockstep.node.RecordClass;
import dev.lockstep.threads.substitution.Replaces;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The arrows of the design between packages, and a few rules of the house, below one base package.
 *
 * <p>Each package outside the experiments module has a line that names what it may depend on, so a new package needs a
 * decision here. Each package under {@code experiments} instead belongs to a {@link Product}.
 */
final class Architecture {

    /** Rewriting, defining and reflecting on classes call each other, so they share a layer. */
    static final List<String> GUEST_LAYERS = List.of(
            "substitution",
            "scheduler",
            "jdk.rewritten",
            "files",
            "jdk",
            "security",
            "net.guest",
            "net",
            "http",
            "process",
            "management",
            "loader defined reflection",
            "guest");

    static final List<String> EXPLORE_LAYERS =
            List.of("generate", "enumerate", "corpus", "rounds", "guided", "exhaustive", "hunt", "store");

    /** The classes that may use subpackages which use their package in turn, because neither side can move. {@code *} is any class. */
    static final List<String> ABOVE_THEIR_SUBPACKAGES = List.of(
            // They assemble the clients, checks and measures, which use the documented options and events. The manual
            // has users copy
            // the package and register its RaftProtocol or PbftProtocol.
            "raft.RaftProtocol",
            "pbft.PbftProtocol",
            // They start the guests, which call the documented ServerClient. Branch counters take a protocol's package
            // for all of its code.
            "server.ServerProtocol",
            "server.NodeLauncher",
            // The documented Runner calls the engine, which takes the documented Scenario.
            "scenario.*",
            // The documented ClientMeasure calls the code that creates its results, such as LatencySummary.
            "measure.*");

    private final String base;
    private final Map<String, List<String>> arrows = new LinkedHashMap<>();

    /** The rules for the packages right below {@code base}. */
    Architecture(String base) {
        this.base = base;
        // sim-kernel sees nobody
        arrow("application");
        arrow("random");
        arrow("node", "random");
        arrow("host", "hosting", "node", "random");
        arrow("check", "hosting", "host", "node", "random");
        arrow("protocol", "check", "host", "node", "random");
        arrow("model", "check", "protocol", "node");
        arrow("byzantine", "protocol", "check", "node", "random");
        arrow("testing", "machine", "protocol", "host", "node", "random");
        arrow("trace", "check", "host", "node", "random");
        arrow("machine", "host", "node", "random");
        arrow("kernel", "machine", "hosting", "protocol", "check", "trace", "host", "node", "random");
        arrow("hosting", "node", "random");
        arrow("realtime", "machine", "check", "hosting", "host", "node", "random");
        arrow("library", "node");
        arrow("threads", "library", "application", "machine", "hosting", "protocol", "check", "host", "node", "random");
        arrow("bft", "replication", "flow", "byzantine", "protocol", "check", "host", "node", "random");
        arrow("replication", "flow", "hosting", "protocol", "check", "host", "node", "random");
        arrow("flow", "protocol", "node");
        // network-models never sees a protocol, nor what carries out its decisions
        arrow("data", "library", "node", "random");
        arrow("network", "byzantine", "check", "data", "protocol", "host", "node", "random");
        arrow("fault", "byzantine", "network", "data", "protocol", "host", "node", "random");
        // protocols never see network-models, nor what runs them
        arrow("statemachine", "protocol", "node", "random");
        arrow("raft", "flow", "statemachine", "byzantine", "protocol", "check", "host", "node", "random");
        arrow("pbft", "bft", "flow", "statemachine", "byzantine", "protocol", "check", "host", "node", "random");
        arrow("gossip", "flow", "byzantine", "protocol", "check", "host", "node", "random");
    }

    /** One rule for each package that the design draws: it depends on no other package of ours than those below it. */
    List<ArchRule> arrows() {
        List<ArchRule> rules = new ArrayList<>();
        arrows.forEach((name, targets) -> rules.add(classes()
                .that()
                .resideInAPackage(below(name))
                .should()
                .onlyDependOnClassesThat(resideOutsideOfPackage(base + "..")
                        .or(resideInAnyPackage(Stream.concat(Stream.of(name), targets.stream())
                                .map(this::below)
                                .toArray(String[]::new))))
                .as(name + " may depend on " + targets + " only")
                .allowEmptyShould(true)));
        return rules;
    }

    /** Of the code that runs sweeps, a view knows only values, their encoding, and what is true of all runs. */
    ArchRule viewsKnowNoStudy() {
        String shared = "Estimate|EstimateText|Measured|MetricSample|CsvRows|LogScale|NumericAxis|RunLog|Thresholds";
        return noClasses()
                .that()
                .resideInAPackage(below("views"))
                .should()
                .dependOnClassesThat(belongTo(List.of(Product.SWEEPS))
                        .and(describe(
                                "are not shared", type -> !type.getName().matches(".*\\.(" + shared + ")(\\$.*)?"))));
    }

    /** Requires that a product uses no products other than {@code permitted}. */
    ArchRule usesOnly(Product product, List<Product> permitted) {
        List<Product> forbidden = Stream.of(Product.values())
                .filter(other -> other != product && !permitted.contains(other))
                .toList();
        return noClasses()
                .that(belongTo(List.of(product)))
                .should()
                .dependOnClassesThat(belongTo(forbidden))
                .as(product + " may depend on " + permitted + " only");
    }

    private DescribedPredicate<JavaClass> belongTo(List<Product> products) {
        List<String> packages = products.stream()
                .flatMap(product -> product.packages().stream())
                .toList();
        return describe("belong to " + products, type -> {
            String name = type.getBaseComponentType().getName();
            if (!name.startsWith(base + ".")) {
                return false;
            }
            String[] path = name.substring(base.length() + 1).replace('$', '.').split("\\.", -1);
            return packages.contains(path[0]);
        });
    }

    /** Returns one rule for each package that is divided into subpackages. */
    List<ArchRule> subpackages() {
        return List.of(layers("explore", EXPLORE_LAYERS), layers("threads", GUEST_LAYERS));
    }

    /**
     * Requires that each subpackage of {@code parent} is listed and depends only on those listed before it. The parent has its own
     * rule, {@link #noCyclesWithSubpackages}.
     *
     * @param lowestFirst the layers, each of which names one package, or several separated by spaces. A nested package needs its own entry
     */
    ArchRule layers(String parent, List<String> lowestFirst) {
        CompositeArchRule rule = CompositeArchRule.of(classes()
                .that()
                .resideInAPackage(below(parent + ".*"))
                .should()
                .resideInAnyPackage(packagesOf(parent, lowestFirst)));
        for (int i = 1; i < lowestFirst.size(); i++) {
            rule = rule.and(noClasses()
                    .that()
                    .resideInAnyPackage(packagesOf(parent, lowestFirst.subList(i - 1, i)))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(packagesOf(parent, lowestFirst.subList(i, lowestFirst.size()))));
        }
        return rule.as("the subpackages of " + parent + " are layered in the order " + lowestFirst);
    }

    private String[] packagesOf(String parent, List<String> layers) {
        return layers.stream()
                .flatMap(layer -> Stream.of(layer.split(" ")))
                .map(name -> base + "." + parent + "." + name)
                .toArray(String[]::new);
    }

    /** The API of {@code threads} is above all layers of the guest JVM, except for the code that runs as a guest. */
    ArchRule theGuestJvmIsBelowItsApi() {
        return noClasses()
                .that()
                .resideInAPackage(below("threads.*"))
                .and()
                .resideOutsideOfPackage(below("threads.guest"))
                .should()
                .dependOnClassesThat()
                .resideInAPackage(base + ".threads");
    }

    /** Sibling packages form no cycle. */
    ArchRule noNestedCycles() {
        return exceptKnownSiblings(
                slices().matching(base + ".(*).(*)..").should().beFreeOfCycles());
    }

    /** No package is in a cycle with its subpackages, except through the given classes. */
    ArchRule noCyclesWithSubpackages(List<String> exempt) {
        SliceRule rule = exceptKnownSiblings(
                exceptMetrics(slices().matching(base + ".(**)").should().beFreeOfCycles()));
        for (String type : exempt) {
            String parent = type.substring(0, type.lastIndexOf('.'));
            String pattern = base + "." + type.replace(".", "\\.").replace("*", "[^.]+") + "(\\$.*)?";
            rule = rule.ignoreDependency(nameMatching(pattern), resideInAnyPackage(below(parent + ".*")));
        }
        return rule.as("no package is in a cycle with its subpackages");
    }

    /** The subpackages of {@code threads} have {@link #GUEST_LAYERS} instead. */
    private SliceRule exceptKnownSiblings(SliceRule rule) {
        return rule.ignoreDependency(resideInAnyPackage(below("threads.*")), resideInAnyPackage(below("threads.*")))
                // the theory takes the options of rumor spreading, whose check takes its bound from the theory
                .ignoreDependency(
                        resideInAnyPackage(below("gossip.rumor")), JavaClass.Predicates.simpleName("Epidemics"));
    }

    /** No package lies outside the design. */
    ArchRule everyPackageHasItsPlace() {
        Stream<String> experiments = Stream.of(Product.values()).flatMap(product -> product.packages().stream());
        String[] known = Stream.concat(arrows.keySet().stream(), experiments)
                .map(this::below)
                .toArray(String[]::new);
        return classes().should().resideInAnyPackage(known).as("every package is listed in Architecture or Product");
    }

    /** No two packages depend on each other, directly or around a corner. */
    ArchRule noCycles() {
        return exceptMetrics(slices().matching(base + ".(*)..").should().beFreeOfCycles());
    }

    /** {@code value(Metric)} of a result forwards to {@code Metrics}, whose released methods take that result. */
    private SliceRule exceptMetrics(SliceRule rule) {
        return rule.ignoreDependency(base + ".scenario.RunResult", base + ".metric.Metrics")
                .ignoreDependency(base + ".scenario.RealResult", base + ".metric.Metrics");
    }

    /**
     * Requires that the classes which a type needs, and which need it in turn, are all in its package. This limits the cycles that
     * {@link #ABOVE_THEIR_SUBPACKAGES} permits.
     */
    ArchRule noCycleOfPackagesThrough(String type) {
        return classes()
                .that()
                .haveFullyQualifiedName(base + "." + type)
                .should(new ArchCondition<>("be in no cycle with classes of another package") {
                    @Override
                    public void check(JavaClass start, ConditionEvents events) {
                        Set<JavaClass> needed = reachable(
                                start,
                                from -> from.getDirectDependenciesFromSelf().stream()
                                        .map(Dependency::getTargetClass));
                        Set<JavaClass> needing = reachable(
                                start,
                                to -> to.getDirectDependenciesToSelf().stream().map(Dependency::getOriginClass));
                        Sets.intersection(needed, needing).stream()
                                .filter(other -> !other.getPackageName().equals(start.getPackageName()))
                                .forEach(other -> events.add(SimpleConditionEvent.violated(
                                        other, other.getName() + " is in a cycle with " + start.getName())));
                    }
                });
    }

    private Set<JavaClass> reachable(JavaClass start, Function<JavaClass, Stream<JavaClass>> next) {
        return ImmutableSet.copyOf(Traverser.<JavaClass>forGraph(type -> next.apply(type)
                        .map(JavaClass::getBaseComponentType)
                        .filter(other -> other.getName().startsWith(base + "."))
                        .toList())
                .breadthFirst(start));
    }

    /** The model of a scenario knows nothing of its execution. Only these facades in its package do. */
    ArchRule onlyFacadesExecuteScenarios(List<String> facades) {
        return noClasses()
                .that()
                .resideInAPackage(base + ".scenario")
                .and()
                .haveNameNotMatching(".*\\.(" + String.join("|", facades) + ")(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        below("scenario.engine"),
                        below("scenario.results"),
                        below("scenario.checks"),
                        below("scenario.liveness"));
    }

    /** Whoever has no jqwik misses nothing but property tests. */
    ArchRule jqwikIsOptional() {
        return noClasses()
                .that()
                .resideOutsideOfPackage(below("property"))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("net.jqwik..", below("property"));
    }

    /** Requires that only {@link RecordClass} looks up the components of a record. */
    ArchRule recordReflectionIsShared() {
        return noClasses()
                .that()
                .doNotBelongToAnyOf(RecordClass.class)
                .should()
                .callMethod(Class.class, "getRecordComponents");
    }

    /** Static state would join runs that must not know of each other. */
    ArchRule noMutableStatics() {
        return fields().that().areStatic().should().beFinal().because("static state would join separate runs");
    }

    /** Nobody can make the elements of an array final. */
    ArchRule noPublicArrays() {
        return noFields()
                .that()
                .areStatic()
                .and()
                .arePublic()
                .should()
                .haveRawType(describe("an array", JavaClass::isArray));
    }

    /** NullAway looks at packages that say so, and at no others. */
    ArchRule everyPackageIsNullMarked() {
        return classes()
                .should(be(describe(
                        "in a package that is @NullMarked",
                        type -> type.getPackage()
                                .tryGetPackageInfo()
                                .filter(info -> info.isAnnotatedWith(NullMarked.class))
                                .isPresent())));
    }

    /** A class of the kernel, a node or a model is open for extension only where it says so: it is abstract or sealed. */
    ArchRule classesAreFinal() {
        return classes()
                .that()
                .resideInAnyPackage(arrows.keySet().stream().map(this::below).toArray(String[]::new))
                .and()
                .areTopLevelClasses()
                .and()
                .areNotInterfaces()
                .and()
                .areNotEnums()
                .and()
                .doNotHaveModifier(JavaModifier.ABSTRACT)
                .and(describe("are not sealed", type -> !type.reflect().isSealed()))
                .and()
                // libraries extend the JDK classes that these replace
                .areNotAnnotatedWith(Replaces.class)
                .should()
                .haveModifier(JavaModifier.FINAL);
    }

    private void arrow(String from, String... to) {
        arrows.put(from, List.of(to));
    }

    private String below(String name) {
        return base + "." + name + "..";
    }
}
