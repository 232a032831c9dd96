package dev.lockstep.instrument;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** A class file, with the code of its methods. */
final class ClassCode extends ClassVisitor {

    /** The uninstrumented class. */
    final Class<?> type;

    /** The internal name. */
    final String name;

    final byte[] bytes;

    /** The methods that are not abstract, by signature. */
    final Map<String, MethodCode> methods = new LinkedHashMap<>();

    /** The path of the source file, or of the class if that is not recorded. */
    String source;

    ClassCode(Class<?> type, byte[] bytes) {
        super(Opcodes.ASM9);
        this.type = type;
        this.name = type.getName().replace('.', '/');
        this.bytes = bytes;
        this.source = name;
        new ClassReader(bytes).accept(this, ClassReader.SKIP_FRAMES);
    }

    @Override
    public void visitSource(@Nullable String file, @Nullable String debug) {
        if (file != null) {
            source = name.substring(0, name.lastIndexOf('/') + 1) + file;
        }
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
            int access, String method, String descriptor, @Nullable String generic, String @Nullable [] exceptions) {
        if ((access & Opcodes.ACC_ABSTRACT) != 0) {
            return null;
        }
        MethodCode code = new MethodCode(name, method + descriptor, access);
        methods.put(code.signature, code);
        return code;
    }
}
