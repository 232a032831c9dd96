package dev.lockstep.architecture;

import com.google.common.reflect.TypeToken;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A class that implements one of our interfaces and holds another implementation of it: in a field, in a collection or supplier,
 * or behind a private accessor or {@code delegate()}.
 *
 * @param contract the interface
 * @param delegates the declared types of what it holds
 */
record Wrapper(JavaClass bytecode, Class<?> contract, List<Class<?>> delegates) {

    /** The interfaces that a class wraps, without those that a wrapped interface extends. */
    static List<Wrapper> of(JavaClass bytecode) {
        if (bytecode.getAllRawInterfaces().isEmpty()
                || Modifier.isAbstract(bytecode.reflect().getModifiers())) {
            return List.of();
        }
        List<Class<?>> held = heldTypes(bytecode.reflect());
        List<Wrapper> all = new ArrayList<>();
        for (Class<?> contract :
                TypeToken.of(bytecode.reflect()).getTypes().interfaces().rawTypes()) {
            List<Class<?>> delegates =
                    held.stream().filter(contract::isAssignableFrom).toList();
            // sealed interfaces are data, and a record that contains others is a tree
            if (contract.getName().startsWith("dev.lockstep.") && !contract.isSealed() && !delegates.isEmpty()) {
                all.add(new Wrapper(bytecode, contract, delegates));
            }
        }
        return all.stream()
                .filter(one -> all.stream()
                        .noneMatch(other ->
                                other.contract != one.contract && one.contract.isAssignableFrom(other.contract)))
                .toList();
    }

    Class<?> type() {
        return bytecode.reflect();
    }

    String name() {
        return type().getName().substring(type().getPackageName().length() + 1);
    }

    /** All methods of the interface, inherited and default ones included. */
    List<Method> methods() {
        return Stream.of(contract.getMethods())
                .filter(method -> !Modifier.isStatic(method.getModifiers()))
                .toList();
    }

    /** Whether a proxy can take the place of the delegate. */
    boolean acceptsProxy() {
        return delegates.stream().anyMatch(Class::isInterface);
    }

    /** Whether the wrapper's method calls the same method of another object, directly or through its own helpers. */
    boolean callsDelegate(Method method) {
        return bytecode.getClassHierarchy().stream()
                .flatMap(owner -> owner.tryGetMethod(method.getName(), method.getParameterTypes()).stream())
                .limit(1)
                .anyMatch(override -> reaches(override, method, new HashSet<>()));
    }

    private boolean reaches(JavaCodeUnit code, Method method, Set<JavaCodeUnit> seen) {
        if (!seen.add(code)) {
            return false;
        }
        List<JavaCodeUnitAccess<?>> calls = new ArrayList<>(code.getMethodCallsFromSelf());
        calls.addAll(code.getMethodReferencesFromSelf());
        for (JavaCodeUnitAccess<?> call : calls) {
            JavaClass owner = call.getTargetOwner();
            boolean forwards = bytecode.getClassHierarchy().contains(owner)
                    ? call.getTarget()
                            .resolveMember()
                            .filter(helper -> reaches(helper, method, seen))
                            .isPresent()
                    : owner.isAssignableTo(method.getDeclaringClass())
                            && call.getName().equals(method.getName());
            if (forwards) {
                return true;
            }
        }
        return false;
    }

    /** The instance fields of a class and its superclasses. */
    static List<Field> fields(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
    }

    private static List<Class<?>> heldTypes(Class<?> type) {
        Stream<Type> fields = fields(type).stream()
                .filter(field -> !field.getName().startsWith("this$"))
                .map(Field::getGenericType);
        Stream<Type> accessors = Stream.of(type.getDeclaredMethods())
                .filter(method -> method.getParameterCount() == 0 && !method.isBridge())
                .filter(method -> method.getModifiers() == Modifier.PRIVATE
                        || method.getName().equals("delegate"))
                .map(Method::getGenericReturnType);
        return Stream.concat(fields, accessors)
                .map(TypeToken.of(type)::resolveType)
                .flatMap(Wrapper::withElements)
                .toList();
    }

    private static Stream<Class<?>> withElements(TypeToken<?> type) {
        if (type.isArray()) {
            return withElements(type.getComponentType());
        }
        Stream<Type> arguments = type.getType() instanceof ParameterizedType generic
                ? Stream.of(generic.getActualTypeArguments())
                : Stream.empty();
        return Stream.concat(
                Stream.of(type.getRawType()),
                arguments.map(argument -> TypeToken.of(argument).getRawType()));
    }
}
