package dev.lockstep.threads.loader;

import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ASM9;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;

/** A class of the running JDK. Its members are parsed on first use. */
final class JdkClass {
    final String name;

    /** Whether a guest can name the class: it is public, and its package is exported. */
    final boolean isApi;

    final int access;

    /** The superclass first, if there is one. */
    final List<JdkClass> supertypes = new ArrayList<>();

    final List<JdkClass> subtypes = new ArrayList<>();

    private final ByteBuffer file;
    private final List<String> supertypeNames = new ArrayList<>();
    private @Nullable Map<String, JdkMember> members;

    private JdkClass(ByteBuffer file, Set<String> exported) {
        this.file = file;
        ClassReader header = reader();
        name = header.getClassName();
        access = header.getAccess();
        isApi = (access & ACC_PUBLIC) != 0 && exported.contains(packageName());
        if (header.getSuperName() != null) {
            supertypeNames.add(header.getSuperName());
        }
        supertypeNames.addAll(List.of(header.getInterfaces()));
    }

    /** Reads the classes of all modules, by internal name. */
    static Map<String, JdkClass> readAll() {
        Map<String, JdkClass> classes = new TreeMap<>();
        ModuleFinder.ofSystem().findAll().forEach(module -> read(module, classes));
        Map<String, JdkClass> byName = new LinkedHashMap<>(classes);
        for (JdkClass type : byName.values()) {
            for (String name : type.supertypeNames) {
                JdkClass supertype = byName.get(name);
                if (supertype != null) {
                    type.supertypes.add(supertype);
                    supertype.subtypes.add(type);
                }
            }
        }
        return byName;
    }

    private static void read(ModuleReference module, Map<String, JdkClass> classes) {
        Set<String> exported = module.descriptor().exports().stream()
                .filter(export -> !export.isQualified())
                .map(ModuleDescriptor.Exports::source)
                .map(name -> name.replace('.', '/'))
                .collect(Collectors.toSet());
        try (ModuleReader reader = module.open();
                var names = reader.list()) {
            for (String name : names.toList()) {
                if (name.endsWith(".class") && name.contains("/") && !name.contains("/resources/")) {
                    JdkClass type = new JdkClass(reader.read(name).orElseThrow(), exported);
                    classes.put(type.name, type);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String packageName() {
        return name.substring(0, name.lastIndexOf('/'));
    }

    /** Returns the declared methods and static fields, by name and descriptor. */
    Map<String, JdkMember> members() {
        if (members == null) {
            members = parse();
        }
        return members;
    }

    /** Returns the declared or inherited member. */
    @Nullable
    JdkMember resolve(String nameAndDescriptor) {
        JdkMember member = members().get(nameAndDescriptor);
        for (int i = 0; member == null && i < supertypes.size(); i++) {
            member = supertypes.get(i).resolve(nameAndDescriptor);
        }
        return member;
    }

    private ClassReader reader() {
        byte[] bytes = new byte[file.remaining()];
        file.duplicate().get(bytes);
        return new ClassReader(bytes);
    }

    private Map<String, JdkMember> parse() {
        Map<String, JdkMember> parsed = new LinkedHashMap<>();
        Map<String, JdkMember> fields = new HashMap<>();
        ClassVisitor visitor = new ClassVisitor(ASM9) {
            @Override
            public @Nullable FieldVisitor visitField(
                    int flags, String field, String type, String generic, Object value) {
                if ((flags & ACC_STATIC) != 0 && value == null) {
                    JdkMember member = new JdkMember(JdkClass.this, field, type, flags);
                    parsed.put(field + type, member);
                    fields.put(field, member);
                }
                return null;
            }

            @Override
            public MethodVisitor visitMethod(int flags, String method, String type, String generic, String[] thrown) {
                JdkMember member = new JdkMember(JdkClass.this, method, type, flags);
                parsed.put(method + type, member);
                return new UseCollector(member, fields);
            }
        };
        reader().accept(visitor, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return parsed;
    }
}
