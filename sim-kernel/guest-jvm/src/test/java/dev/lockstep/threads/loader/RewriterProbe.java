package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.RETURN;
import static org.objectweb.asm.Opcodes.V17;

import dev.lockstep.threads.jdk.IdentityHashes;
import dev.lockstep.threads.jdk.Texts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Finds out what happens to a guest's use of a JDK member, by rewriting a class that contains nothing else. */
final class RewriterProbe {
    private static final String HOOKS = Type.getInternalName(Hooks.class);

    private final ClassPath path = new ClassPath(RewriterProbe.class.getClassLoader(), LoadSettings.DEFAULTS);

    /**
     * What becomes of a use of a member.
     *
     * @param isKept whether the member's own code still runs
     * @param calls the other methods that the rewritten code calls
     */
    record Treatment(boolean isRejected, boolean isKept, List<MethodInsnNode> calls) {}

    /** Returns whether this JVM has resolved the class's module. It resolves incubating modules only on request. */
    boolean isResolved(JdkClass type) {
        return path.hostClass(type.name) != null;
    }

    /** Returns the treatment of a member that the guest uses through {@code owner}, which declares or inherits it. */
    Treatment treatmentOf(JdkClass owner, JdkMember member) {
        List<MethodInsnNode> calls = new ArrayList<>();
        boolean isKept = false;
        for (AbstractInsnNode instruction : rewrittenUse(owner, member)) {
            if (instruction instanceof MethodInsnNode call) {
                if (isSame(call, owner, member) || onlyDelegates(call, owner, member)) {
                    isKept = true;
                } else {
                    calls.add(call);
                }
            }
            isKept |= instruction instanceof FieldInsnNode field && field.owner.equals(owner.name);
        }
        boolean isRejected =
                calls.stream().anyMatch(call -> call.owner.equals(HOOKS) && call.name.matches("reject|refuse"));
        return isOverridden(owner, member)
                ? new Treatment(isRejected, false, List.of())
                : new Treatment(isRejected, isKept, calls);
    }

    /** Returns a rewritten descriptor with the JDK's names. */
    String originalOf(String descriptor) {
        return path.substitutions().inverse().mapMethodDesc(descriptor);
    }

    private boolean isSame(MethodInsnNode call, JdkClass owner, JdkMember member) {
        return call.owner.equals(owner.name)
                && call.name.equals(member.name)
                && originalOf(call.desc).equals(member.descriptor);
    }

    /** All calls of {@code toString} and {@code hashCode} are redirected, but for most classes only to call the original. */
    private boolean onlyDelegates(MethodInsnNode call, JdkClass owner, JdkMember member) {
        Class<?> type = path.hostClass(owner.name);
        if (type == null
                || type.isInterface()
                || !member.isOverridable()
                || !path.substitutions().typeFor(owner.name).equals(owner.name)) {
            return false;
        }
        return (call.owner.equals(Type.getInternalName(Texts.class))
                        && call.name.equals("of")
                        && !Texts.isComputed(type))
                || (call.owner.equals(Type.getInternalName(IdentityHashes.class)) && !IdentityHashes.isComputed(type));
    }

    /** Returns whether guests instantiate a subclass of the owner that has its own version of the method. */
    private boolean isOverridden(JdkClass owner, JdkMember member) {
        String subclass = path.substitutions().subclassFor(owner.name);
        if (subclass.equals(owner.name) || !member.isOverridable()) {
            return false;
        }
        ClassNode guestClass = path.outline(subclass);
        if (guestClass != null) {
            return guestClass.methods.stream()
                    .anyMatch(method -> method.name.equals(member.name)
                            && (ClassNames.isCopy(subclass) || method.desc.equals(member.descriptor)));
        }
        for (Class<?> type = path.hostClass(subclass);
                type != null && !type.getModule().isNamed();
                type = type.getSuperclass()) {
            if (Arrays.stream(type.getDeclaredMethods())
                    .anyMatch(method -> method.getName().equals(member.name)
                            && Type.getMethodDescriptor(method).equals(member.descriptor))) {
                return true;
            }
        }
        return false;
    }

    private Iterable<AbstractInsnNode> rewrittenUse(JdkClass owner, JdkMember member) {
        ClassNode type = new ClassNode();
        ClassRemapper guest = new ClassRemapper(type, path.substitutions().remapper(false));
        guest.visit(V17, ACC_PUBLIC, "org/example/Probe", null, ClassNames.OBJECT, null);
        MethodVisitor code = guest.visitMethod(ACC_PUBLIC, "use", "()V", null, null);
        if (member.isField()) {
            code.visitFieldInsn(GETSTATIC, owner.name, member.name, member.descriptor);
        } else {
            boolean isInterface = (owner.access & ACC_INTERFACE) != 0;
            code.visitMethodInsn(
                    opcodeFor(member, isInterface), owner.name, member.name, member.descriptor, isInterface);
        }
        code.visitInsn(RETURN);
        code.visitMaxs(0, 1);
        new ClassRewriter(type, path).rewrite();
        return type.methods.get(0).instructions;
    }

    private static int opcodeFor(JdkMember method, boolean isInterface) {
        if (method.is(ACC_STATIC)) {
            return INVOKESTATIC;
        }
        if (method.name.equals("<init>")) {
            return INVOKESPECIAL;
        }
        return isInterface ? INVOKEINTERFACE : INVOKEVIRTUAL;
    }
}
