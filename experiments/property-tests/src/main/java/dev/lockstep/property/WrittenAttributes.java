package dev.lockstep.property;

import dev.lockstep.data.ClassFile;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;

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
                            .filter(member -> signature.equals(member.name() + member.descriptor()))
                            .flatMap(member -> member.parameterAnnotations().stream())
                            .skip(parameter)
                            .findFirst()
                            .map(annotations -> annotations.get(Simulated.class.descriptorString()));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }
}
