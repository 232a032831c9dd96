package dev.lockstep.threads.loader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.Remapper;

/** Compares the members of each replaced JDK class with those of its substitute. A guest that uses a missing one is rejected. */
@Tag("golden")
class ReplacedClassesTest {
    /** The members that substitutes lack, by reason. */
    private static final Map<String, List<String>> OMITTED = Map.of(
            "deprecated for removal",
            List.of(
                    "java/lang/Thread.stop(",
                    "java/net/Socket.<init>(Ljava/lang/String;IZ)",
                    "java/net/Socket.<init>(Ljava/net/InetAddress;IZ)"),
            "a guest's own socket implementation is not simulated",
            List.of(
                    "java/net/DatagramSocket.<init>(Ljava/net/DatagramSocketImpl;)",
                    "java/net/DatagramSocket.setDatagramSocketImplFactory(",
                    "java/net/MulticastSocket.setDatagramSocketImplFactory(",
                    "java/net/ServerSocket.<init>(Ljava/net/SocketImpl;)"),
            "only for debugging",
            List.of("java/lang/ThreadGroup.list("));

    private final Substitutions substitutions = Substitutions.table();

    @Test
    void aSubstituteHasEveryAccessibleMemberOfItsJdkClass() throws Exception {
        Set<String> missing = new TreeSet<>();
        List<String> replaced = new ArrayList<>();
        for (String name : exportedClasses()) {
            String substitute = substitutions.subclassFor(substitutions.typeFor(name));
            if (ClassNames.isLockstep(substitute)) {
                replaced.add(name);
                boolean isExtensible = isExtensible(load(name));
                Set<String> members = membersOf(load(name), isExtensible);
                members.removeAll(membersOf(load(substitute), isExtensible));
                members.removeIf(member -> isRedirected(member, Set.of(name, substitute)));
                members.forEach(member -> missing.add(name + "." + member));
            }
        }
        missing.removeIf(
                member -> OMITTED.values().stream().flatMap(List::stream).anyMatch(member::startsWith));

        assertThat(replaced).contains("java/lang/Thread", "java/util/Random", "java/net/Socket");
        assertThat(missing).isEmpty();
    }

    /** A method may have a static substitute instead. */
    private boolean isRedirected(String member, Set<String> owners) {
        int end = member.indexOf('(');
        return end > 0
                && Stream.of(true, false)
                        .anyMatch(isStatic -> substitutions.redirectFor(
                                        member.substring(0, end), member.substring(end), isStatic, owners::contains)
                                != null);
    }

    private static List<String> exportedClasses() throws IOException {
        List<String> names = new ArrayList<>();
        for (Module module : ModuleLayer.boot().modules()) {
            if (module.getName().startsWith("java.")) {
                try (ModuleReader reader = ModuleFinder.ofSystem()
                                .find(module.getName())
                                .orElseThrow()
                                .open();
                        Stream<String> files = reader.list()) {
                    files.filter(file -> file.endsWith(".class") && file.contains("/"))
                            .filter(file -> module.isExported(
                                    file.substring(0, file.lastIndexOf('/')).replace('/', '.')))
                            .forEach(file -> names.add(file.substring(0, file.length() - ".class".length())));
                }
            }
        }
        return names;
    }

    private static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(name.replace('/', '.'), false, ReplacedClassesTest.class.getClassLoader());
    }

    private static boolean isExtensible(Class<?> type) {
        return !Modifier.isFinal(type.getModifiers())
                && Stream.of(type.getDeclaredConstructors())
                        .anyMatch(constructor ->
                                (constructor.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0);
    }

    private Set<String> membersOf(Class<?> type, boolean includesProtected) {
        List<Member> members = new ArrayList<>(List.of(type.getDeclaredConstructors()));
        members.addAll(List.of(type.getMethods()));
        members.addAll(List.of(type.getFields()));
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            members.addAll(List.of(owner.getDeclaredMethods()));
            members.addAll(List.of(owner.getDeclaredFields()));
        }
        Set<String> signatures = new TreeSet<>();
        for (Member member : members) {
            boolean isInheritable = Modifier.isProtected(member.getModifiers()) && includesProtected;
            if (Modifier.isPublic(member.getModifiers()) || isInheritable) {
                signatures.add(signatureOf(member));
            }
        }
        return signatures;
    }

    private String signatureOf(Member member) {
        Remapper remapper = substitutions.remapper(false);
        if (member instanceof Field field) {
            return field.getName() + ":" + remapper.mapDesc(Type.getDescriptor(field.getType()));
        }
        return member instanceof Method method
                ? method.getName() + remapper.mapMethodDesc(Type.getMethodDescriptor(method))
                : "<init>" + remapper.mapMethodDesc(Type.getConstructorDescriptor((Constructor<?>) member));
    }
}
