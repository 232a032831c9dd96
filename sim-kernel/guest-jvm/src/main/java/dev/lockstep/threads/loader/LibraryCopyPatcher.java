package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.NEW;
import static org.objectweb.asm.Opcodes.POP2;

import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.substitution.JdkCopies;
import java.util.Collections;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Keeps a class of {@link JdkCopies} among the copies. The classes that it loads by name are copies too, its resources are those of its original module, and it is rejected
 * if it uses an internal class of the JDK that is neither copied, replaced, nor known to be harmless.
 */
final class LibraryCopyPatcher {
    private static final String FOR_NAME_IN_LOADER = "(Ljava/lang/String;ZLjava/lang/ClassLoader;)Ljava/lang/Class;";

    private final JdkCopies.Library library;
    private final ClassPath path;

    private LibraryCopyPatcher(JdkCopies.Library library, ClassPath path) {
        this.library = library;
        this.path = path;
    }

    /** Patches a copy if its library needs that. */
    static void patch(ClassNode type, ClassPath path) {
        JdkCopies.Library library = JdkCopies.libraryOf(ClassNames.originalOf(type.name));
        if (library != null && library.isPatched()) {
            type.methods.forEach(new LibraryCopyPatcher(library, path)::patch);
        }
    }

    private void patch(MethodNode method) {
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof LdcInsnNode constant && constant.cst instanceof String text) {
                constant.cst = namesCopy(text) ? CallSites.COPY_PREFIX + text : text;
            } else if (instruction instanceof MethodInsnNode call
                    && call.name.equals("forName")
                    && call.desc.equals(FOR_NAME_IN_LOADER)) {
                method.instructions.insertBefore(call, Bytecode.op(POP2));
                call.desc = "(Ljava/lang/String;)Ljava/lang/Class;";
            } else if (instruction instanceof MethodInsnNode call
                    && call.owner.equals("java/lang/Module")
                    && call.name.equals("getResourceAsStream")) {
                method.instructions.set(call, Bytecode.call(JdkCopies.class, "resource"));
            } else {
                InsnList rejection = rejectionOf(instruction);
                if (rejection != null) {
                    insertBefore(method, instruction, rejection);
                }
            }
        }
    }

    /** Frames name an uninitialized object by the label of its {@code NEW}, which must stay next to that instruction. */
    private static void insertBefore(MethodNode method, AbstractInsnNode instruction, InsnList code) {
        LabelNode moved = new LabelNode();
        for (AbstractInsnNode before = instruction.getPrevious();
                before != null && before.getOpcode() < 0;
                before = before.getPrevious()) {
            for (AbstractInsnNode other : method.instructions) {
                if (other instanceof FrameNode frame) {
                    Collections.replaceAll(frame.stack, before, moved);
                }
            }
        }
        code.add(moved);
        method.instructions.insertBefore(instruction, code);
    }

    /** Only internal classes count, because the names of public ones are also those of properties. */
    private boolean namesCopy(String text) {
        String name = text.replace('.', '/');
        return text.startsWith("sun.") && JdkCopies.contain(name) && path.hostClass(name) != null;
    }

    private @Nullable InsnList rejectionOf(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            return isReplaced(call) ? null : rejectionOf(call.owner, call.name);
        }
        if (instruction instanceof TypeInsnNode creation && creation.getOpcode() == NEW) {
            return rejectionOf(creation.desc, "<init>");
        }
        if (instruction instanceof FieldInsnNode field) {
            return rejectionOf(field.owner, field.name);
        }
        if (instruction instanceof InvokeDynamicInsnNode dynamic
                && dynamic.bsmArgs.length > 1
                && dynamic.bsmArgs[1] instanceof Handle target) {
            return rejectionOf(target.getOwner(), target.getName());
        }
        return null;
    }

    private @Nullable InsnList rejectionOf(String owner, String member) {
        Class<?> host = owner.startsWith("[") ? null : path.hostClass(owner);
        if (host == null || host.getModule().isExported(host.getPackageName()) || library.mayUse(owner)) {
            return null;
        }
        return Bytecode.list(
                new LdcInsnNode(RejectedCalls.phrase("uses a part of the JDK that is not simulated", owner, member)
                        + "; turn off the feature that needs it"),
                Bytecode.call(Hooks.class, "reject"));
    }

    private boolean isReplaced(MethodInsnNode call) {
        return path.substitutions()
                        .redirectFor(call.name, call.desc, call.getOpcode() == INVOKESTATIC, call.owner::equals)
                != null;
    }
}
