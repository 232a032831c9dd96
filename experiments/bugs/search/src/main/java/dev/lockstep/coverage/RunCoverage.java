package dev.lockstep.coverage;

import com.google.common.collect.Sets;
import dev.lockstep.coverage.CoverageSummary.Branches;
import dev.lockstep.coverage.CoverageSummary.Items;
import dev.lockstep.coverage.CoverageSummary.LeaderChanges;
import dev.lockstep.data.ClassPathEntries;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.fault.FaultType;
import dev.lockstep.node.ContentHash;
import dev.lockstep.node.RecordClass;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.faults.AllowedFaults;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects the coverage of one run. */
public final class RunCoverage {

    private final Run run;
    private final Set<Long> features = new HashSet<>();
    private final Set<String> assertions = new HashSet<>();
    private final Set<String> satisfied = new HashSet<>();
    private final List<String> messages = new ArrayList<>();
    private final List<String> created = new ArrayList<>();
    private final List<String> choices = new ArrayList<>();
    private final List<String> chosen = new ArrayList<>();
    private final Map<String, String> numbers = new TreeMap<>();
    private @Nullable Branches branches;

    /**
     * Starts observing a run, which must not have begun.
     *
     * @param onSatisfied receives the name of a "sometimes" assertion whenever it is true
     */
    public RunCoverage(Run run, Consumer<String> onSatisfied) {
        this.run = run;
        run.observedSimulation().hooks().onSometimes((name, condition) -> {
            (condition ? satisfied : assertions).add(name);
            if (condition) {
                onSatisfied.accept(name);
            }
        });
        assertions.addAll(run.scenario().deployment().sometimesAssertions());
        addOptions("", run.scenario().options());
    }

    /** Adds the counters of the finished run. */
    public void add(InstrumentedProtocol protocol, int[] hits) {
        branches = protocol.evaluate(hits, features);
        assertions.addAll(protocol.assertions());
        protocol.messages().forEach((name, counter) -> (hits[counter] == 0 ? messages : created).add(name));
    }

    /**
     * Returns a stable value for each taken branch with its hit-count bucket, and for each "sometimes" assertion that
     * was true.
     */
    public Set<Long> features() {
        satisfied.forEach(
                name -> features.add(ContentHash.of("sometimes").add(name).value()));
        return features;
    }

    /** Returns the kinds of the faults that have had an effect. */
    public Set<FaultType> effectiveFaults() {
        return run.effectiveFaults().faults().stream().map(FaultType::of).collect(Sets.toImmutableEnumSet());
    }

    /** Returns the summary of the finished run, with its I/O sites if it had rounds. */
    public CoverageSummary summary(List<String> notes, @Nullable Items sites, Map<String, Long> logKinds) {
        OptionalLong leaderChanges = run.roleTimeline().leaderChanges();
        run.observedSimulation().traffic().kinds().forEach(kind -> created.add(kind.name()));
        List<String> faults = effectiveFaults().stream().map(FaultType::key).toList();
        return new CoverageSummary(
                1,
                branches,
                Items.of(assertions, satisfied),
                Items.of(messages, created),
                Items.of(choices, chosen),
                numbers,
                Items.of(allowedKinds(), faults),
                notes,
                null,
                leaderChanges.isPresent() ? new LeaderChanges(leaderChanges.getAsLong(), 1) : null,
                sites,
                logKinds);
    }

    private List<String> allowedKinds() {
        return Arrays.stream(FaultType.values())
                .filter(type -> type.exploration() != FaultType.Exploration.NEVER)
                .filter(new AllowedFaults(run.scenario())::allows)
                .map(FaultType::key)
                .toList();
    }

    private void addOptions(String prefix, Record group) {
        for (RecordComponent component : RecordClass.of(group.getClass()).components()) {
            String path = prefix + component.getName();
            Object value = RecordClass.value(group, component);
            Class<?> type = component.getType();
            if (type.isEnum()) {
                for (Object constant : type.getEnumConstants()) {
                    addChoice(path, ((Enum<?>) constant).name(), constant.equals(value));
                }
            } else if (type == boolean.class || type == Boolean.class) {
                addChoice(path, "true", Boolean.TRUE.equals(value));
                addChoice(path, "false", Boolean.FALSE.equals(value));
            } else if (!UnsetFields.isTracker(component)) {
                addOther(path, component, value);
            }
        }
    }

    private void addOther(String path, RecordComponent component, @Nullable Object value) {
        if (value == null || component.getAccessor().getAnnotatedReturnType().isAnnotationPresent(Nullable.class)) {
            addChoice(path, "present", value != null);
        }
        if (value instanceof Record group) {
            addOptions(path + ".", group);
        } else if (value instanceof Map<?, ?> groups
                && !groups.isEmpty()
                && groups.values().stream().allMatch(Record.class::isInstance)) {
            groups.forEach((name, group) -> addOptions(path + "." + name + ".", (Record) group));
        } else if (value != null && !component.getName().equals(ClassPathEntries.OPTION)) {
            // a class path would seem to vary between checkouts
            numbers.put(path, value instanceof Duration time ? DurationText.format(time) : value.toString());
        }
    }

    private void addChoice(String path, String value, boolean isChosen) {
        (isChosen ? chosen : choices).add(path + "=" + value);
    }
}
