package dev.lockstep.explore.generate;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.Tunable;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.NodeOverride;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** Samples a protocol's options with its own generator. */
final class OptionGenerator {

    private static final int ATTEMPTS = 10;

    private OptionGenerator() {}

    /** Returns generated options that suit a run, or else the user's. */
    static Record of(Deployment<?> base, KeyedDraw draw, Predicate<Deployment<?>> suits) {
        KeyedDraw next = draw;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Record options = base.randomOptions(next);
            try {
                if (suits.test(base.with(options, base.cluster()))) {
                    return options;
                }
            } catch (IllegalArgumentException conflictsWithUserOptions) {
                if (isDefault(base)) {
                    throw conflictsWithUserOptions;
                }
            }
            next = new KeyedDraw(draw.bits("options"), "explore", "options", attempt);
            next = draw.isBroad() ? next.broad() : next;
        }
        return base.options();
    }

    /** Compares the options as they are written, because derived timeouts differ between networks. */
    private static boolean isDefault(Deployment<?> base) {
        LockstepMapper json = LockstepMapper.json();
        return json.toTree(base.options()).equals(json.toTree(base.protocol().defaultOptions()));
    }

    /**
     * Returns the options that may change during a run. There are none if the user pins or controls any of them, because their
     * generated values are only known to be safe together.
     */
    static List<String> liveOptions(ClusterGenerator clusters, Deployment<?> deployment) {
        List<String> live = deployment.protocol().tunables().stream()
                .filter(Tunable::isLive)
                .map(Tunable::option)
                .toList();
        boolean isFixed = clusters.base().controllers() != null
                || clusters.base().overrides() != null
                || clusters.pins().has("overrides")
                || live.stream().anyMatch(option -> clusters.pins().fixes("options." + option));
        return isFixed ? List.of() : live;
    }

    /** Returns a scenario whose live options take other generated values at some of these times, if the protocol accepts them. */
    static Scenario withLiveChanges(ClusterGenerator clusters, Scenario scenario, KeyedDraw run, List<Duration> times) {
        Deployment<?> deployment = scenario.deployment();
        List<Integer> replicas = IntStream.range(0, scenario.nodes()).boxed().toList();
        List<NodeOverride> overrides = new ArrayList<>(Objects.requireNonNullElse(scenario.overrides(), List.of()));
        try {
            for (int i = 0; i <= run.below("live changes", 2); i++) {
                KeyedDraw draw = new KeyedDraw(run.bits("options"), "explore", "live options", i);
                JsonNode values = LockstepMapper.json().toTree(deployment.randomOptions(draw));
                String[] assignments = liveOptions(clusters, deployment).stream()
                        .map(option -> "options." + option + "=" + values.at("/" + option.replace('.', '/')))
                        .toArray(String[]::new);
                overrides.add(NodeOverride.of(replicas, assignments).liveFrom(draw.oneOf("at", times)));
            }
            return scenario.toBuilder().overrides(overrides).build();
        } catch (IllegalArgumentException conflictsWithOtherOptions) {
            return scenario;
        }
    }
}
