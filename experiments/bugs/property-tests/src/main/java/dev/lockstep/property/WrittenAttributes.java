package dev.lockstep.property;

import dev.lockstep.data.ClassFile;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the attributes of {@link Simulated} that a parameter spells out. Reflection does not distinguish {@code liveness = false}
 * from the default, but the class file does (JVMS §4.7.18).
 */
final class WrittenAttributes {

    private WrittenAttributes() {}

    /** Returns the names of the attributes, or empty if the class file is unavailable or lacks the annotation. */
    static Optional<Set<String>> of(Method method, int parameter) {
        Class<?> owner = method.getDeclaringClass();
        String signature = method.getName()
                + MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                        .toMethodDescriptorString();
        try (InputStream file = owner.getResourceAsStream("/" + owner.getName().replace('.', '/') + ".class")) {
            return file == null
                    ? Optional.empty()
                    : ClassFile.read(file.readAllBytes()).methods().stream()
                            .filter(member -> signature.equals(member.name + member.desc))
                            .flatMap(member -> annotations(member, parameter).stream())
                            .filter(annotation -> annotation.desc.equals(Simulated.class.descriptorString()))
                            .findFirst()
                            .map(WrittenAttributes::names);
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static List<AnnotationNode> annotations(MethodNode method, int parameter) {
        List<AnnotationNode>[] all = method.visibleParameterAnnotations;
        return all == null || all[parameter] == null ? List.of() : all[parameter];
    }

    private static Set<String> names(AnnotationNode annotation) {
        Set<String> names = new TreeSet<>();
        // names and values alternate
        for (int i = 0; annotation.values != null && i < annotation.values.size(); i += 2) {
            names.add((String) annotation.values.get(i));
        }
        return names;
    }
}
