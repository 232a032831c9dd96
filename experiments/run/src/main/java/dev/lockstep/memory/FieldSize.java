package dev.lockstep.memory;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The objects at one path of a state, such as {@code sessions[].replies}. All elements of a collection share a path, as
 * do all links of a chain. An object belongs to the shortest path that reaches it.
 */
public final class FieldSize {

    /** The step to the elements of a collection or array, or to the values of a map. */
    static final String ELEMENTS = "[]";

    static final String KEYS = "[keys]";

    /** The step to the parts that grow by design. It does not appear in paths. */
    private static final String DATA = "";

    private static final int MAX_DEPTH = 16;
    private static final int MAX_PATHS = 20_000;

    private final @Nullable FieldSize parent;
    private final FieldSize root;
    private final Object step;
    private final String name;
    private final int depth;
    private final List<FieldSize> children = new ArrayList<>(0);
    private int paths;
    private long ownBytes;
    private long items;
    private long totalBytes = -1;
    private @Nullable Class<?> type;
    private long votes;
    private boolean holdsRecords;
    private @Nullable String unread;

    FieldSize() {
        this(null, new Object(), "");
    }

    private FieldSize(@Nullable FieldSize parent, Object step, String name) {
        this.parent = parent;
        this.root = parent == null ? this : parent.root;
        this.step = step;
        this.name = name;
        this.depth = parent == null ? 0 : parent.depth + 1;
    }

    /** Returns the path one step further. A field that occurs twice leads back to its first occurrence. */
    @SuppressWarnings("ReferenceEquality") // steps are constants and cached fields
    FieldSize child(Object next, String nextName) {
        if (isData()) {
            return this;
        }
        for (FieldSize child : children) {
            if (child.step == next) {
                return child;
            }
        }
        for (FieldSize outer = this; outer != null && !(next instanceof String); outer = outer.parent) {
            if (outer.step == next) {
                return outer;
            }
        }
        if (next != DATA && (depth >= MAX_DEPTH || root.paths >= MAX_PATHS)) {
            return this;
        }
        root.paths++;
        FieldSize child = new FieldSize(this, next, nextName);
        children.add(child);
        return child;
    }

    /** Returns the part of this path that grows by design. */
    FieldSize data() {
        return child(DATA, DATA);
    }

    /** Returns the same part, and marks it as holding objects that are also in storage. */
    FieldSize records() {
        FieldSize part = data();
        part.holdsRecords = true;
        return part;
    }

    boolean holdsRecords() {
        return holdsRecords;
    }

    /** Returns whether these are maps or sets that can gain keys. The immutable ones of the JDK and Guava have no common type. */
    boolean acceptsKeys() {
        return type != null
                && (Map.class.isAssignableFrom(type) || Set.class.isAssignableFrom(type))
                && !type.getName().contains("Immutable");
    }

    boolean isData() {
        return DATA.equals(step);
    }

    void add(long bytes, long count) {
        ownBytes += bytes;
        items += count;
    }

    /** Counts a reference in the vote for the most frequent class (Boyer and Moore). */
    void refersTo(Class<?> referenced) {
        if (votes == 0) {
            type = referenced;
        }
        votes += referenced == type ? 1 : -1;
    }

    /** Records that the content of an object at this path is not counted. */
    void cannotRead(Class<?> content) {
        omits(field() + " (" + content.getName() + ")");
    }

    void omits(String part) {
        if (root.unread == null) {
            root.unread = part;
        }
    }

    /** Describes the first part of the state that is not counted. If there is one, the size is a lower bound. */
    public Optional<String> unread() {
        return Optional.ofNullable(root.unread).map(part -> part + " cannot be read");
    }

    List<FieldSize> children() {
        return children;
    }

    long ownBytes() {
        return ownBytes;
    }

    /** Returns the number of objects, or of their elements if they are collections, arrays or buffers. */
    long items() {
        return items;
    }

    /** Returns the size including all longer paths. Call this after the traversal. */
    public long totalBytes() {
        if (totalBytes < 0) {
            totalBytes = ownBytes
                    + children.stream().mapToLong(FieldSize::totalBytes).sum();
        }
        return totalBytes;
    }

    public String path() {
        String outer = parent == null ? "" : parent.path();
        return outer.isEmpty() || step instanceof String ? outer + name : outer + "." + name;
    }

    /** Returns the path of the field, without the steps to its elements. */
    String field() {
        return parent != null && step instanceof String ? parent.field() : path();
    }

    /** Returns the class of the elements if these are collections or arrays of objects, and otherwise their own. */
    String elementClass() {
        if (isData() && parent != null) {
            return parent.elementClass();
        }
        return children.stream()
                .filter(child -> ELEMENTS.equals(child.step) && child.type != null)
                .findFirst()
                .map(FieldSize::className)
                .orElseGet(this::className);
    }

    private String className() {
        if (type != null && Map.Entry.class.isAssignableFrom(type)) {
            // the maps of a guest are read by reflection, so their entries are visible
            for (FieldSize child : children) {
                if (child.name.startsWith("val")) {
                    return child.className();
                }
            }
        }
        if (type == null) {
            return "Object";
        }
        return type.isAnonymousClass() || type.isHidden()
                ? (type.getInterfaces().length > 0 ? type.getInterfaces()[0] : type.getSuperclass()).getSimpleName()
                : type.getSimpleName();
    }

    /** Describes the largest field, or its part if one has most of its size, such as {@code log.entries (3.1 MiB)}. */
    public String largestField() {
        FieldSize largest = largestChild().orElse(this);
        for (FieldSize part = largest.largestChild().orElse(null);
                part != null && !(part.step instanceof String) && 2 * part.totalBytes() > largest.totalBytes();
                part = part.largestChild().orElse(null)) {
            largest = part;
        }
        return (largest.path().isEmpty() ? "the node itself" : largest.path()) + " ("
                + SizeText.of((double) largest.totalBytes()) + ")";
    }

    private Optional<FieldSize> largestChild() {
        return children.stream().max(Comparator.comparingLong(FieldSize::totalBytes));
    }

    /** Returns a name that distinguishes this path among those of the same parent. */
    String key() {
        return name;
    }
}
