package dev.lockstep.protocol;

import dev.lockstep.node.Envelope;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Timer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The names of the message, event or timer types that occur in a run. Not thread-safe.
 */
@Internal
public final class TypeNames {

    private static final String OPTIONAL = "optional ";

    /** Cached, because the reflection is slow and each fault that had no effect needs its result. */
    private static final ClassValue<List<String>> RELATIVES = new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> type) {
            return relatives(type);
        }
    };

    /** The first value seen under each name. */
    private final Map<String, Object> samples = new LinkedHashMap<>();

    /** Returns the form in which a fault names a type that the protocol need not have. */
    public static String unchecked(String name) {
        return OPTIONAL + name;
    }

    /** Returns whether a fault names a type in the {@link #unchecked} form. */
    public static boolean isUnchecked(String type) {
        return type.startsWith(OPTIONAL);
    }

    /** Returns the name that a fault's type matches, without the {@link #unchecked} prefix. */
    public static String matchedBy(String type) {
        return isUnchecked(type) ? type.substring(OPTIONAL.length()) : type;
    }

    /** Records a value that has occurred under this name. */
    public void add(String name, Object value) {
        samples.putIfAbsent(name, value);
    }

    /** Records all names that another instance has recorded. */
    public void addAll(TypeNames other) {
        other.samples.forEach(this::add);
    }

    /** Returns whether a value with this name has occurred. */
    public boolean hasOccurred(String name) {
        return samples.containsKey(name);
    }

    /** Returns the names that occurred, and those declared in the same enum, sealed hierarchy or enclosing type. */
    public SortedSet<String> known() {
        SortedSet<String> known = new TreeSet<>(samples.keySet());
        samples.forEach((name, sample) -> {
            Object value = body(sample);
            if (value instanceof Timer && value instanceof Enum<?> timer) {
                Stream.of(timer.getDeclaringClass().getEnumConstants()).forEach(each -> known.add(each.name()));
            } else if (value.getClass().getSimpleName().equals(name)) {
                known.addAll(RELATIVES.get(value.getClass()));
            }
        });
        return known;
    }

    private static Object body(Object sample) {
        if (sample instanceof QuorumRpc.Request request) {
            return body(request.body());
        } else if (sample instanceof Envelope envelope) {
            return body(envelope.value());
        }
        return sample instanceof QuorumRpc.Reply reply ? body(reply.body()) : sample;
    }

    private static List<String> relatives(Class<?> start) {
        Set<String> names = new TreeSet<>();
        Deque<Class<?>> open = new ArrayDeque<>(List.of(start));
        Class<?> enclosing = start.getDeclaringClass();
        if (enclosing != null) {
            Class<?> family = ProtocolEvent.class.isAssignableFrom(start) ? ProtocolEvent.class : Message.class;
            Stream.of(enclosing.getDeclaredClasses())
                    .filter(family::isAssignableFrom)
                    .forEach(open::add);
        }
        Set<Class<?>> visited = new LinkedHashSet<>();
        while (!open.isEmpty()) {
            Class<?> type = open.remove();
            if (!visited.add(type)) {
                continue;
            }
            if (type.isSealed()) {
                open.addAll(List.of(type.getPermittedSubclasses()));
            } else if (!type.isInterface()) {
                names.add(type.getSimpleName());
            }
            Stream.of(type.getInterfaces()).filter(Class::isSealed).forEach(open::add);
        }
        return List.copyOf(names);
    }
}
