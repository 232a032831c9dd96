package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_ENUM;
import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ASM9;

import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SerialVersionUIDAdder;
import org.objectweb.asm.tree.ClassNode;

/** Declares the default {@code serialVersionUID} of a class, which would otherwise be computed from its rewritten members. */
public final class SerialVersions extends SerialVersionUIDAdder {
    public static final String FIELD = "serialVersionUID";

    private static final String SERIALIZABLE = "java/io/Serializable";

    private long version;

    private SerialVersions() {
        super(ASM9, null);
    }

    /** Must be called before any member of the class changes. */
    static void declare(ClassNode type, ClassPath path) {
        if ((type.access & (ACC_INTERFACE | ACC_ENUM)) == 0
                && !type.superName.equals("java/lang/Record")
                && type.fields.stream().noneMatch(field -> field.name.equals(FIELD))
                && (path.isSubtype(type.superName, SERIALIZABLE)
                        || type.interfaces.stream().anyMatch(parent -> path.isSubtype(parent, SERIALIZABLE)))) {
            SerialVersions versions = new SerialVersions();
            type.accept(new ClassRemapper(versions, path.substitutions().inverse()));
            type.visitField(ACC_PRIVATE | ACC_STATIC | ACC_FINAL | ACC_SYNTHETIC, FIELD, "J", null, versions.version);
        }
    }

    @Override
    protected void addSVUID(long computed) {
        version = computed;
    }
}
