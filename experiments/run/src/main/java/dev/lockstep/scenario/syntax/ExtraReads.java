package dev.lockstep.scenario.syntax;

import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.Suggestions;
import dev.lockstep.node.ExtraValue;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.ExtraOptions;
import dev.lockstep.protocol.Protocol;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** The {@linkplain ExtraOptions parameters} that a protocol's classes read, found in their code before any run. */
@Internal
public final class ExtraReads {
    private static final List<Class<?>> TYPES =
            List.of(int.class, long.class, double.class, boolean.class, Duration.class, String.class);

    private static final ClassValue<ExtraReads> BY_CLASS = new ClassValue<>() {
        @Override
        protected ExtraReads computeValue(Class<?> protocol) {
            return new ExtraReads(new ProtocolCode(protocol));
        }
    };

    private final SortedSet<String> names = new TreeSet<>();

    /** The types of the names that were the only candidate of a call. The others are checked when they are read. */
    private final Map<String, Class<?>> types = new TreeMap<>();

    private final boolean isComplete;

    private ExtraReads(ProtocolCode code) {
        isComplete = code.isComplete();
        code.classes().stream()
                .filter(file -> file.texts().contains("extra"))
                .flatMap(file -> code.methodsOf(file).stream())
                .forEach(this::scan);
    }

    public static ExtraReads of(Protocol<?> protocol) {
        return BY_CLASS.get(protocol.getClass());
    }

    /** The name of a call is among the constants since the previous one. Other text there can only let a misspelling pass that equals it. */
    private void scan(MethodNode method) {
        List<String> constants = new ArrayList<>();
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof LdcInsnNode load && load.cst instanceof String text) {
                constants.add(text);
            } else if (instruction instanceof MethodInsnNode call && call.name.equals("extra")) {
                for (Class<?> type : TYPES) {
                    if (call.desc.equals(
                            MethodType.methodType(type, String.class, type).toMethodDescriptorString())) {
                        // the last constant before a call for text may be its fallback
                        int candidates = constants.size()
                                - (type == String.class
                                                && constants.size() > 1
                                                && call.getPrevious() instanceof LdcInsnNode
                                        ? 1
                                        : 0);
                        names.addAll(constants.subList(0, candidates));
                        if (candidates == 1) {
                            types.put(constants.get(0), type);
                        }
                        constants.clear();
                    }
                }
            }
        }
    }

    /** Returns whether the protocol reads a parameter. If some of its classes have no file, it may read any. */
    public boolean reads(String name) {
        return !isComplete || names.contains(name);
    }

    /** Rejects the parameters that the protocol does not read, or reads as another type. */
    public static void validate(Protocol<?> protocol, Record options) {
        SortedMap<String, ExtraValue> values = options instanceof ExtraOptions own ? own.extra() : null;
        if (values != null) {
            values.forEach((name, value) -> of(protocol).validate(protocol.name(), name, value));
        }
    }

    private void validate(String protocol, String name, ExtraValue value) {
        Class<?> type = types.get(name);
        if (!reads(name)) {
            throw new IllegalArgumentException(
                    "options.extra." + name + " must be a parameter that protocol " + protocol + " reads, "
                            + (names.isEmpty()
                                    ? "but its code has no call such as options.extra(\"" + name + "\", 1)"
                                    : "one of: " + String.join(", ", names)
                                            + Suggestions.didYouMean(name, List.copyOf(names))));
        } else if (type != null && !value.fits(type)) {
            throw new IllegalArgumentException("options.extra." + name + "="
                    + JsonNodes.text(LockstepMapper.json().toTree(value)) + " must be " + ExtraValue.describe(type));
        }
    }
}
