package dev.lockstep.threads.jdk;

import static dev.lockstep.threads.jdk.IdentityHashes.hash;
import static dev.lockstep.threads.jdk.IdentityHashes.orZero;

import dev.lockstep.threads.scheduler.Privileged;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Hashes the JDK's values whose own {@code hashCode} includes the real identity hash of a class or an enum constant. Types and
 * annotations keep the JDK's formulas, because libraries have equal implementations of them.
 */
final class CompositeHashes {
    /** Equal instances of these classes have equal texts. */
    private static final Set<String> BY_TEXT = Set.of(
            "java.math.MathContext",
            "java.net.Proxy",
            "java.time.chrono.AbstractChronology",
            "java.time.chrono.ChronoPeriodImpl");

    /** Their {@code hashCode} only calls that of {@code Object}. */
    private static final Set<String> BY_IDENTITY =
            Set.of("java.lang.Character$Subset", "java.text.AttributedCharacterIterator$Attribute", "java.time.Clock");

    /** These are equal if their accessors are. */
    private static final Set<String> PROPERTIES =
            Set.of("java.beans.PropertyDescriptor", "java.beans.IndexedPropertyDescriptor");

    private static final String TYPES = "sun.reflect.generics.reflectiveObjects";
    private static final String ANNOTATIONS = "sun.reflect.annotation";

    private CompositeHashes() {}

    /** Returns whether this class hashes the objects that have the {@code hashCode} method of the given class. */
    static boolean covers(Class<?> declarer) {
        String name = declarer.getName();
        return BY_TEXT.contains(name)
                || BY_IDENTITY.contains(name)
                || PROPERTIES.contains(name)
                || declarer == MethodType.class
                || declarer.getPackageName().equals(TYPES)
                || (Proxy.isProxyClass(declarer) && Annotation.class.isAssignableFrom(declarer));
    }

    static int of(Object object, Class<?> declarer) {
        if (object instanceof ParameterizedType type) {
            return hash(type.getActualTypeArguments()) ^ orZero(type.getOwnerType()) ^ orZero(type.getRawType());
        } else if (object instanceof WildcardType type) {
            return hash(type.getLowerBounds()) ^ hash(type.getUpperBounds());
        } else if (object instanceof GenericArrayType type) {
            return orZero(type.getGenericComponentType());
        } else if (object instanceof TypeVariable<?> variable) {
            return orZero(variable.getGenericDeclaration()) ^ variable.getName().hashCode();
        } else if (object instanceof MethodType type) {
            return 31 * hash(type.parameterArray()) + orZero(type.returnType());
        } else if (object instanceof Annotation annotation) {
            return ofAnnotation(annotation);
        } else if (PROPERTIES.contains(declarer.getName())) {
            return ofProperty(object);
        }
        return BY_IDENTITY.contains(declarer.getName())
                ? IdentityHashes.identityHashCode(object)
                : object.toString().hashCode();
    }

    /** Uses reflection, because the JDK may lack the module of {@code java.beans}. */
    private static int ofProperty(Object property) {
        try {
            return orZero(property.getClass().getMethod("getReadMethod").invoke(property));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot hash " + property.getClass(), e);
        }
    }

    private static int ofAnnotation(Annotation annotation) {
        Object handler = Proxy.getInvocationHandler(annotation);
        if (!handler.getClass().getPackageName().equals(ANNOTATIONS)) {
            return annotation.hashCode();
        }
        int sum = 0;
        for (Map.Entry<?, ?> member :
                ((Map<?, ?>) Objects.requireNonNull(Privileged.read(handler, "memberValues"))).entrySet()) {
            sum += (127 * member.getKey().hashCode()) ^ ofMember(member.getValue());
        }
        return sum;
    }

    private static int ofMember(Object value) {
        if (value instanceof Object[] elements) {
            return hash(elements);
        }
        // the deep hash of a one-element array is 31 plus that of its element, whatever its primitive type
        return value.getClass().isArray() ? Arrays.deepHashCode(new Object[] {value}) - 31 : orZero(value);
    }
}
