package dev.lockstep.threads.reflection;

import dev.lockstep.random.Mix;
import dev.lockstep.threads.scheduler.Incarnation;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;

/** Gives the methods and constructors of a class an order that differs between incarnations, as the JVM's does between its starts. */
public final class MemberOrder {
    private MemberOrder() {}

    /** Reorders members that are in a deterministic order. As on the JVM, a class's methods precede those that it inherits. */
    public static void shuffle(Executable[] members) {
        long salt = Incarnation.current().hashSalt();
        Arrays.sort(
                members,
                Comparator.comparingInt((Executable member) -> -depthOf(member.getDeclaringClass()))
                        .thenComparingLong(
                                member -> Mix.mix(salt, nameOf(member).hashCode()))
                        .thenComparingLong(member -> Mix.mix(salt, parametersOf(member))));
    }

    /** Interfaces have the depth 0, and so come last. */
    private static int depthOf(Class<?> type) {
        int depth = 0;
        for (Class<?> current = type; current != null && !current.isInterface(); current = current.getSuperclass()) {
            depth++;
        }
        return depth;
    }

    /** A constructor has the name of its class, which may contain an address. */
    private static String nameOf(Executable member) {
        return member instanceof Method ? member.getName() : "";
    }

    private static int parametersOf(Executable member) {
        int hash = 1;
        for (Class<?> parameter : member.getParameterTypes()) {
            hash = 31 * hash + parameter.getName().hashCode();
        }
        return hash;
    }
}
