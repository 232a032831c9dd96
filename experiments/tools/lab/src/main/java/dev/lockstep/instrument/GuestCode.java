package dev.lockstep.instrument;

import com.google.common.base.Splitter;
import com.google.common.reflect.ClassPath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The classes that run on simulated threads: a protocol's threaded guests, the adapter classes that they use, and the libraries that
 * these use. Such libraries wire themselves by reflection, which no call graph follows, so all classes in their packages count.
 *
 * <p>None of these classes is initialized here: outside the thread runtime, that could start real threads.
 */
final class GuestCode {
    private static final String GUEST = "dev.lockstep.threads.ThreadedGuest";

    /** The packages into which libraries relocate their own dependencies. */
    private static final Pattern RELOCATED = Pattern.compile("\\.(shade|shaded|thirdparty)\\.");

    private final ProtocolClasses classes;
    private final SortedSet<String> adapter = new TreeSet<>();

    /**
     * For each library, keyed by its first two package segments, the common package of all classes that the adapter
     * uses.
     */
    private final Map<String, List<String>> libraries = new TreeMap<>();

    private GuestCode(ProtocolClasses classes) {
        this.classes = classes;
    }

    /**
     * Returns the guest code of a protocol whose own classes have been read, or an empty list if it references no
     * threaded guest.
     */
    static List<ClassCode> of(ProtocolClasses classes) {
        List<Class<?>> guests = classes.read.values().stream()
                .flatMap(code -> code.methods.values().stream())
                .flatMap(method -> method.classConstants.stream())
                .<Class<?>>map(classes::type)
                .filter(GuestCode::isGuest)
                .toList();
        if (guests.isEmpty()) {
            return List.of();
        }
        GuestCode code = new GuestCode(classes);
        guests.forEach(code::follow);
        return code.all();
    }

    private static boolean isGuest(@Nullable Class<?> type) {
        return type != null
                && (type.getName().equals(GUEST)
                        || isGuest(type.getSuperclass())
                        || Arrays.stream(type.getInterfaces()).anyMatch(GuestCode::isGuest));
    }

    /** Finds the adapter classes that a guest uses from its own jar or directory, and the libraries that those use. */
    private void follow(Class<?> guest) {
        Deque<Class<?>> work = new ArrayDeque<>(List.of(guest));
        Set<Class<?>> seen = new HashSet<>(work);
        while (!work.isEmpty()) {
            Class<?> type = work.remove();
            ClassCode code = counts(type) ? classes.code(type) : null;
            if (code != null && haveSameOrigin(type, guest)) {
                adapter.add(type.getName());
                usedBy(code).stream().filter(seen::add).forEach(work::add);
            } else if (code != null) {
                addLibrary(type.getPackageName());
            }
        }
    }

    private List<Class<?>> usedBy(ClassCode code) {
        List<Class<?>> used = new ArrayList<>(List.of(code.type.getInterfaces()));
        used.add(code.type.getSuperclass());
        for (MethodCode method : code.methods.values()) {
            method.classConstants.forEach(name -> used.add(classes.type(name)));
            method.steps.stream()
                    .filter(step -> !step.owner().isEmpty())
                    .forEach(step -> used.add(classes.type(step.owner())));
        }
        used.removeIf(Objects::isNull);
        return used;
    }

    private static boolean haveSameOrigin(Class<?> one, Class<?> other) {
        return Objects.equals(
                one.getProtectionDomain().getCodeSource(),
                other.getProtectionDomain().getCodeSource());
    }

    private void addLibrary(String packageName) {
        List<String> parts = Splitter.on('.').splitToList(packageName);
        libraries.merge(String.join(".", parts.subList(0, Math.min(2, parts.size()))), parts, GuestCode::commonPrefix);
    }

    private static List<String> commonPrefix(List<String> one, List<String> other) {
        int same = 0;
        while (same < one.size() && same < other.size() && one.get(same).equals(other.get(same))) {
            same++;
        }
        return one.subList(0, same);
    }

    private List<ClassCode> all() {
        List<String> packages = new ArrayList<>(classes.prefixes);
        libraries.values().forEach(parts -> packages.add(String.join(".", parts)));
        SortedSet<String> names = new TreeSet<>(adapter);
        if (!packages.isEmpty()) {
            classNames().stream()
                    .filter(name -> ProtocolClasses.isWithin(name, packages))
                    .forEach(names::add);
        }
        List<ClassCode> all = new ArrayList<>();
        for (String name : names) {
            Class<?> type = isRelocated(name) ? null : classes.type(name.replace('.', '/'));
            ClassCode code = type != null && counts(type) ? classes.code(type) : null;
            if (code != null) {
                all.add(code);
            }
        }
        return all;
    }

    private List<String> classNames() {
        try {
            return ClassPath.from(classes.loader).getAllClasses().stream()
                    .map(ClassPath.ClassInfo::getName)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isRelocated(String name) {
        return RELOCATED.matcher(name).find()
                && classes.prefixes.stream()
                        .noneMatch(prefix -> RELOCATED.matcher(prefix + ".").find());
    }

    /**
     * Returns whether a class is instrumented. Relocated dependencies and generated protobuf classes are not, because
     * their branches say nothing about a protocol.
     */
    private boolean counts(Class<?> type) {
        Stream<Class<?>> parents =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return !isRelocated(type.getName())
                && parents.noneMatch(parent -> parent.getName().contains(".protobuf."));
    }
}
