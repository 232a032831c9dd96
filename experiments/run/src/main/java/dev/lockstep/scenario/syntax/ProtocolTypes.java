package dev.lockstep.scenario.syntax;

import dev.lockstep.data.ClassFile;
import dev.lockstep.data.Suggestions;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.node.Envelope;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.SocketMessage;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.QuorumRpc;
import dev.lockstep.protocol.TypeNames;
import dev.lockstep.scenario.Protocols;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names of a protocol's message, event, timer and storage types. Protocols do not declare them, so they are read
 * from the class files. A doubtful name is accepted, because a run still reports a fault that matched nothing.
 */
@Internal
public final class ProtocolTypes {

    private static final ClassValue<ProtocolTypes> BY_CLASS = new ClassValue<>() {
        @Override
        protected ProtocolTypes computeValue(Class<?> protocol) {
            return new ProtocolTypes(protocol);
        }
    };

    private static final List<String> APPLICATION_CLASSES =
            List.of("dev/lockstep/application/Events", ProtocolCode.name(ApplicationEvent.class));

    /** Wrapper messages, which have the kind name of the message that they contain. */
    private static final List<String> WRAPPERS = List.of(
            ProtocolCode.name(QuorumRpc.Request.class),
            ProtocolCode.name(QuorumRpc.Reply.class),
            ProtocolCode.name(Envelope.class));

    /** The packages whose messages are accepted but not suggested, because they are usually parts of other messages. */
    private static final List<String> PARTS = List.of("dev/lockstep/bft/", "dev/lockstep/byzantine/");

    /** The name prefixes of JDK classes whose instances a node may store without mentioning the class. */
    private static final List<String> JDK_VALUES = List.of(
            "java/lang/",
            "java/util/",
            "java/time/",
            "java/math/",
            "java/nio/",
            "java/util/ImmutableCollections$",
            "java/util/Collections$");

    /** The messages that Lockstep provides to any protocol. */
    private static final Pattern SHARED_MESSAGE =
            Pattern.compile("dev/lockstep/(bft|byzantine|fault|hosting|node|protocol|replication|threads)/.*");

    /** The events that Lockstep may emit for any protocol. */
    private static final Pattern HOST_EVENT =
            Pattern.compile("dev/lockstep/(byzantine|fault|host|hosting|measure|metric|node|protocol)/.*");

    private final boolean isComplete;
    private final boolean mayHaveSockets;
    private final List<ClassFile> ownMessages;
    private final List<ClassFile> events;

    /** Whether an application may emit events, whose names are arbitrary. */
    private final boolean hasApplication;

    private final Map<TriggerPoint, SortedSet<String>> declared = new EnumMap<>(TriggerPoint.class);

    /** The trigger points at which the protocol computes type names at run time. */
    private final Set<TriggerPoint> computed = EnumSet.noneOf(TriggerPoint.class);

    private final ComputedNames computedNames;

    /** The packages and enclosing classes of the protocol's messages and events, as prefixes of binary names. */
    private final Set<String> namePrefixes = new TreeSet<>();

    private final ClassLoader loader;
    private final String packagePrefix;

    private ProtocolTypes(Class<?> protocol) {
        ProtocolCode code = new ProtocolCode(protocol);
        loader = protocol.getClassLoader();
        packagePrefix = ProtocolCode.name(protocol).replaceFirst("[^/]*$", "");
        isComplete = code.isComplete();
        mayHaveSockets = !isComplete
                || ExternalSystem.class.isAssignableFrom(protocol)
                || code.subtypes(SocketMessage.class).stream().anyMatch(file -> !file.isAbstract());
        hasApplication = ExternalSystem.class.isAssignableFrom(protocol)
                || code.classes().stream().anyMatch(file -> APPLICATION_CLASSES.contains(file.name()));
        List<ClassFile> messages = new ArrayList<>(code.subtypes(Message.class));
        List<ClassFile> envelopes = code.subtypes(Envelope.class);
        messages.removeIf(message -> WRAPPERS.contains(message.name()) || envelopes.contains(message));
        // a node sends its tasks only to itself
        if (messages.removeIf(message -> message.name().equals("dev/lockstep/hosting/HostedTask"))) {
            computed.add(TriggerPoint.RECEIVE);
        }
        ownMessages = messages.stream()
                .filter(file -> !file.isAbstract()
                        && !SHARED_MESSAGE.matcher(file.name()).matches())
                .toList();
        if (messages.removeIf(message -> message.declaresMethod("kindName"))) {
            computed.addAll(List.of(TriggerPoint.SEND, TriggerPoint.RECEIVE));
        }
        List<ClassFile> timers = code.subtypes(Timer.class);
        if (timers.stream().anyMatch(timer -> timer.declaresMethod("name"))) {
            computed.add(TriggerPoint.TIMEOUT);
        }
        List<ClassFile> suggested = messages.stream()
                .filter(file -> PARTS.stream().noneMatch(file.name()::startsWith))
                .toList();
        declare(TriggerPoint.SEND, simpleNames(suggested));
        declare(TriggerPoint.RECEIVE, simpleNames(suggested));
        events = code.subtypes(ProtocolEvent.class);
        declare(TriggerPoint.EMIT, simpleNames(events));
        Stream.concat(messages.stream(), events.stream())
                .map(file -> file.name().replaceFirst("[^/$]*$", "").replace('/', '.'))
                .forEach(namePrefixes::add);
        declare(TriggerPoint.TIMEOUT, timers.stream().flatMap(timer -> timer.enumConstants().stream()));
        declare(TriggerPoint.SYNC, Stream.of("sync", "force"));
        declare(TriggerPoint.WRITE, Stream.of("remove", "truncate", "discardBefore"));
        declare(TriggerPoint.WRITE, simpleNames(List.copyOf(code.classes())));
        computedNames = new ComputedNames(computed.isEmpty() ? List.of() : code.classes());
    }

