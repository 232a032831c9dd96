package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_ENUM;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.CHECKCAST;
import static org.objectweb.asm.Opcodes.SWAP;
import static org.objectweb.asm.Opcodes.V21;

import dev.lockstep.threads.reflection.EnumConstants;
import dev.lockstep.threads.reflection.EnumPlaceholders;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Connects the enums whose constants belong to an incarnation to their {@link EnumPlaceholders}. */
final class EnumRewriter {
    private EnumRewriter() {}

    static void rewrite(ClassNode type, ClassPath path) {
        if ((type.access & ACC_ENUM) == 0 || !path.hasOwnStatics(type.name)) {
            return;
        }
        String array = "[L" + type.name + ";";
        for (MethodNode method : type.methods) {
            boolean isStatic = (method.access & ACC_STATIC) != 0;
            if (isStatic && method.name.equals("values") && method.desc.equals("()" + array)) {
                String names = type.fields.stream()
                        .filter(field -> (field.access & ACC_ENUM) != 0)
                        .map(field -> field.name)
                        .collect(Collectors.joining(EnumPlaceholders.SEPARATOR));
                Bytecode.returnUnlessNull(
                        method,
                        Bytecode.list(
                                new LdcInsnNode(Type.getObjectType(type.name)),
                                new LdcInsnNode(names),
                                Bytecode.call(EnumPlaceholders.class, "ifAskedByJdk"),
                                new TypeInsnNode(CHECKCAST, array)),
                        array);
            } else if (method.name.equals("toString") && method.desc.equals("()Ljava/lang/String;") && !isStatic) {
                describeConstant(type, method);
            }
        }
    }

    /** Maps constants where any class exchanges them with the JDK. */
    static void rewriteUses(ClassNode type, ClassPath path) {
        for (MethodNode method : type.methods) {
            if (method.name.equals("resolveObject")
                    && method.desc.equals("(Ljava/lang/Object;)Ljava/lang/Object;")
                    && method.instructions.size() > 0
                    && path.isSubtype(type.name, "java/io/ObjectInputStream")) {
                method.instructions.insert(Bytecode.list(
                        new VarInsnNode(ALOAD, 1),
                        Bytecode.call(EnumConstants.class, "deserialized"),
                        new VarInsnNode(ASTORE, 1)));
            }
        }
        if ((type.version & 0xffff) >= V21) {
            rewriteSwitches(type);
        }
    }

    /** Maps the constants that the JDK passes to an operation of an MXBean. */
    static void mapParameters(ClassNode type, MethodNode method, ClassPath path) {
        if (type.interfaces.isEmpty()
                || (method.access & ACC_STATIC) != 0
                || type.interfaces.stream()
                        .map(path::outline)
                        .noneMatch(parent -> parent != null
                                && path.isMxBean(parent)
                                && ClassPath.declares(parent, method.name, method.desc))) {
            return;
        }
        int local = 1;
        for (Type parameter : Type.getArgumentTypes(method.desc)) {
            if (path.isEnumOfIncarnation(parameter)) {
                method.instructions.insert(Bytecode.list(
                        new VarInsnNode(ALOAD, local),
                        Bytecode.call(EnumConstants.class, "current"),
                        new TypeInsnNode(CHECKCAST, parameter.getInternalName()),
                        new VarInsnNode(ASTORE, local)));
            }
            local += parameter.getSize();
        }
    }

    /** Passes the JDK's own instance of a constant to the switches with patterns, which compare by identity. */
    private static void rewriteSwitches(ClassNode type) {
        for (MethodNode method : type.methods) {
            for (AbstractInsnNode instruction : method.instructions) {
                if (instruction instanceof InvokeDynamicInsnNode dynamic && hasConstantLabel(dynamic)) {
                    method.instructions.insertBefore(
                            dynamic,
                            Bytecode.list(
                                    Bytecode.op(SWAP),
                                    Bytecode.call(EnumPlaceholders.class, "knownToJdk"),
                                    new TypeInsnNode(
                                            CHECKCAST, Type.getArgumentTypes(dynamic.desc)[0].getInternalName()),
                                    Bytecode.op(SWAP)));
                }
            }
        }
    }

    private static boolean hasConstantLabel(InvokeDynamicInsnNode dynamic) {
        return dynamic.bsm.getOwner().equals("java/lang/runtime/SwitchBootstraps")
                && (dynamic.bsm.getName().equals("enumSwitch")
                        || Arrays.stream(dynamic.bsmArgs).anyMatch(EnumRewriter::isEnumLabel));
    }

    /** The label of a primitive component in a record pattern is a dynamic constant too. */
    private static boolean isEnumLabel(Object label) {
        return label instanceof ConstantDynamic constant
                && constant.getDescriptor().equals(Type.getDescriptor(Enum.EnumDesc.class));
    }

    /** The JDK calls {@code toString} on the elements of an annotation. */
    private static void describeConstant(ClassNode type, MethodNode method) {
        if (method.instructions.size() > 0) {
            Bytecode.returnUnlessNull(
                    method,
                    Bytecode.list(new VarInsnNode(ALOAD, 0), Bytecode.call(EnumPlaceholders.class, "describe")),
                    "java/lang/String",
                    type.name);
        }
    }
}
