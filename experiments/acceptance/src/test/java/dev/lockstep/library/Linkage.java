package dev.lockstep.library;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.tree.ClassNode;

/** Finds the references of a class that resolve on the class path of the build, but not on another one. Loads no class. */
final class Linkage {

    private final Classes built;
    private final Classes other;

    Linkage(ClassLoader built, ClassLoader other) {
        this.built = new Classes(built, new HashMap<>());
        this.other = new Classes(other, new HashMap<>());
    }

    /** Returns the missing types and members that the class uses or overrides. */
    Set<String> missing(byte[] classFile) {
        References references = new References();
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(new ClassRemapper(type, references), ClassReader.SKIP_DEBUG);
        type.methods.stream()
                .filter(method -> !method.name.startsWith("<"))
                .forEach(method -> parents(type).forEach(parent -> references.check(parent, method.name, method.desc)));
        return references.missing;
    }

    private static Stream<String> parents(ClassNode type) {
        return Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream());
    }

    /** A remapper sees every name in a class file. This one changes none. */
    private final class References extends Remapper {

        final Set<String> missing = new TreeSet<>();

        References() {
            super(Opcodes.ASM9);
        }

        @Override
        public String map(String type) {
            if (other.find(type).isEmpty() && built.find(type).isPresent()) {
                missing.add(type);
            }
            return type;
        }

        @Override
        public String mapMethodName(String owner, String name, String descriptor) {
            return check(owner, name, descriptor);
        }

        @Override
        public String mapFieldName(String owner, String name, String descriptor) {
            return check(owner, name, descriptor);
        }

        @Override
        public String mapAnnotationAttributeName(String annotation, String name) {
            return check(annotation.substring(1, annotation.length() - 1), name, "()");
        }

        String check(String owner, String name, String descriptor) {
            if (!other.has(owner, name, descriptor) && built.has(owner, name, descriptor)) {
                missing.add(owner + "." + name + descriptor);
            }
            return name;
        }
    }

    private record Classes(ClassLoader loader, Map<String, Optional<ClassNode>> cache) {

        Optional<ClassNode> find(String type) {
            return cache.computeIfAbsent(type, this::read);
        }

        /** Returns whether the type declares or inherits the member. The descriptor may omit the return type. */
        boolean has(String owner, String name, String descriptor) {
            return find(owner)
                    .filter(type -> type.methods.stream()
                                    .anyMatch(m -> m.name.equals(name) && m.desc.startsWith(descriptor))
                            || type.fields.stream().anyMatch(f -> f.name.equals(name) && f.desc.equals(descriptor))
                            || (!"<init>".equals(name)
                                    && parents(type).anyMatch(parent -> has(parent, name, descriptor))))
                    .isPresent();
        }

        private Optional<ClassNode> read(String name) {
            // the JDK is the same on both sides, and may be too new for ASM
            try (InputStream in = name.matches("(javax?|jdk|sun|com/sun|org/w3c|org/xml)/.*")
                    ? null
                    : loader.getResourceAsStream(name + ".class")) {
                if (in == null) {
                    return Optional.empty();
                }
                ClassNode type = new ClassNode();
                new ClassReader(in).accept(type, ClassReader.SKIP_CODE);
                int visible = Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED;
                type.methods.removeIf(method -> (method.access & visible) == 0);
                type.fields.removeIf(field -> (field.access & visible) == 0);
                return Optional.of(type);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
