package dev.lockstep.threads.loader;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/** A method, constructor or static field of the JDK. The code of a field is its part of the static initializer. */
final class JdkMember {
    final JdkClass owner;
    final String name;
    final String descriptor;
    final int access;
    final List<Use> uses = new ArrayList<>();

    /** The sinks that the member's own instructions reach. */
    int ownSinks;

    private @Nullable String signature;

    /** An instruction that calls a method, reads a static field or creates an object. */
    record Use(int opcode, String owner, String name, String descriptor) {}

    JdkMember(JdkClass owner, String name, String descriptor, int access) {
        this.owner = owner;
        this.name = name;
        this.descriptor = descriptor;
        this.access = access;
    }

    boolean is(int flags) {
        return (access & flags) != 0;
    }

    boolean isField() {
        return !descriptor.startsWith("(");
    }

    boolean isOverridable() {
        return !is(Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE) && !name.equals("<init>");
    }

    @Override
    public String toString() {
        if (signature == null) {
            signature = MemberPattern.signature(owner.name, name, descriptor);
        }
        return signature;
    }
}
