package dev.lockstep.control;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.AdministrativeAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Collects the changes that a controller requests in one call. They are validated when the decision is applied. */
@Internal
public final class DecisionBuilder implements Controls {

    private static final int MAX_NOTE_LENGTH = 300;

    private final SortedMap<String, String> options = new TreeMap<>();
    private final List<Integer> leaders = new ArrayList<>();
    private final List<Decision.Action> actions = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private @Nullable Double loadFactor;
    private @Nullable String failure;

    @Override
    public void setOption(String path, String value) {
        options.put(
                Objects.requireNonNull(path, "path").replaceFirst("^options\\.", ""),
                Objects.requireNonNull(value, "value"));
    }

    @Override
    public void transferLeadership(int replica) {
        leaders.add(replica);
    }

    @Override
    public void administer(int group, AdministrativeAction action) {
        if (!(LockstepMapper.json().toTree(action) instanceof ObjectNode fields)) {
            throw new IllegalArgumentException("action=" + action + " must be one of the protocol's actions");
        }
        actions.add(new Decision.Action(group, fields));
    }

    @Override
    public void setLoadFactor(double factor) {
        loadFactor = factor;
    }

    @Override
    public void note(String reason) {
        notes.add(printable(reason));
    }

    /** Returns one line without control characters or unpaired surrogates, which terminals and files mishandle. */
    private static String printable(String text) {
        return text.strip().replaceAll("\\s*(\\R|\\t)\\s*", " ").replaceAll("[\\p{Cc}\\p{Cs}]", "\uFFFD");
    }

    /** Adds everything that an earlier decision contains. */
    void add(Decision earlier) {
        options.putAll(earlier.options());
        leaders.addAll(earlier.leaders());
        actions.addAll(earlier.actions());
        if (!earlier.note().isEmpty()) {
            note(earlier.note());
        }
        loadFactor = earlier.loadFactor() == null ? loadFactor : earlier.loadFactor();
        failure = earlier.failure() == null ? failure : earlier.failure();
    }

    /** Returns the decision, or empty if the controller requested nothing. */
    public Optional<Decision> build(Duration at, String controller) {
        String note = String.join("; ", notes);
        if (note.length() > MAX_NOTE_LENGTH) {
            note = printable(note.substring(0, MAX_NOTE_LENGTH - 1)) + "…";
        }
        Decision decision = new Decision(at, controller, options, leaders, actions, loadFactor, note, failure);
        return decision.isChange() || !note.isEmpty() || failure != null ? Optional.of(decision) : Optional.empty();
    }
}
