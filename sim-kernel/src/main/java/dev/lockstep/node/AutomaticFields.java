package dev.lockstep.node;

import java.util.List;

/**
 * The {@link Automatic} components of an options record that the user has not set. It is the record's last component, and
 * is not serialized: a file has {@code auto} for each of them.
 */
@Internal
public record AutomaticFields(List<String> names) {

    /** Every component is set. */
    public static final AutomaticFields NONE = of();

    /** Sorts the names, so that their order does not affect equality. */
    public AutomaticFields {
        names = names.stream().sorted().toList();
    }

    public static AutomaticFields of(String... names) {
        return new AutomaticFields(List.of(names));
    }

    public boolean contains(String name) {
        return names.contains(name);
    }

    /** Returns a copy in which a component is set. */
    public AutomaticFields without(String name) {
        return new AutomaticFields(
                names.stream().filter(other -> !other.equals(name)).toList());
    }
}