    /** Returns the types of the protocol with this name. */
    public static ProtocolTypes of(String protocol) {
        return BY_CLASS.get(Protocols.named(protocol).getClass());
    }

    static ProtocolTypes of(Class<?> protocol) {
        return BY_CLASS.get(protocol);
    }

    private static Stream<String> simpleNames(List<ClassFile> classes) {
        return classes.stream()
                .filter(file -> !file.isAbstract())
                .map(file -> ClassFile.simpleName(file.name()))
                .filter(name -> !name.isEmpty());
    }

    private void declare(TriggerPoint point, Stream<String> names) {
        names.forEach(declared.computeIfAbsent(point, unseen -> new TreeSet<>())::add);
    }

    private SortedSet<String> declared(TriggerPoint point) {
        return Objects.requireNonNull(declared.get(point));
    }

    /** Returns whether the protocol has a class or constant of this name that can occur at a trigger point. */
    public boolean declares(TriggerPoint point, String name) {
        return declared(point).contains(name)
                || switch (point) {
                    case SEND, RECEIVE -> isUnused(name, Message.class);
                    case EMIT -> isUnused(name, ProtocolEvent.class);
                    default -> false;
                };
    }

    /**
     * Returns whether a class of this name exists next to the protocol's other types, although its code does not use it
     * yet.
     */
    private boolean isUnused(String name, Class<?> family) {
        return namePrefixes.stream()
                .flatMap(prefix -> load(prefix + name).stream())
                .anyMatch(type ->
                        family.isAssignableFrom(type) && !type.isInterface() && !Envelope.class.isAssignableFrom(type));
    }

    /**
     * Returns the message classes that the protocol defines itself.
     *
     * @param names selects the classes that may have one of these type names; empty for all
     */
    public List<Class<?>> ownMessages(Collection<String> names) {
        return ownMessages.stream()
                .filter(file -> names.isEmpty()
                        || names.contains(ClassFile.simpleName(file.name()))
                        || file.declaresMethod("kindName"))
                .flatMap(file -> load(file.name().replace('/', '.')).stream())
                .toList();
    }

    private Optional<Class<?>> load(String name) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError absent) {
            return Optional.empty();
        }
    }

    /** Returns false if a type of event belongs to another protocol. */
    public static boolean mayEmit(String protocol, Class<?> event) {
        String name = ProtocolCode.name(event);
        return HOST_EVENT.matcher(name).matches() || of(protocol).ownsEvent(name);
    }

    private boolean ownsEvent(String name) {
        // a copy may reach the classes of its original through shared code, but emits those of its own package
        String own = packagePrefix + name.substring(name.lastIndexOf('/') + 1);
        return !isComplete || (hasEvent(name) && (name.equals(own) || !hasEvent(own)));
    }

    private boolean hasEvent(String name) {
        return events.stream().anyMatch(file -> file.name().equals(name));
    }

    /** Returns whether the protocol can reach the sockets of guests. Only a run shows whether it opens any. */
    boolean mayHaveSockets() {
        return mayHaveSockets;
    }

    /** Returns whether a fault may name this type. */
    boolean accepts(TriggerPoint point, String type) {
        return !isComplete
                || TypeNames.isUnchecked(type)
                || declares(point, type)
                || (point == TriggerPoint.EMIT && hasApplication)
                || (computed.contains(point) && computedNames.isPossible(type))
                || (point == TriggerPoint.WRITE && isJdkValue(type));
    }

    /** Returns a name that is known to occur in a form that passes validation, marking it as unchecked if necessary. */
    public String accepted(TriggerPoint point, String type) {
        return accepts(point, type) ? type : TypeNames.unchecked(type);
    }

    private static boolean isJdkValue(String name) {
        return name.endsWith("[]")
                || JDK_VALUES.stream()
                        .anyMatch(prefix ->
                                ClassLoader.getPlatformClassLoader().getResource(prefix + name + ".class") != null);
    }

    /** Returns the error message for a type that is not {@linkplain #accepts accepted}. */
    String unknown(TriggerPoint point, String type) {
        List<String> known = new ArrayList<>(declared(point));
        if (!computed.contains(point) && point != TriggerPoint.WRITE && !known.isEmpty()) {
            return Suggestions.unknown(type, known);
        }
        // the list of known names would be incomplete or too long, so only suggest the closest
        if (computed.contains(point)) {
            known.addAll(computedNames.all());
        }
        Optional<String> closest = Suggestions.closest(type, known);
        return type + " is unknown"
                + closest.map(name -> ", did you mean " + name + "?").orElse("");
    }
}
