package dev.lockstep.cost;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Defines a copy of all of Lockstep's classes that counts its {@link Steps}: method entries, loop iterations, allocated
 * array elements, and the elements of collections that the JDK searches or copies for it.
 *
 * <p>The copy treats every run as a long one. A run with several threads therefore uses them from its first event,
 * whether or not the host has a free core.
 */
final class StepCountingLoader extends ClassLoader {

    private static final String LONG_RUN_THRESHOLD = "longRunEvents";
    private static final List<String> LISTS = List.of("java/util/List", "java/util/ArrayList", "java/util/Queue");
    private static final List<String> SEARCHES = List.of("contains", "indexOf", "remove");

    private volatile boolean hasRemovedThreshold;

    StepCountingLoader() {
        super(StepCountingLoader.class.getClassLoader());
    }

    /** Returns whether the field that distinguishes long runs was found. */
    boolean hasRemovedThreshold() {
        return hasRemovedThreshold;
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("dev.lockstep.") || name.equals(Steps.class.getName())) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? copy(name) : loaded;
    }

    private Class<?> copy(String name) throws ClassNotFoundException {
        try (InputStream file = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = instrument(name, new ClassReader(file));
            return defineClass(name, bytes, 0, bytes.length, getClass().getProtectionDomain());
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private byte[] instrument(String className, ClassReader reader) {
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        ClassVisitor counting = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String generic, String[] thrown) {
                MethodVisitor next = super.visitMethod(access, name, type, generic, thrown);
                return new CountingMethod(next, Steps.register(className + "." + name));
            }
        };
        reader.accept(counting, 0);
        return writer.toByteArray();
    }

    private final class CountingMethod extends MethodVisitor {
        private final int method;
        private final Set<Label> passed = new HashSet<>();

        CountingMethod(MethodVisitor next, int method) {
            super(Opcodes.ASM9, next);
            this.method = method;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            count("step", "");
        }

        @Override
        public void visitLabel(Label label) {
            passed.add(label);
            super.visitLabel(label);
        }

        @Override
        public void visitJumpInsn(int opcode, Label target) {
            if (passed.contains(target)) {
                count("step", "");
            }
            super.visitJumpInsn(opcode, target);
        }

        @Override
        public void visitIntInsn(int opcode, int operand) {
            countIfArray(opcode);
            super.visitIntInsn(opcode, operand);
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            countIfArray(opcode);
            super.visitTypeInsn(opcode, type);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String type, boolean isInterface) {
            if (LISTS.contains(owner) && SEARCHES.contains(name) && type.startsWith("(Ljava/lang/Object;)")) {
                super.visitInsn(Opcodes.DUP2);
                super.visitInsn(Opcodes.POP);
                count("scan", "Ljava/lang/Object;");
            } else if (owner.startsWith("java/") && type.contains("Ljava/util/Collection;)")) {
                // copyOf, addAll, a copy constructor and the like
                super.visitInsn(Opcodes.DUP);
                count("scan", "Ljava/lang/Object;");
            }
            super.visitMethodInsn(opcode, owner, name, type, isInterface);
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String type) {
            if (opcode == Opcodes.PUTFIELD && name.equals(LONG_RUN_THRESHOLD)) {
                super.visitInsn(Opcodes.POP2);
                super.visitInsn(Opcodes.LCONST_0);
                hasRemovedThreshold = true;
            }
            super.visitFieldInsn(opcode, owner, name, type);
        }

        private void countIfArray(int opcode) {
            if (opcode == Opcodes.NEWARRAY || opcode == Opcodes.ANEWARRAY) {
                super.visitInsn(Opcodes.DUP);
                count("allocate", "I");
            }
        }

        /** Calls a method of {@link Steps}, whose other arguments are already on the stack. */
        private void count(String counter, String arguments) {
            super.visitLdcInsn(method);
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, Type.getInternalName(Steps.class), counter, "(" + arguments + "I)V", false);
        }
    }
}
