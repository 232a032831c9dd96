package dev.lockstep.threads.defined;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.V1_8;

import dev.lockstep.threads.loader.Bytecode;
import dev.lockstep.threads.loader.ClassNames;
import dev.lockstep.threads.loader.ClassPath;
import dev.lockstep.threads.loader.GuestClasses;
import dev.lockstep.threads.loader.GuestLoader;
import dev.lockstep.threads.loader.Hooks;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Classes that a guest injects into a package of the JDK, as generators do to reach {@code ClassLoader.defineClass}. They would outlive the
 * run there, so they go to a package of the shared loader instead. They can use what is public, or has a substitute.
 */
public final class JdkInjections {
    private static final String PACKAGE = "injected/";
    private static final String ANCHOR = "injected.Anchor";

    private JdkInjections() {}

    /** Returns the real name of an injected class. */
    static String relocated(String name) {
        return PACKAGE + name.replace('/', '_');
    }

    /** Returns a lookup that can define hidden classes with such names. */
    static MethodHandles.Lookup lookupIn(GuestLoader loader) {
        Class<?> anchor = LoaderInternals.findLoadedClass(loader, ANCHOR);
        if (anchor == null) {
            ClassNode empty = new ClassNode();
            empty.visit(V1_8, ACC_FINAL, ANCHOR.replace('.', '/'), null, ClassNames.OBJECT, null);
            anchor = LoaderInternals.defineClass(loader, GuestClasses.toBytes(empty), null);
        }
        return LoaderInternals.LOOKUP.in(anchor);
    }

    /** Makes a rewritten class end the run where it would be denied the access that it has on a real JVM. */
    public static void rejectInternalAccess(ClassNode type, ClassPath path) {
        if (!type.name.startsWith(PACKAGE)) {
            return;
        }
        for (MethodNode method : type.methods) {
            for (AbstractInsnNode instruction : method.instructions) {
                String member = internalMemberOf(instruction, type, path);
                if (member != null) {
                    String what = "it injects a class into the JDK to reach " + member.replace('/', '.')
                            + ": configure the library to use reflection instead";
                    method.instructions.insertBefore(
                            instruction, Bytecode.list(new LdcInsnNode(what), Bytecode.call(Hooks.class, "reject")));
                }
            }
        }
    }

    private static @Nullable String internalMemberOf(AbstractInsnNode instruction, ClassNode type, ClassPath path) {
        if (instruction instanceof FieldInsnNode access && path.isJdk(access.owner)) {
            Class<?> owner = path.hostClass(access.owner);
            boolean isPublic = owner != null
                    && Modifier.isPublic(owner.getModifiers())
                    && Arrays.stream(owner.getFields())
                            .anyMatch(field -> field.getName().equals(access.name));
            return isPublic ? null : access.owner + "." + access.name;
        }
        if (instruction instanceof MethodInsnNode call
                && path.isJdk(call.owner)
                && !call.owner.equals(type.superName)) {
            Class<?> owner = path.hostClass(call.owner);
            boolean isInternal = owner == null
                    || !Modifier.isPublic(owner.getModifiers())
                    || Arrays.stream(owner.getDeclaredMethods())
                            .anyMatch(method -> !Modifier.isPublic(method.getModifiers())
                                    && method.getName().equals(call.name)
                                    && Type.getMethodDescriptor(method).equals(call.desc));
            return isInternal ? call.owner + "." + call.name : null;
        }
        return null;
    }
}
