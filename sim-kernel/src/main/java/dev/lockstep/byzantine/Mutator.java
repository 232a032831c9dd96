package dev.lockstep.byzantine;

import dev.lockstep.byzantine.MessageSchema.Fixed;
import dev.lockstep.byzantine.MessageSchema.Signed;
import dev.lockstep.byzantine.RecordType.Field;
import dev.lockstep.node.Message;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Mutates one message: follows a random path into it, edits the part at the end, and rebuilds the records along the path. Every record
 * is built by {@link MessageSchema#rebuild}. A method that cannot change a part returns the same object.
 *
 * <p>Elements of a collection are removed, repeated, swapped or inserted. A nested object is replaced with one of its
 * type from another message, or removed if it is nullable. A scalar takes the value of a field of the same name, or a
 * neighbouring value, in one place or throughout the message.
 */
@SuppressWarnings("ReferenceEquality")
final class Mutator {

    private static final int ATTEMPTS = 6;
    /** A list has several kinds of edits, so it counts as this many sites. */
    private static final int LIST_SITES = 3;
    /** Secondary choices, such as a second edit, are made with probability 1 in this number. */
    private static final int SECONDARY_ONE_IN = 4;

    private final MessageSchema schema;
    private final MutationCorpus corpus;
    private final int self;
    private final long key;
    private final boolean avoidsHarmless;
    private long draws;
    private int depth;

    private enum ListEdit {
        REMOVE,
        TRUNCATE,
        OVERWRITE,
        FILL,
        REPLACE,
        // these keep every element, so a certificate usually stays valid
        REPEAT,
        SWAP,
        INSERT
    }

    /**
     * A mutated message.
     *
     * @param depth the number of records that enclose its first edit
     */
    record Mutant(Message message, int depth) {}

    Mutator(MessageSchema schema, MutationCorpus corpus, int self, long key, boolean avoidsHarmless) {
        this.schema = schema;
        this.corpus = corpus;
        this.self = self;
        this.key = key;
        this.avoidsHarmless = avoidsHarmless;
    }

    /** Returns a message that differs by one or more edits, or null if none was found. */
    @Nullable
    Mutant mutate(Message original) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                depth = 0;
                Object mutant = editRecord(original);
                int firstDepth = depth;
                while (oneIn(SECONDARY_ONE_IN)) {
                    mutant = editRecord(mutant);
                }
                if (mutant instanceof Message message
                        && message.contentHash() != original.contentHash()
                        && message.sizeBytes() >= 0) {
                    return new Mutant(message, firstDepth);
                }
            } catch (RuntimeException unrepresentable) {
                // a message that cannot be built, hashed or sized cannot be sent either
            }
        }
        return null;
    }

    /** Edits the value of a field, or an element, that this node may choose freely. */
    private @Nullable Object edit(Field field, @Nullable Object value) {
        if (value == null) {
            return corpus.sample(field, bits());
        }
        List<?> elements = Containers.elements(value);
        if (elements != null) {
            return field.isNullable() && oneIn(sites(value) + 1)
                    ? null
                    : Containers.like(value, editList(field.element(), elements));
        }
        Object edited = oneIn(Math.max(1, sites(value))) ? value : editRecord(value);
        if (edited != value) {
            return edited;
        }
        return field.isNullable() && oneIn(2) ? null : replacement(field, value);
    }

    private Object editRecord(Object value) {
        Record parts = schema.partsOf(value);
        if (parts == null) {
            return value;
        } else if (!schema.isEditable(value, self)) {
            return schema.of(value) == null ? editCollected(value, parts) : value;
        }
        RecordType type = RecordType.of(parts);
        @Nullable Object[] values = type.values(parts);
        int index = chooseField(values);
        depth++;
        if (index < 0) {
            return value;
        }
        Field field = type.fields().get(index);
        Object old = values[index];
        Object edited = edit(field, old);
        if (old != null && edited != null && isLeaf(old) && oneIn(SECONDARY_ONE_IN)) {
            return substitute(value, new Substitution(field.name(), old, edited, oneIn(2)));
        }
        values[index] = edited;
        return schema.rebuild(value, values, self);
    }

    /** Edits a record of an undeclared type, in which only the lists that this node assembled itself may change. */
    private Object editCollected(Object value, Record parts) {
        RecordType type = RecordType.of(parts);
        @Nullable Object[] values = type.values(parts);
        int first = below(Math.max(1, values.length));
        for (int i = 0; i < values.length; i++) {
            int index = (first + i) % values.length;
            Object old = values[index];
            List<?> elements = old == null ? null : Containers.elements(old);
            if (old != null && elements != null && corpus.isCollectedHere(elements)) {
                values[index] =
                        Containers.like(old, editList(type.fields().get(index).element(), elements));
            } else if (old instanceof Record nested && !(old instanceof Message) && schema.of(old) == null) {
                values[index] = editCollected(old, nested);
            }
            if (values[index] != old) {
                return schema.rebuild(value, values, self);
            }
        }
        return value;
    }

    private List<Object> editList(Field element, List<?> original) {
        List<Object> list = new ArrayList<>(original);
        int size = list.size();
        // the end of a log or of a list of certificates is the part that is still undecided
        int at = size == 0 || oneIn(3) ? size - 1 : below(size);
        Object chosen = size == 0 ? null : list.get(at);
        if (chosen == null) {
            Object added = corpus.sample(element, bits());
            return added == null ? list : new ArrayList<>(List.of(added));
        } else if (below(LIST_SITES + sites(chosen)) >= LIST_SITES) {
            list.set(at, Objects.requireNonNullElse(edit(element, chosen), chosen));
            return list;
        }
        switch (ListEdit.values()[below(avoidsHarmless ? ListEdit.REPEAT.ordinal() : ListEdit.values().length)]) {
            case REMOVE -> list.remove(at);
            case TRUNCATE -> list.subList(at, size).clear();
            case REPEAT -> list.add(at, chosen);
            case OVERWRITE -> list.set(below(size), chosen);
            case FILL -> Collections.fill(list, chosen);
            case SWAP -> Collections.swap(list, at, below(size));
            case INSERT -> list.add(at + below(2), replacement(element, chosen));
            case REPLACE -> list.set(at, replacement(element, chosen));
        }
        return list;
    }

    /** Returns another value of the same class: a previously seen value, or an adjacent number. */
    private Object replacement(Field field, Object value) {
        if (value instanceof Boolean flag) {
            return !flag;
        } else if (value instanceof Enum<?> constant) {
            Object[] constants = constant.getDeclaringClass().getEnumConstants();
            return constants[below(constants.length)];
        } else if (schema.of(value) instanceof Fixed) {
            return value;
        }
        Object seen = Objects.requireNonNullElse(corpus.sampleLike(field, value, bits()), value);
        if (seen.equals(value) || oneIn(SECONDARY_ONE_IN)) {
            int step = oneIn(2) ? 1 : -1;
            if (value instanceof Long number) {
                return number + step;
            } else if (value instanceof Integer number) {
                return number + step;
            }
        }
        return seen;
    }

    /**
     * The replacement of a value in all fields with one name, so that a claim and its proof stay consistent.
     *
     * @param repeatsOwn whether this node's changed element of a list also overwrites those of other signers
     */
    private record Substitution(String name, Object from, Object to, boolean repeatsOwn) {}

    private Object substitute(Object value, Substitution substitution) {
        List<?> elements = Containers.elements(value);
        if (elements != null) {
            return substituteAll(value, elements, substitution);
        }
        Record parts = schema.partsOf(value);
        if (parts == null || !schema.isEditable(value, self)) {
            return value;
        }
        RecordType type = RecordType.of(parts);
        @Nullable Object[] values = type.values(parts);
        boolean isChanged = false;
        for (int i = 0; i < values.length; i++) {
            Object old = values[i];
            if (old != null) {
                boolean matches =
                        type.fields().get(i).name().equals(substitution.name()) && old.equals(substitution.from());
                values[i] = matches ? substitution.to() : substitute(old, substitution);
                isChanged |= values[i] != old;
            }
        }
        return isChanged ? schema.rebuild(value, values, self) : value;
    }

    private Object substituteAll(Object container, List<?> elements, Substitution substitution) {
        List<Object> list = new ArrayList<>(elements);
        Object own = null;
        boolean isChanged = false;
        for (int i = 0; i < list.size(); i++) {
            Object old = list.get(i);
            Object changed = old == null ? null : substitute(old, substitution);
            if (changed != null && changed != old) {
                list.set(i, changed);
                isChanged = true;
                own = schema.of(changed) instanceof Signed && !schema.isForeign(changed, self) ? changed : own;
            }
        }
        for (int i = 0; own != null && substitution.repeatsOwn() && i < list.size(); i++) {
            if (list.get(i) != null && isForeignRecord(list.get(i))) {
                list.set(i, own);
            }
        }
        return isChanged ? Containers.like(container, list) : container;
    }

    private boolean isForeignRecord(Object value) {
        return schema.of(value) instanceof Signed && schema.isForeign(value, self);
    }

    private boolean isLeaf(Object value) {
        return Containers.elements(value) == null && (schema.partsOf(value) == null || schema.of(value) == null);
    }

    /** Returns the index of a randomly chosen field, or -1 if none can change. */
    private int chooseField(@Nullable Object[] values) {
        int chosen = -1;
        int total = 0;
        for (int i = 0; i < values.length; i++) {
            int weight = sites(values[i]);
            total += weight;
            if (weight > 0 && below(total) < weight) {
                chosen = i;
            }
        }
        return chosen;
    }

    /**
     * Returns the number of editable sites in a value, counting only the last element of a list. Paths are weighted by
     * this number, so a deeply nested field is as likely to be edited as a top-level one.
     */
    private int sites(@Nullable Object value) {
        if (value == null || value instanceof Number) {
            return 1;
        }
        List<?> elements = Containers.elements(value);
        if (elements != null) {
            return elements.isEmpty() ? 1 : LIST_SITES + sites(elements.getLast());
        }
        Record parts = schema.partsOf(value);
        if (parts == null || !schema.isEditable(value, self)) {
            return schema.of(value) instanceof Fixed ? 0 : 1;
        }
        int sites = 1;
        for (Object part : RecordType.of(parts).values(parts)) {
            sites += sites(part);
        }
        return sites;
    }

    private boolean oneIn(int count) {
        return below(count) == 0;
    }

    private int below(int bound) {
        return (int) Draws.below(bits(), bound);
    }

    private long bits() {
        return Mix.mix(key, draws++);
    }
}
