package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STRICT;
import static org.objectweb.asm.Opcodes.ACC_SUPER;
import static org.objectweb.asm.Opcodes.ACC_SYNCHRONIZED;
import static org.objectweb.asm.Opcodes.V1_8;

import java.util.Arrays;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.JSRInlinerAdapter;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Gives an interface from before Java 7 the modifiers and stack map frames that it needs once its version is raised. */
final class OldInterfaces {
    private OldInterfaces() {}

    static void modernize(ClassNode type, ClassPath path) {
        type.access = (type.access & ~ACC_SUPER) | ACC_ABSTRACT;
        type.methods.forEach(method -> method.access &= ~(ACC_STRICT | ACC_SYNCHRONIZED));
        type.methods.replaceAll(method -> hasBranches(method) ? withFrames(type, method, path) : method);
    }

    private static boolean hasBranches(MethodNode method) {
        return Arrays.stream(method.instructions.toArray()).anyMatch(JumpInsnNode.class::isInstance)
                || !method.tryCatchBlocks.isEmpty();
    }

    private static MethodNode withFrames(ClassNode type, MethodNode method, ClassPath path) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES) {
            @Override
            protected String getCommonSuperClass(String first, String second) {
                String common = first;
                while (!path.isSubtype(second, common)) {
                    common = superclassOf(common, path);
                }
                return common;
            }
        };
        writer.visit(V1_8, ACC_PUBLIC, type.name, null, ClassNames.OBJECT, null);
        method.accept(new JSRInlinerAdapter(
                writer.visitMethod(method.access, method.name, method.desc, null, null),
                method.access,
                method.name,
                method.desc,
                null,
                null));
        ClassNode copy = new ClassNode();
        new ClassReader(writer.toByteArray()).accept(copy, ClassReader.EXPAND_FRAMES);
        return copy.methods.get(0);
    }

    private static String superclassOf(String name, ClassPath path) {
        ClassNode outline = path.outline(name);
        if (outline != null) {
            return outline.superName;
        }
        Class<?> host = path.hostClass(name);
        return host == null || host.isInterface() ? ClassNames.OBJECT : Type.getInternalName(host.getSuperclass());
    }
}
