package org.example.guests.programs;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.WeakHashMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collections have the JDK's classes, by which serializers recognize them. */
@SuppressWarnings({"JdkObsolete", "BanSerializableRead", "ReferenceEquality"})
public final class CollectionPrograms {
    private CollectionPrograms() {}

    public static String classNames() {
        return Stream.concat(everyKind().stream(), viewsThatTheJdkCreates().stream())
                .map(object -> object.getClass().getName())
                .collect(Collectors.joining("\n"));
    }

    /** Lists the objects whose class is not the one that its name resolves to, so also those with a second class of one name. */
    public static String oneClassForEachName() throws ClassNotFoundException {
        List<String> others = new ArrayList<>();
        for (Object object : everyKind()) {
            Class<?> type = object.getClass();
            if (Class.forName(type.getName()) != type || !type.isInstance(object)) {
                others.add(type.getName());
            }
        }
        return String.join("\n", others);
    }

    public static String immutableHierarchies() {
        List<String> seen = new ArrayList<>();
        for (Object object : immutables()) {
            for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
                seen.add(type.getSimpleName() + " in " + type.getEnclosingClass());
            }
        }
        return seen.toString();
    }

    public static String immutablesSerialize() throws IOException, ClassNotFoundException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(immutables());
        }
        List<?> read = (List<?>) new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
        return HexFormat.of().formatHex(bytes.toByteArray())
                + read.equals(immutables())
                + classesOf(read).equals(classesOf(immutables()));
    }

    public static String immutablesAreNotCopied() {
        Outcomes outcomes = new Outcomes();
        for (Object object : immutables()) {
            if (object instanceof Set<?> set) {
                outcomes.of(() -> Set.copyOf(set) == set)
                        .of(() -> set.contains(null))
                        .of(() -> set.stream().count())
                        .after(set::clear);
            } else if (object instanceof Map<?, ?> map) {
                outcomes.of(() -> Map.copyOf(map) == map)
                        .of(() -> map.get(null))
                        .of(() -> map.containsValue(null))
                        .of(map::hashCode)
                        .after(map::clear);
            }
        }
        return outcomes.of(() -> Set.copyOf(new ArrayList<>()) == Set.of())
                .of(() -> Map.copyOf(new HashMap<>()) == Map.of())
                .of(() -> Set.of(TimeUnit.values()).containsAll(EnumSet.allOf(TimeUnit.class)))
                .toString();
    }

    private static List<Class<?>> classesOf(List<?> objects) {
        return objects.stream().<Class<?>>map(Object::getClass).toList();
    }

    private static List<Object> immutables() {
        return List.of(
                Set.of(),
                Set.of("a"),
                Set.of("b", "a"),
                Set.of("a", "g", "m"),
                Set.of(new String[] {"a", "b"}),
                Set.copyOf(List.of("a", "b", "a")),
                Set.copyOf(List.of("m", "g", "a")),
                Map.of(),
                Map.of("a", 1),
                Map.of("a", 1, "e", 2),
                Map.ofEntries(Map.entry("a", 1)),
                Map.copyOf(new TreeMap<>(Map.of("a", 1, "b", 2))),
                List.of(1),
                Stream.of(1, null).toList(),
                collected(Collectors.toUnmodifiableList()),
                collected(Collectors.toUnmodifiableSet()),
                collected(Collectors.toUnmodifiableMap(key -> key, String::length)));
    }

    private static Object collected(Collector<String, ?, ?> collector) {
        return Stream.of("a", "b", "c").collect(collector);
    }

    private static List<Object> everyKind() {
        List<Object> all = new ArrayList<>();
        Stream.of(immutables(), tables(), sequences(), wrappers(), collectorResults())
                .flatMap(List::stream)
                .forEach(object -> addWithViews(object, all));
        return all;
    }

    /** {@code Properties} and {@code Vector} are not copied, so some of their views have only the name of the guest's class. */
    private static List<Object> viewsThatTheJdkCreates() {
        Properties properties = new Properties();
        properties.setProperty("a", "b");
        List<Object> all = new ArrayList<>();
        Stream.of(
                        properties,
                        properties.keys(),
                        properties.propertyNames(),
                        properties.stringPropertyNames(),
                        new Vector<>(List.of("a")))
                .forEach(object -> addWithViews(object, all));
        return all;
    }

    private static List<Object> tables() {
        Map<String, String> map = Map.of("a", "b");
        return List.of(
                new HashMap<>(map),
                new HashMap<>(map).clone(),
                new LinkedHashMap<>(map),
                new TreeMap<>(map),
                new Hashtable<>(map),
                new Hashtable<>(map).keys(),
                new IdentityHashMap<>(map),
                new WeakHashMap<>(map),
                new ConcurrentHashMap<>(map),
                new ConcurrentHashMap<>(map).keys(),
                new ConcurrentSkipListMap<>(map),
                new EnumMap<>(Map.of(TimeUnit.DAYS, 1)),
                new HashSet<>(map.keySet()),
                new HashSet<>(map.keySet()).clone(),
                new LinkedHashSet<>(map.keySet()),
                ConcurrentHashMap.newKeySet(),
                EnumSet.of(TimeUnit.DAYS),
                EnumSet.allOf(Character.UnicodeScript.class),
                Map.entry(1, 2));
    }

    private static List<Object> sequences() {
        List<String> list = List.of("a");
        return List.of(
                Arrays.asList("a", "b"),
                new ArrayList<>(list),
                new LinkedList<>(list),
                new ArrayDeque<>(list),
                new CopyOnWriteArrayList<>(list),
                new CopyOnWriteArraySet<>(list),
                new ConcurrentSkipListSet<>(list),
                new ConcurrentLinkedQueue<>(list),
                new ConcurrentLinkedDeque<>(list),
                new ArrayBlockingQueue<>(1, false, list),
                new LinkedBlockingQueue<>(list),
                new LinkedBlockingDeque<>(list),
                new LinkedTransferQueue<>(list),
                new PriorityBlockingQueue<>(list));
    }

    private static List<Object> wrappers() {
        TreeMap<String, String> map = new TreeMap<>(Map.of("a", "b"));
        TreeSet<String> set = new TreeSet<>(map.keySet());
        List<String> list = new ArrayList<>(set);
        return List.of(
                Collections.synchronizedCollection(list),
                Collections.synchronizedList(list),
                Collections.synchronizedList(new LinkedList<>(list)),
                Collections.synchronizedSet(set),
                Collections.synchronizedSortedSet(set),
                Collections.synchronizedNavigableSet(set),
                Collections.synchronizedMap(map),
                Collections.synchronizedSortedMap(map),
                Collections.synchronizedNavigableMap(map),
                Collections.unmodifiableCollection(list),
                Collections.unmodifiableList(list),
                Collections.unmodifiableSet(Set.of("a")),
                Collections.unmodifiableNavigableSet(set),
                Collections.unmodifiableMap(Map.of("a", "b")),
                Collections.unmodifiableNavigableMap(map),
                Collections.checkedList(list, String.class),
                Collections.checkedSet(set, String.class),
                Collections.checkedMap(map, String.class, String.class),
                Collections.emptyList(),
                Collections.emptySet(),
                Collections.emptyMap(),
                Collections.singleton("a"),
                Collections.singletonList("a"),
                Collections.singletonMap("a", "b"),
                Collections.nCopies(2, "a"),
                Collections.newSetFromMap(new HashMap<>()),
                Collections.asLifoQueue(new ArrayDeque<>(list)),
                Collections.enumeration(list));
    }

    private static List<Object> collectorResults() {
        Function<String, String> key = Function.identity();
        return List.of(
                collected(Collectors.toList()),
                collected(Collectors.toSet()),
                collected(Collectors.toMap(key, key)),
                collected(Collectors.toMap(key, key, String::concat)),
                collected(Collectors.toConcurrentMap(key, key)),
                collected(Collectors.toConcurrentMap(key, key, String::concat)),
                collected(Collectors.toUnmodifiableMap(key, key, String::concat)),
                collected(Collectors.groupingBy(key)),
                collected(Collectors.groupingByConcurrent(key)),
                collected(Collectors.partitioningBy(String::isEmpty)));
    }

    private static void addWithViews(Object object, List<Object> all) {
        all.add(object);
        if (object instanceof Map<?, ?> map) {
            Stream.of(map.keySet(), map.values(), map.entrySet()).forEach(view -> addWithViews(view, all));
            if (!map.isEmpty()) {
                all.add(map.entrySet().iterator().next());
            }
        } else if (object instanceof Collection<?> collection) {
            all.add(collection.iterator());
            all.add(collection.spliterator());
        }
        if (object instanceof NavigableMap<?, ?> map) {
            all.add(map.descendingMap());
        } else if (object instanceof List<?> list) {
            all.add(list.subList(0, 0));
            all.add(list.listIterator());
        }
    }
}
