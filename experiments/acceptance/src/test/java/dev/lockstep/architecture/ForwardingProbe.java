package dev.lockstep.architecture;

import com.esotericsoftware.kryo.kryo5.objenesis.ObjenesisStd;
import com.google.common.base.Throwables;
import com.google.common.primitives.Primitives;
import com.google.common.reflect.TypeToken;
import dev.lockstep.byzantine.ForwardingContext;
import dev.lockstep.protocol.Cluster;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Builds a wrapper around recording proxies, calls one method, and compares what went in with what arrived. */
final class ForwardingProbe {

    /** The id of the node, and every other number that a proxy returns; no argument of a probed call equals it. */
    private static final int RESULT = 7;

    private record Call(Method method, Object[] arguments, Object result) {}

    private record Options() {}

    private final List<Call> calls = new ArrayList<>();
    private final Set<Class<?>> underConstruction = new HashSet<>();
    private final Method probed;

    private ForwardingProbe(Method probed) {
        this.probed = probed;
    }

    /** What is wrong with the way a wrapper forwards a method. */
    static Optional<String> problem(Wrapper wrapper, Method method) {
        try {
            return new ForwardingProbe(method).call(wrapper.type());
        } catch (ReflectiveOperationException | RuntimeException e) {
            return Optional.of("could not be probed: " + Throwables.getRootCause(e));
        }
    }

    private Optional<String> call(Class<?> type) throws ReflectiveOperationException {
        Object wrapper = construct(type);
        Object[] arguments = arguments(probed, TypeToken.of(type), 1);
        probed.setAccessible(true);
        int before = calls.size();
        Object result = probed.invoke(wrapper, arguments);
        // the result of a getter may have been cached by the constructor
        boolean isGetter = arguments.length == 0 && probed.getReturnType() != void.class;
        Optional<Call> arrived = calls.stream()
                .skip(isGetter ? 0 : before)
                .filter(call -> call.method().equals(probed))
                .findFirst();
        if (arrived.isEmpty()) {
            return Optional.of("does not reach the delegate");
        }
        for (int i = 0; i < arguments.length; i++) {
            if (differ(
                    probed.getParameterTypes()[i], arguments[i], arrived.get().arguments()[i])) {
                return Optional.of("changes argument " + i);
            }
        }
        return differ(probed.getReturnType(), result, arrived.get().result())
                ? Optional.of("changes the result")
                : Optional.empty();
    }

    /** Values must be equal. Collaborators may be wrapped in turn, and lists extended, but neither may be dropped. */
    private static boolean differ(Class<?> type, Object outer, Object inner) {
        if (outer instanceof Collection<?> elements) {
            return elements.isEmpty();
        }
        return type.isInterface() ? outer == null || inner == null : !Objects.deepEquals(outer, inner);
    }

    /** Calls the longest constructor, then fills in the delegates that a wrapper receives with each callback. */
    private Object construct(Class<?> type) throws ReflectiveOperationException {
        Constructor<?> constructor = Collections.max(
                List.of(type.getDeclaredConstructors()), Comparator.comparingInt(Constructor::getParameterCount));
        constructor.setAccessible(true);
        Object[] arguments = arguments(constructor, TypeToken.of(type), 0);
        // an inner class rejects a null for its enclosing instance
        if (arguments.length > 0
                && arguments[0] == null
                && constructor.getParameterTypes()[0] == type.getEnclosingClass()) {
            arguments[0] = new ObjenesisStd().newInstance(type.getEnclosingClass());
        }
        return withDelegates(constructor.newInstance(arguments));
    }

    private Object withDelegates(Object instance) throws ReflectiveOperationException {
        for (Field field : Wrapper.fields(instance.getClass())) {
            if (field.getType().isInterface() && field.trySetAccessible() && field.get(instance) == null) {
                field.set(instance, sample(TypeToken.of(field.getGenericType()), 1));
            }
        }
        return instance;
    }

    /** Numbers count up from 1 by {@code step}, so that swapped arguments show. */
    private Object[] arguments(Executable code, TypeToken<?> owner, int step) throws ReflectiveOperationException {
        Parameter[] parameters = code.getParameters();
        Object[] arguments = new Object[parameters.length];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = sample(owner.resolveType(parameters[i].getParameterizedType()), 1 + i * step);
        }
        return arguments;
    }

    private Object sample(TypeToken<?> type, int number) throws ReflectiveOperationException {
        Class<?> raw = Primitives.wrap(type.getRawType());
        List<Object> values = List.of(
                "value" + number,
                number,
                (long) number,
                (double) number,
                true,
                Duration.ofSeconds(number),
                Object.class,
                new Options(),
                new Cluster(10, 1),
                UnaryOperator.identity());
        for (Object value : values) {
            if (raw.isInstance(value)) {
                return value;
            }
        }
        if (raw == List.class || raw == Set.class) {
            List<Object> one = Collections.singletonList(sample(type.resolveType(raw.getTypeParameters()[0]), number));
            return raw == List.class ? one : new HashSet<>(one);
        } else if (raw.isEnum()) {
            return raw.getEnumConstants()[0];
        } else if (raw.isArray()) {
            return Array.newInstance(raw.getComponentType(), 1);
        } else if (raw == ForwardingContext.class) {
            return withDelegates(new ForwardingContext() {});
        } else if (raw.isInterface() && !raw.isSealed()) {
            return proxy(type);
        }
        return constructOrNull(raw);
    }

    /** Null stands in for what rejects sample arguments; a wrapper that uses it cannot be probed, and is reported. */
    private Object constructOrNull(Class<?> type) {
        if (!type.getName().startsWith("dev.lockstep.") || !underConstruction.add(type)) {
            return null;
        }
        try {
            return construct(type.isSealed() ? type.getPermittedSubclasses()[0] : type);
        } catch (ReflectiveOperationException | RuntimeException e) {
            return null;
        } finally {
            underConstruction.remove(type);
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private Object proxy(TypeToken<?> type) {
        Class<?>[] interfaces = {type.getRawType()};
        return Proxy.newProxyInstance(getClass().getClassLoader(), interfaces, (proxy, method, arguments) -> {
            if (method.getName().equals("equals")) {
                return proxy == arguments[0];
            }
            // only the probed method is true: a disk that always fails would accept no write
            Object result = method.getReturnType() == boolean.class
                    ? method.equals(probed)
                    : sample(type.resolveType(method.getGenericReturnType()), RESULT);
            calls.add(new Call(method, arguments, result));
            return result;
        });
    }
}
