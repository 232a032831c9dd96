package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_ANNOTATION;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.ClassNode;

/**
 * What is known about other classes when one is defined at run time. Its loader decides later what a name refers to, so nothing
 * that could fail to link may depend on this knowledge, except for the class itself and its supertypes.
 */
final class DefinedPath extends ClassPath {
    private final ClassPath shared;
    private final ClassNode self;
    private final Map<String, ClassFile> others;
    private final boolean isHidden;

    /**
     * Creates the path of one class.
     *
     * @param others the classes that are not on the class path, or that hide one which is
     * @param isHidden whether the class is hidden. It then keeps its static fields, because no other class can name it
     */
    DefinedPath(ClassPath shared, ClassFile file, Map<String, ClassFile> others, boolean isHidden) {
        super(shared);
        this.shared = shared;
        this.self = file.outline;
        this.others = others;
        this.isHidden = isHidden;
    }

    @Override
    public @Nullable ClassNode outline(String name) {
        if (name.equals(self.name)) {
            return self;
        }
        ClassFile other = others.get(name);
        return other == null ? shared.outline(name) : other.outline;
    }

    @Override
    boolean hasOwnStatics(String name) {
        ClassNode type = name.equals(self.name) || others.containsKey(name) ? outline(name) : null;
        if (type == null) {
            return shared.hasOwnStatics(name);
        }
        return !isHiddenSelf(name) && ((type.access & ACC_ANNOTATION) == 0 || declares(type, "<clinit>", "()V"));
    }

    @Override
    public boolean needsInitialization(String name) {
        return !isHiddenSelf(name) && super.needsInitialization(name);
    }

    /** Returns null for the fields of other classes, which {@link dev.lockstep.threads.defined.LinkedStatics} finds when they are first used. */
    @Override
    public @Nullable String holderOf(String owner, String field) {
        return isOwnField(owner, field) ? super.holderOf(owner, field) : null;
    }

    @Override
    @Nullable
    Class<?> inheritedFrom(String owner, String name, String descriptor) {
        Class<?> declarer = super.inheritedFrom(owner, name, descriptor);
        // a class that does not exist yet may be an enum, whose own hash code differs between JVMs
        boolean mayInherit = declarer == null && name.equals("hashCode") && outline(owner) == null;
        return mayInherit ? Object.class : declarer;
    }

    boolean isOwnField(String owner, String field) {
        return owner.equals(self.name) && self.fields.stream().anyMatch(candidate -> candidate.name.equals(field));
    }

    private boolean isHiddenSelf(String name) {
        return isHidden && name.equals(self.name);
    }
}
