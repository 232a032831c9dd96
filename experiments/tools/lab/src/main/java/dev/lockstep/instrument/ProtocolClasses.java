package dev.lockstep.instrument;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Decides which classes belong to a protocol, and reads them. */
final class ProtocolClasses {

    private static final String LOCKSTEP = "dev.lockstep.";

    private static final List<String> BUILT_IN =
            List.of("dev.lockstep.raft", "dev.lockstep.pbft", "dev.lockstep.gossip", "dev.lockstep.statemachine");

    /** Libraries whose objects or annotations pass between a protocol and Lockstep or a test. */
    private static final List<String> SHARED = List.of(
            "com.fasterxml",
            "tools.jackson",
            "com.google.common",
            "org.HdrHistogram",
            "org.apache.commons.math3",
            "org.assertj",
            "org.jspecify",
            "org.junit",
            "org.opentest4j");

    /** General-purpose libraries, whose branches say nothing about a protocol. */
    private static final List<String> UTILITIES = List.of(
            "ch.qos.logback",
            "com.esotericsoftware",
            "com.google",
            "io.netty",
            "it.unimi.dsi",
            "kotlin",
            "org.agrona",
            "org.apache.commons",
            "org.apache.log4j",
            "org.apache.logging",
            "org.eclipse.collections",
            "org.slf4j",
            "scala");

    final Class<?> protocol;
    final ClassLoader loader;
    final List<String> prefixes;

    /** The classes that were read, by internal name. */
    final SortedMap<String, ClassCode> read = new TreeMap<>();

    private final Map<String, Optional<Class<?>>> types = new HashMap<>();

    ProtocolClasses(Class<?> protocol, ClassLoader loader, List<String> prefixes) {
        this.protocol = protocol;
        this.loader = loader;
        this.prefixes = prefixes;
    }

    /** Returns whether a name equals the given package or class, or is nested within it. */
    static boolean isWithin(String name, String prefix) {
        return name.startsWith(prefix)
                && (name.length() == prefix.length()
                        || prefix.endsWith(".")
                        || ".$".indexOf(name.charAt(prefix.length())) >= 0);
    }

    static boolean isWithin(String name, List<String> prefixes) {
        return prefixes.stream().anyMatch(prefix -> isWithin(name, prefix));
    }

    /**
     * Returns whether the instrumented protocol gets its own copy of a class. Any class that could reference a copy
     * must be copied too.
     */
    boolean isCopied(Class<?> type) {
        String name = type.getName();
        ClassLoader definer = type.getClassLoader();
        if (type.isArray() || definer == null || definer.equals(ClassLoader.getPlatformClassLoader())) {
            return false;
        }
        if (name.startsWith(LOCKSTEP)) {
            return isWithin(name, BUILT_IN) || isNextToProtocol(type);
        }
        return !isWithin(name, SHARED) || isWithin(name, prefixes);
    }

    private boolean isNextToProtocol(Class<?> type) {
        return isWithin(type.getName(), protocol.getPackageName())
                && Objects.equals(
                        type.getProtectionDomain().getCodeSource(),
                        protocol.getProtectionDomain().getCodeSource());
    }

    /** Returns whether the branches of a class are counted. */
    boolean isSelected(ClassCode code) {
        return prefixes.isEmpty() || isWithin(code.type.getName(), prefixes);
    }

    /**
     * Returns the uninstrumented class for an internal name, or null if it is missing, as an optional dependency may
     * be.
     */
    @Nullable
    Class<?> type(String name) {
        return types.computeIfAbsent(name, this::load).orElse(null);
    }

    private Optional<Class<?>> load(String name) {
        try {
            return Optional.of(Class.forName(name.replace('/', '.'), false, loader));
        } catch (ClassNotFoundException | LinkageError missing) {
            return Optional.empty();
        }
    }

    /** Returns the code of a class, or null if it is not part of the protocol. */
    @Nullable
    ClassCode code(@Nullable Class<?> type) {
        if (type == null) {
            return null;
        }
        String name = type.getName();
        ClassCode code = read.get(name.replace('.', '/'));
        if (code == null
                && isCopied(type)
                && (!isWithin(name, UTILITIES) || isWithin(name, prefixes) || isNextToProtocol(type))) {
            code = new ClassCode(type, bytes(name));
            read.put(code.name, code);
        }
        return code;
    }

    byte[] bytes(String name) {
        try (InputStream stream = loader.getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (stream == null) {
                throw new NoClassDefFoundError("the class loader has no class file for " + name);
            }
            return stream.readAllBytes();
        } catch (IOException e) {
            throw new NoClassDefFoundError("the class file of " + name + " cannot be read: " + e.getMessage());
        }
    }
}
