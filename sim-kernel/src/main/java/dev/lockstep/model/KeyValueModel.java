package dev.lockstep.model;

import dev.lockstep.check.SequentialModel;
import dev.lockstep.check.ValueModel;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The sequential specification of {@link KeyValueOperation}s, checked per key. It shares no code with the key-value
 * store that protocols replicate, so it can detect bugs in that store.
 */
public final class KeyValueModel implements ValueModel<Operation, Outcome, KeyValueModel.Cell> {

    private static final Cell ABSENT = new Cell(null);

    /**
     * The state of one key.
     *
     * @param value the value, or null if the key is absent
     */
    public record Cell(@Nullable Value value) {}

    private final InitialRecords records;

    /** Creates the model of an initially empty map. */
    public KeyValueModel() {
        this(InitialRecords.NONE);
    }

    /** Creates the model of a map that initially contains the given records. */
    public KeyValueModel(InitialRecords records) {
        this.records = records;
    }

    @Override
    public Object part(Operation operation) {
        return keyValue(operation).key();
    }

    @Override
    public Cell initial(Object part) {
        Value value = part instanceof String key ? records.valueOf(key) : null;
        return value == null ? ABSENT : new Cell(value);
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return operation.isReadOnly();
    }

    @Override
    public boolean isHarmless(Cell cell, Operation operation, Outcome result) {
        return isReadOnly(operation) || !result.applied();
    }

    @Override
    public @Nullable Cell step(Cell cell, Operation operation, @Nullable Outcome result) {
        Value current = cell.value();
        Outcome expected = Outcome.DONE;
        Cell next = cell;
        switch (operation) {
            case KeyValueOperation.Get _ -> expected = new Outcome(true, current);
            case KeyValueOperation.Put put -> next = new Cell(put.value());
            case KeyValueOperation.Append append ->
                next = new Cell(current == null ? append.value() : current.append(append.value()));
            case KeyValueOperation.Delete _ -> next = ABSENT;
            case KeyValueOperation.CompareAndSet compareAndSet -> {
                boolean matches =
                        current == null ? compareAndSet.expected() == null : current.equals(compareAndSet.expected());
                expected = new Outcome(matches, current);
                next = matches ? new Cell(compareAndSet.update()) : cell;
            }
            default -> {}
        }
        return result == null || result.equals(expected) ? next : null;
    }

    @Override
    public SequentialModel<Operation, Outcome, Cell> narrowedTo(
            List<Operation> operations, List<@Nullable Outcome> results) {
        return mayRecur(operations) ? this : new ObservedValuesModel(this, operations, results);
    }

    @Override
    public Object initialValue(Object part) {
        return initial(part);
    }

    @Override
    public @Nullable Object written(Operation operation, @Nullable Outcome result) {
        return switch (operation) {
            case KeyValueOperation.Put put -> new Cell(put.value());
            case KeyValueOperation.Delete _ -> ABSENT;
            case KeyValueOperation.CompareAndSet compareAndSet ->
                result == null || result.applied() ? new Cell(compareAndSet.update()) : null;
            default -> null;
        };
    }

    @Override
    public @Nullable Object seen(Operation operation, Outcome result) {
        boolean observes =
                operation instanceof KeyValueOperation.Get || operation instanceof KeyValueOperation.CompareAndSet;
        return observes ? new Cell(result.value()) : null;
    }

    @Override
    public boolean derives(Operation operation) {
        return operation instanceof KeyValueOperation.Append;
    }

    @Override
    public boolean mayRecur(List<Operation> writes) {
        List<String> texts = new ArrayList<>();
        Value initial = initialOf(writes);
        if (initial != null) {
            texts.add(initial.text());
        }
        for (Operation write : writes) {
            Value value = valueOf(write);
            if (value != null) {
                texts.add(value.text());
            }
        }
        return !PieceParser.areDistinct(texts);
    }

    @Override
    public int @Nullable [] forcedOrder(List<Operation> writes, List<Outcome> answers) {
        if (initialOf(writes) != null) {
            return null;
        }
        List<String> pieces = new ArrayList<>();
        for (Operation write : writes) {
            if (!(write instanceof KeyValueOperation.Append append)) {
                return null;
            }
            pieces.add(append.value().text());
        }
        if (!PieceParser.areDistinct(pieces)) {
            return null;
        }
        Value longest = Value.of("");
        for (Outcome answer : answers) {
            Value value = answer.value();
            longest = value != null && value.length() > longest.length() ? value : longest;
        }
        return new PieceParser(pieces).parse(longest.text());
    }

    /**
     * Returns the initial value of the single key that these operations access. It counts as a put that precedes all of
     * them.
     */
    @Nullable
    Value initialOf(List<Operation> operations) {
        return operations.isEmpty() ? null : initial(part(operations.get(0))).value();
    }

    static @Nullable Value valueOf(Operation write) {
        if (write instanceof KeyValueOperation.Put put) {
            return put.value();
        } else if (write instanceof KeyValueOperation.Append append) {
            return append.value();
        }
        return write instanceof KeyValueOperation.CompareAndSet compareAndSet ? compareAndSet.update() : null;
    }

    private static KeyValueOperation keyValue(Operation operation) {
        if (operation instanceof KeyValueOperation keyValue) {
            return keyValue;
        }
        throw new IllegalArgumentException(
                "operation=" + operation + " must be a KeyValueOperation: other operations have no model");
    }
}
