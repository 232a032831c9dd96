package org.example.guests.programs;

import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.math.MathContext;
import java.rmi.dgc.VMID;
import java.rmi.server.ObjID;
import java.rmi.server.UID;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Values that the JDK leaves unspecified. Each must differ between seeds, nodes and incarnations. */
@SuppressWarnings({"ObjectToString", "ArrayHashCode"})
public final class VaryingObservations {
    private VaryingObservations() {}

    private record Holder(Object value) {}

    @SuppressWarnings("TimeUnitMismatch") // minutes
    public static Object originOfNanoTime() {
        return System.nanoTime() / 60_000_000_000L;
    }

    public static Object random() {
        return new Random().nextLong();
    }

    public static Object threadLocalRandom() {
        return ThreadLocalRandom.current().nextLong();
    }

    public static Object secureRandom() {
        return new SecureRandom().nextLong();
    }

    public static Object strictMathRandom() {
        return StrictMath.random();
    }

    public static Object generatorThroughReflection() throws Exception {
        return SplittableRandom.class.getConstructor().newInstance().nextLong();
    }

    public static Object generatorsOfFactories() {
        return Stream.of("Random", "SecureRandom", "SplittableRandom", "L128X1024MixRandom")
                .map(name -> RandomGeneratorFactory.of(name).create().nextLong())
                .toList();
    }

    public static Object generatorsByName() {
        return List.of(
                RandomGenerator.getDefault().nextLong(),
                RandomGenerator.SplittableGenerator.of("L32X64MixRandom").nextLong());
    }

    public static Object identifiers() {
        return List.of(UUID.randomUUID(), new UID(), new VMID(), new ObjID());
    }

    public static Object shuffle() {
        List<Character.UnicodeScript> list = new ArrayList<>(constants());
        Collections.shuffle(list);
        return list;
    }

    public static Object textsOfObjects() {
        Runnable lambda = () -> {};
        return List.of(new Object(), new int[0], lambda, new Holder(new Object()), Holder.class.getModule());
    }

    public static Object namesOfGeneratedClasses() {
        Runnable lambda = () -> {};
        Object proxy = Proxy.newProxyInstance(
                Holder.class.getClassLoader(), new Class<?>[] {Runnable.class}, (self, method, arguments) -> null);
        return List.of(
                lambda.getClass(),
                lambda.getClass().getSimpleName(),
                proxy.getClass().getName());
    }

    public static Object hashesOfObjects() {
        Runnable lambda = () -> {};
        return Stream.of(new Object(), new int[0], lambda, String.class, Thread.State.NEW, new Holder(String.class))
                .map(Object::hashCode)
                .toList();
    }

    public static Object hashOfAThread() {
        return Thread.currentThread().hashCode();
    }

    public static Object hashesOfJdkValues() {
        return Stream.of(
                        ArrayList.class.getGenericSuperclass(),
                        ArrayList.class.getTypeParameters()[0],
                        MethodType.methodType(int.class),
                        MathContext.DECIMAL32,
                        Character.UnicodeBlock.ARABIC,
                        Deprecated.class.getAnnotation(java.lang.annotation.Target.class))
                .map(Object::hashCode)
                .toList();
    }

    public static Object orderOfHashSet() {
        return new HashSet<>(constants());
    }

    public static Object orderOfConcurrentMap() {
        Map<Object, Integer> map = new ConcurrentHashMap<>();
        constants().forEach(constant -> map.put(constant, 0));
        return map.keySet();
    }

    public static Object orderOfImmutableSet() {
        return Set.copyOf(constants());
    }

    public static Object orderOfImmutableMapOfNumbers() {
        return IntStream.range(0, 200)
                .boxed()
                .collect(Collectors.toUnmodifiableMap(key -> 2 * key, key -> 0))
                .keySet();
    }

    public static Object orderOfCollectedSet() {
        return constants().stream().distinct().collect(Collectors.toSet());
    }

    public static Object orderOfGroups() {
        return constants().stream()
                .collect(Collectors.groupingBy(Function.identity()))
                .keySet();
    }

    public static Object orderOfConcurrentGroups() {
        return constants().stream()
                .collect(Collectors.groupingByConcurrent(Function.identity()))
                .keySet();
    }

    public static Object orderOfDeclaredMethods() {
        return Arrays.stream(Character.class.getDeclaredMethods())
                .map(Method::getName)
                .limit(20)
                .toList();
    }

    public static Object orderOfMethods() {
        return Arrays.stream(ArrayList.class.getMethods())
                .map(Method::getName)
                .limit(20)
                .toList();
    }

    public static Object orderOfConstructors() {
        return Arrays.asList(String.class.getDeclaredConstructors());
    }

    private static List<Character.UnicodeScript> constants() {
        return Arrays.asList(Character.UnicodeScript.values()).subList(0, 20);
    }
}
