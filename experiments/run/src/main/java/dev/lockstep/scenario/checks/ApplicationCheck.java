package dev.lockstep.scenario.checks;

import dev.lockstep.check.Examined;
import dev.lockstep.check.FailedCode;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.node.ProtocolEvent;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Runs one of the {@link ApplicationChecks} in a group. It is undecided unless the events that it needs have occurred. */
final class ApplicationCheck implements Invariant {

    private static final int MAX_LISTED = 20;

    private final Invariant check;
    private final @Nullable ObjectNode settings;
    private final boolean isRunnable;
    private final String name;
    private final List<Class<? extends ProtocolEvent>> interests;
    private final Map<String, Long> countsByName = new TreeMap<>();
    private final Map<Class<?>, Long> countsByType = new LinkedHashMap<>();
    private final Set<String> fieldNames = new HashSet<>();

    /**
     * Wraps an invariant.
     *
     * @param isRunnable false if it needs an order that the events do not have
     */
    ApplicationCheck(Invariant check, @Nullable ObjectNode settings, boolean isRunnable) {
        this.check = check;
        this.settings = settings;
        this.isRunnable = isRunnable;
        try {
            this.name = Objects.requireNonNull(check.name(), "name() returned null");
            this.interests = List.copyOf(check.interests());
        } catch (RuntimeException e) {
            throw new InvalidInputException(
                    "the invariant " + check.getClass().getName() + " threw " + FailedCode.describe(e), e);
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return Stream.concat(interests.stream(), Stream.of(ApplicationEvent.class))
                .toList();
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ApplicationEvent named) {
            countsByName.merge(named.name(), 1L, Long::sum);
            fieldNames.addAll(named.fields().keySet());
        } else {
            countsByType.merge(event.getClass(), 1L, Long::sum);
        }
        if (interests.stream().anyMatch(type -> type.isInstance(event))) {
            try {
                run(() -> check.observe(timeNanos, node, event));
            } catch (InvariantViolation violation) {
                // the explanation then shows the earlier events that share a value with this one
                throw event instanceof ApplicationEvent named
                                && violation.facts().keys().isEmpty()
                        ? violation.key(named.fields().values().toArray(String[]::new))
                        : violation;
            }
        }
    }

    @Override
    public void finish(long endNanos) {
        run(() -> check.finish(endNanos));
    }

    private void run(Runnable step) {
        try {
            if (isRunnable) {
                step.run();
            }
        } catch (InvariantViolation violation) {
            throw violation;
        } catch (RuntimeException | AssertionError e) {
            InvariantViolation failure = FailedCode.ofObserver(this, e);
            throw failure.withDetail("an error in the invariant, not in the system: " + failure.detail()
                    + (e instanceof AssertionError ? "; to report a violation, throw violation(detail)" : ""));
        }
    }

    @Override
    public List<Undecided> undecided() {
        Examined examined = examined();
        List<Undecided> own = isRunnable && missingEvent().isEmpty() ? check.undecided() : List.of();
        return examined.count() == 0 && own.isEmpty()
                ? List.of(new Undecided(name, "the whole run", 0, examined.reason()))
                : own;
    }

    @Override
    public Examined examined() {
        if (!isRunnable) {
            return Examined.nothing(ApplicationChecks.UNORDERED);
        }
        return missingEvent()
                .map(event -> Examined.nothing("there was no event " + event + occurred()
                        + Suggestions.didYouMean(event, List.copyOf(countsByName.keySet()))))
                .or(() -> Optional.ofNullable(check.examined()))
                .orElseGet(this::relevantEvents);
    }

    private Optional<String> missingEvent() {
        return check.requiredEvents().stream()
                .filter(event -> !countsByName.containsKey(event))
                .findFirst();
    }

    private Examined relevantEvents() {
        MentionedEvents mentioned = MentionedEvents.in(check.getClass(), settings);
        long count = sum(
                        countsByName,
                        event -> mentioned.names().contains(event)
                                || check.requiredEvents().contains(event))
                + sum(countsByType, mentioned::includes);
        Optional<String> typo = check.requiredEvents().isEmpty() ? misspelling(mentioned.names()) : Optional.empty();
        return typo.isEmpty() && count > 0
                ? Examined.of(count, "events")
                : Examined.nothing(
                        typo.orElse("there was no event that its class names" + occurred() + ";")
                                + " implement requiredEvents() to state which events it needs, or extend ForbiddenEvent if it only forbids one");
    }

    /** One misspelled name can disable an invariant although its other events occur. */
    private Optional<String> misspelling(Set<String> literals) {
        return literals.stream()
                .filter(literal ->
                        !countsByName.containsKey(literal) && !fieldNames.contains(literal) && !literal.equals(name))
                .sorted()
                .flatMap(literal -> countsByName.keySet().stream()
                        .filter(event -> !literals.contains(event) && Suggestions.isMisspelling(literal, event))
                        .map(event -> "it names " + literal + "; did you mean " + event + "? If not,"))
                .findFirst();
    }

    private static <K> long sum(Map<K, Long> counts, Predicate<K> isIncluded) {
        return counts.entrySet().stream()
                .filter(count -> isIncluded.test(count.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    private String occurred() {
        return countsByName.isEmpty()
                ? " (the application emitted no events)"
                : countsByName.keySet().stream()
                        .limit(MAX_LISTED)
                        .collect(Collectors.joining(
                                ", ",
                                " (the application emitted: ",
                                countsByName.size() > MAX_LISTED ? ", ...)" : ")"));
    }
}
