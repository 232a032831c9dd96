package dev.lockstep.threads.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.threads.substitution.JdkCopies;
import java.io.IOException;
import java.lang.module.ModuleReader;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Rewrites every copied class of the running JDK's HTTP and SASL code, including the paths that no program takes. */
class JdkCopiesTest {
    private final GuestClasses classes = new GuestClasses(getClass().getClassLoader(), LoadSettings.DEFAULTS);
    private final ClassLoader loader = new GuestLoader(classes);
    private final Set<String> gaps = new TreeSet<>();

    @Tag("ci")
    @Test
    @Tag("golden") // so that CI also runs it on the second JDK
    void theCopiesStopOnlyAtKnownGaps() throws Exception {
        List<String> names = copiedClasses();
        for (String name : names) {
            ClassNode type = new ClassNode();
            new ClassReader(classes.bytesOf(ClassNames.COPY_PREFIX + name)).accept(type, 0);
            for (var method : type.methods) {
                for (AbstractInsnNode instruction : method.instructions) {
                    if (instruction instanceof MethodInsnNode call) {
                        check(name, call);
                    }
                }
            }
        }

        assertThat(names)
                .contains("sun/net/NetworkClient", "java/net/http/HttpClient", "sun/net/httpserver/ServerImpl");
        assertThat(gaps).anyMatch(gap -> gap.contains("com.sun.security.ntlm.Client"));
        assertThat(gaps)
                .filteredOn(gap -> !gap.contains("com.sun.security.ntlm.Client"))
                // only with java.net.useSystemProxies
                .filteredOn(gap -> !gap.matches(".*/DefaultProxySelector.*(loadLibrary|native).*"))
                .isEmpty();
    }

    private void check(String caller, MethodInsnNode call) throws ClassNotFoundException {
        if (call.owner.endsWith("/Hooks")
                && call.name.equals("reject")
                && call.getPrevious() instanceof LdcInsnNode reason) {
            gaps.add(caller + ": " + reason.cst);
        } else if (!call.itf && !call.owner.startsWith("[") && !call.owner.startsWith("java/")) {
            if (!declares(Class.forName(call.owner.replace('/', '.'), false, loader), call)) {
                gaps.add(caller + ": no " + call.owner + "." + call.name + call.desc);
            }
        }
    }

    private static boolean declares(Class<?> type, MethodInsnNode call) {
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (call.name.equals("<init>")
                    && Type.getConstructorDescriptor(constructor).equals(call.desc)) {
                return true;
            }
        }
        List<Method> methods = new ArrayList<>(List.of(type.getDeclaredMethods()));
        methods.addAll(List.of(type.getMethods()));
        return methods.stream()
                        .anyMatch(method -> method.getName().equals(call.name)
                                && Type.getMethodDescriptor(method).equals(call.desc))
                || (!call.name.equals("<init>")
                        && type.getSuperclass() != null
                        && declares(type.getSuperclass(), call));
    }

    private static List<String> copiedClasses() throws IOException {
        List<String> names = new ArrayList<>();
        for (String module : List.of("java.base", "java.net.http", "jdk.httpserver", "java.security.sasl")) {
            try (ModuleReader reader = ModuleLayer.boot()
                    .configuration()
                    .findModule(module)
                    .orElseThrow()
                    .reference()
                    .open()) {
                reader.list()
                        .filter(file -> file.endsWith(".class"))
                        .map(file -> file.substring(0, file.length() - ".class".length()))
                        .filter(name -> JdkCopies.contain(name)
                                && JdkCopies.libraryOf(name).isPatched())
                        // the provider is replaced, so its holder is never initialized
                        .filter(name -> !name.contains("AsynchronousChannelProvider$ProviderHolder"))
                        .forEach(names::add);
            }
        }
        return names;
    }
}
