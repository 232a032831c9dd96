package dev.lockstep.threads.defined;

import static org.objectweb.asm.Opcodes.DUP_X2;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.SWAP;

import dev.lockstep.threads.loader.Bytecode;
import dev.lockstep.threads.loader.StaticsGenerator;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.HashMap;
import java.util.Map;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Accesses the static fields of other classes for a class that was defined at run time. Where such a field is stored is unknown until
 * its class has been resolved. {@code invokedynamic} would be faster, but generators emit class files that are too old for it.
 */
public final class LinkedStatics {
    private static final Accessors GETTERS = new Accessors();
    private static final Accessors SETTERS = new Accessors();

    private LinkedStatics() {}

    public static MethodHandle getter(Class<?> owner, String name, String descriptor) {
        return accessor(GETTERS.get(owner), owner, name, descriptor, true);
    }

    public static MethodHandle setter(Class<?> owner, String name, String descriptor) {
        return accessor(SETTERS.get(owner), owner, name, descriptor, false);
    }

    public static InsnList replacementOf(FieldInsnNode access) {
        boolean isRead = access.getOpcode() == GETSTATIC;
        InsnList code = Bytecode.list(
                new LdcInsnNode(Type.getObjectType(access.owner)),
                new LdcInsnNode(access.name),
                new LdcInsnNode(access.desc),
                Bytecode.call(LinkedStatics.class, isRead ? "getter" : "setter"));
        if (!isRead) {
            code.add(
                    Type.getType(access.desc).getSize() == 1
                            ? Bytecode.list(Bytecode.op(SWAP))
                            : Bytecode.list(Bytecode.op(DUP_X2), Bytecode.op(POP)));
        }
        code.add(new MethodInsnNode(
                INVOKEVIRTUAL,
                Type.getInternalName(MethodHandle.class),
                "invokeExact",
                isRead ? "()" + access.desc : "(" + access.desc + ")V"));
        return code;
    }

    private static MethodHandle accessor(
            Map<String, MethodHandle> linked, Class<?> owner, String name, String descriptor, boolean isRead) {
        MethodHandle accessor = linked.get(name);
        if (accessor == null) {
            try {
                accessor = link(owner, name, descriptor, isRead);
            } catch (ReflectiveOperationException e) {
                throw new NoSuchFieldError(name);
            }
            linked.put(name, accessor);
        }
        return accessor;
    }

    private static MethodHandle link(Class<?> owner, String name, String descriptor, boolean isRead)
            throws ReflectiveOperationException {
        MethodHandles.Lookup lookup = LoaderInternals.LOOKUP;
        Class<?> type = MethodType.fromMethodDescriptorString("()" + descriptor, owner.getClassLoader())
                .returnType();
        MethodHandle original = lookup.findStaticGetter(owner, name, type);
        Class<?> declarer = lookup.revealDirect(original).getDeclaringClass();
        if (!DefinedClasses.isMoved(declarer, name)) {
            return isRead ? original : lookup.findStaticSetter(owner, name, type);
        }
        Class<?> holder = DefinedClasses.staticsClassOf(declarer);
        return MethodHandles.collectArguments(
                isRead ? lookup.findGetter(holder, name, type) : lookup.findSetter(holder, name, type),
                0,
                lookup.findStatic(holder, StaticsGenerator.GETTER, MethodType.methodType(holder)));
    }

    /** The accessors of a guest class, by field. Only one thread of its runtime runs at a time. */
    private static final class Accessors extends ClassValue<Map<String, MethodHandle>> {
        @Override
        protected Map<String, MethodHandle> computeValue(Class<?> owner) {
            return new HashMap<>();
        }
    }
}
