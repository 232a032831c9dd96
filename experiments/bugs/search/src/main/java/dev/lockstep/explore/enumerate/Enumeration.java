package dev.lockstep.explore.enumerate;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.lockstep.coverage.CombinationCoverage;
import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.explore.Draft;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.Tried;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.generate.FaultVariant;
import dev.lockstep.explore.generate.ShortRun;
import dev.lockstep.explore.generate.ShortRun.Setting;
import dev.lockstep.explore.generate.ShortRun.Step;
import dev.lockstep.explore.generate.ShortRunGenerator;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Plans a run without faults, every single fault, and then the rows of the covering arrays of pairs and of triples. A fault counts as
 * tried only if it had an effect.
 *
 * <p>Options come from 64 samples of {@code randomOptions}, which knows the safe combinations. A fault without effect in
 * four attempts stays untried.
 */
public final class Enumeration {

    private static final String NO_FAULT = "no fault";

    /** How often a single fault is tried without an effect, each time on another cluster, before it is given up. */
    private static final int ATTEMPTS = 4;

    private final CombinationSpace space;
    private final List<String> names;
    private final CoveringArray pairs;
    private final CoveringArray triples;
    private final Map<String, Single> singles = new LinkedHashMap<>();
    private final Set<String> triedSingles = new HashSet<>();
    private final List<Single> waiting = new ArrayList<>();

    /** How many single faults of each variant have been planned. */
    private final Multiset<String> planned = HashMultiset.create();

    /** A fault with its target and duration, on each cluster that allows it. */
    private static final class Single {
        private final String name;
        private final String variant;
        private final List<Case> cases = new ArrayList<>();
        private int attempts;

        Single(String name, String variant) {
            this.name = name;
            this.variant = variant;
        }
    }

    private record Case(ShortRunGenerator cluster, ShortRun run) {

        Draft draft(long seed, SortedMap<StepType, Integer> stepCounts) {
            return Draft.of(() -> new PlannedRun(cluster.scenario(run, seed, stepCounts), seed));
        }

        /** Returns the names of the faults and settings that had no effect on the run. */
        Set<String> ineffective(Tried tried) {
            Set<String> names = new HashSet<>();
            run.steps().stream()
                    .map(Step::variant)
                    .filter(variant -> !tried.effectiveFaults().contains(variant.type()))
                    .forEach(variant -> names.add(variant.name()));
            Scenario scenario = tried.scenario();
            if (scenario.administration().isEmpty()) {
                names.add(CombinationSpace.name(Setting.ADMINISTRATION, true));
            }
            if (Objects.equals(scenario.overrides(), cluster.cluster().overrides())) {
                names.add(CombinationSpace.name(Setting.LIVE_OPTIONS, true));
            }
            return names;
        }
    }

    /**
     * Creates the enumeration of one exploration.
     *
     * @param before the progress from which to resume, or null. It is ignored if the space has changed
     */
    public Enumeration(ClusterGenerator clusters, @Nullable CombinationCoverage before) {
        space = new CombinationSpace(clusters);
        names = space.values().stream().map(CombinationSpace.Value::name).toList();
        pairs = new CoveringArray(space.values(), 2);
        triples = new CoveringArray(space.values(), 3);
        space.clusters().forEach(this::addSingles);
        if (before != null && before.isOf(names, triples.total())) {
            triedSingles.addAll(before.singles().reached());
            pairs.resume(before);
            triples.resume(before);
        }
        singles.values().stream()
                .filter(single -> !triedSingles.contains(single.name))
                .forEach(waiting::add);
    }

    private void addSingles(ShortRunGenerator cluster) {
        addSingle(NO_FAULT, NO_FAULT, cluster, List.of());
        for (FaultVariant variant : cluster.variants()) {
            for (FaultVariant.Target target : variant.targets()) {
                String name = variant.name() + " on " + target.name();
                addSingle(name, variant.name(), cluster, List.of(new Step(variant, target, false)));
                if (cluster.allowsPermanent(variant, target)) {
                    addSingle("permanent " + name, variant.name(), cluster, List.of(new Step(variant, target, true)));
                }
            }
        }
    }

    private void addSingle(String name, String variant, ShortRunGenerator cluster, List<Step> steps) {
        singles.computeIfAbsent(name, unseen -> new Single(name, variant))
                .cases
                .add(new Case(cluster, ShortRun.only(steps)));
    }

    /** Returns whether single faults remain to be planned. */
    public boolean hasSingles() {
        return !waiting.isEmpty();
    }

    public boolean hasNext() {
        return hasSingles() || pairs.hasNext() || triples.hasNext();
    }

    /**
     * Plans the next run. The order within a stage depends on the seeds, so that shards begin with different runs.
     *
     * @param stepCounts the replicas' steps in earlier runs; must not change later
     */
    public Draft next(long seed, SortedMap<StepType, Integer> stepCounts) {
        KeyedDraw draw = new KeyedDraw(seed, "explore", "enumeration", 0);
        if (hasSingles()) {
            Single single = takeSingle(draw);
            Case chosen = draw.oneOf("cluster", single.cases);
            return chosen.draft(seed, stepCounts).notifying(tried -> record(single, chosen, tried));
        }
        CoveringArray.Row row = (pairs.hasNext() ? pairs : triples).next(seed);
        Case chosen = caseOf(row, draw);
        return chosen.draft(seed, stepCounts).notifying(tried -> record(row, chosen, tried));
    }

    /** Takes turns among the variants, so that a small budget tries each of them before further targets. */
    private Single takeSingle(KeyedDraw draw) {
        if (!waiting.get(0).name.equals(NO_FAULT)) {
            Collections.rotate(waiting, (int) draw.below("single", waiting.size()));
        }
        Single single = Collections.min(waiting, Comparator.comparingInt(one -> planned.count(one.variant)));
        waiting.remove(single);
        planned.add(single.variant);
        return single;
    }

    private Case caseOf(CoveringArray.Row row, KeyedDraw draw) {
        ShortRunGenerator cluster = space.clusters().get(row.cluster());
        Set<String> wanted = row.values().stream().mapToObj(names::get).collect(Collectors.toSet());
        List<Step> steps = cluster.variants().stream()
                .filter(variant -> wanted.contains(variant.name()))
                .sorted(Comparator.comparingLong(variant -> draw.bits(variant.name())))
                .map(Step::new)
                .toList();
        Map<Setting, Object> settings = new EnumMap<>(Setting.class);
        cluster.settings()
                .forEach((setting, values) -> values.stream()
                        .filter(value -> wanted.contains(CombinationSpace.name(setting, value)))
                        .forEach(value -> settings.put(setting, value)));
        return new Case(cluster, new ShortRun(steps, settings));
    }

    private void record(Single single, Case chosen, Tried tried) {
        if (!chosen.cluster.isFallback(tried.scenario())
                && !chosen.ineffective(tried).contains(single.variant)) {
            triedSingles.add(single.name);
        } else if (++single.attempts < ATTEMPTS) {
            waiting.add(single);
        }
    }

    private void record(CoveringArray.Row row, Case chosen, Tried tried) {
        if (!chosen.cluster.isFallback(tried.scenario())) {
            Set<String> ineffective = chosen.ineffective(tried);
            int[] effective = row.values().stream()
                    .filter(index -> !ineffective.contains(names.get(index)))
                    .toArray();
            pairs.tried(effective);
            triples.tried(effective);
        }
    }

    public CombinationCoverage coverage() {
        return new CombinationCoverage(
                CoverageSummary.Items.of(singles.keySet(), triedSingles), names, pairs.coverage(), triples.coverage());
    }
}
