package dev.lockstep.server;

import com.google.common.cache.CacheBuilder;
import dev.lockstep.data.ClassFiles;
import dev.lockstep.protocol.OperationKind;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the operations that a {@link ServerClient} implements, without running any of its code. */
final class ClientOperations {
    /** Generating one run asks about a hundred times, and each answer needs a new class loader. */
    private static final Map<Search, Set<OperationKind>> KNOWN = CacheBuilder.newBuilder()
            .maximumSize(4)
            .<Search, Set<OperationKind>>build()
            .asMap();

    /** The time of the last change makes a recompiled client load again. */
    private record Search(String className, List<Path> classPath, ClassLoader parent, long changeStamp) {}

    private ClientOperations() {}

    /** Returns all operations if the class cannot be loaded; the run then reports that when it starts. */
    static Set<OperationKind> of(String className, List<Path> classPath) {
        String classFile = className.replace('.', '/') + ".class";
        long changeStamp = classPath.stream()
                .map(root -> Files.isDirectory(root) ? root.resolve(classFile) : root)
                .mapToLong(ClassFiles::changeStamp)
                .sum();
        Search search = new Search(
                className, List.copyOf(classPath), Thread.currentThread().getContextClassLoader(), changeStamp);
        return EnumSet.copyOf(KNOWN.computeIfAbsent(search, ClientOperations::load));
    }

    private static Set<OperationKind> load(Search search) {
        Set<OperationKind> kinds = EnumSet.allOf(OperationKind.class);
        try (URLClassLoader loader = new URLClassLoader(urls(search.classPath), search.parent)) {
            for (Method method : Class.forName(search.className, false, loader).getMethods()) {
                if (method.getDeclaringClass().getName().equals(ServerClient.class.getName())) {
                    switch (method.getName()) {
                        case "append" -> kinds.remove(OperationKind.APPEND);
                        case "compareAndSet" -> kinds.remove(OperationKind.COMPARE_AND_SET);
                        case "delete" -> kinds.remove(OperationKind.DELETE);
                        default -> {}
                    }
                }
            }
            return kinds;
        } catch (IOException | ClassNotFoundException | LinkageError e) {
            return EnumSet.allOf(OperationKind.class);
        }
    }

    private static URL[] urls(List<Path> paths) throws IOException {
        URL[] urls = new URL[paths.size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = paths.get(i).toUri().toURL();
        }
        return urls;
    }
}
