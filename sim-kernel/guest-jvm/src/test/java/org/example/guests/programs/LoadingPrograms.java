package org.example.guests.programs;

import static java.lang.invoke.MethodType.methodType;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.invoke.LambdaMetafactory;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.module.ModuleFinder;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.SecureClassLoader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

public final class LoadingPrograms {
    static long total = 40;

    private LoadingPrograms() {}

    /** Defines the classes of templates when they are asked for. */
    static class InMemory extends SecureClassLoader {
        final Map<String, byte[]> classes = new HashMap<>();

        InMemory(ClassLoader parent, Class<?>... templates) {
            super(parent);
            for (Class<?> template : templates) {
                classes.put(Generated.nameOf(template), Generated.from(template));
            }
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            byte[] bytes = classes.remove(name);
            if (bytes == null) {
                throw new ClassNotFoundException(name);
            }
            return defineClass(name, bytes, 0, bytes.length);
        }
    }

    static final class Overloads extends SecureClassLoader {
        @SuppressWarnings("deprecation")
        Class<?> define(int overload, byte[] bytes) throws Throwable {
            CodeSource source = new CodeSource(null, (CodeSigner[]) null);
            MethodType type = methodType(Class.class, String.class, byte[].class, int.class, int.class);
            Lookup lookup = MethodHandles.lookup();
            return switch (overload) {
                case 0 -> defineClass(bytes, 0, bytes.length);
                case 1 -> defineClass(null, bytes, 0, bytes.length);
                case 2 -> defineClass(null, bytes, 0, bytes.length, getClass().getProtectionDomain());
                case 3 -> defineClass(null, ByteBuffer.wrap(bytes), getClass().getProtectionDomain());
                case 4 -> defineClass(null, bytes, 0, bytes.length, source);
                case 5 -> defineClass(null, ByteBuffer.wrap(bytes), source);
                case 6 ->
                    (Class<?>) ClassLoader.class
                            .getDeclaredMethod("defineClass", String.class, byte[].class, int.class, int.class)
                            .invoke(this, null, bytes, 0, bytes.length);
                case 7 -> (Class<?>) lookup.bind(this, "defineClass", type).invoke(null, bytes, 0, bytes.length);
                case 8 ->
                    (Class<?>) lookup.findSpecial(ClassLoader.class, "defineClass", type, Overloads.class)
                            .invoke(this, null, bytes, 0, bytes.length);
                default ->
                    (Class<?>) lookup.findVirtual(ClassLoader.class, "defineClass", type)
                            .invoke(this, null, bytes, 0, bytes.length);
            };
        }
    }

    public static Object everyOverloadDefinesAClassThatUsesThreads() throws Throwable {
        List<Object> results = new ArrayList<>();
        for (int overload = 0; overload < 10; overload++) {
            results.add(call(new Overloads().define(overload, Generated.from(ThreadTemplate.class))));
        }
        return results;
    }

    public static Object malformedDefinitionsFail() throws Throwable {
        Overloads loader = new Overloads();
        byte[] bytes = Generated.from(ThreadTemplate.class);
        List<String> errors = new ArrayList<>();
        for (byte[] attempt :
                List.of(new byte[3], Arrays.copyOf(bytes, 50), Generated.from(ChildTemplate.class), bytes, bytes)) {
            try {
                errors.add(loader.define(1, attempt).getSimpleName());
            } catch (LinkageError e) {
                errors.add(e.getClass().getName());
            }
        }
        return errors;
    }

    public static Object classesOfAnIsolatedLoaderShareStaticFields() throws Exception {
        List<Object> results = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            ClassLoader loader = new InMemory(null, ParentTemplate.class, ChildTemplate.class, UserTemplate.class);
            results.add(call(Class.forName(Generated.nameOf(UserTemplate.class), true, loader)));
        }
        return results;
    }

    public static Object aLoaderThatWaitsServesSeveralThreads() throws Exception {
        ClassLoader loader = new InMemory(ClassLoader.getSystemClassLoader(), ThreadTemplate.class) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                try {
                    Thread.sleep(5);
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
                return super.findClass(name);
            }
        };
        String name = Generated.nameOf(ThreadTemplate.class);
        CompletableFuture<Class<?>> other = new CompletableFuture<>();
        new Thread(() -> {
                    try {
                        other.complete(loader.loadClass(name));
                    } catch (ClassNotFoundException e) {
                        other.completeExceptionally(e);
                    }
                })
                .start();
        return Class.forName(name, true, loader) == other.get();
    }

    @SuppressWarnings("ReferenceEquality")
    public static Object aChildFirstLoaderHasItsOwnStaticFields() throws Exception {
        ParentTemplate.count = 100;
        ClassLoader loader = new ClassLoader() {
            @Override
            public Class<?> loadClass(String name) throws ClassNotFoundException {
                if (name.startsWith("java.")) {
                    return getParent().loadClass(name);
                }
                Class<?> loaded = findLoadedClass(name);
                byte[] bytes = Generated.bytesOf(getParent().loadClass(name));
                return loaded != null ? loaded : defineClass(name, bytes, 0, bytes.length);
            }
        };
        return List.of(
                call(loader.loadClass(UserTemplate.class.getName())),
                ParentTemplate.count,
                loader.getParent() == LoadingPrograms.class.getClassLoader());
    }

    @SuppressWarnings("ReferenceEquality")
    public static Object aLookupDefinesAClassInItsPackage() throws Exception {
        String name = Generated.nameOf(NeighborTemplate.class);
        boolean wasAbsent =
                LoadingPrograms.class.getClassLoader().getResource(name.replace('.', '/') + ".class") == null;
        Class<?> type = MethodHandles.lookup().defineClass(Generated.from(NeighborTemplate.class));
        return List.of(
                wasAbsent,
                type.getName(),
                call(type),
                type == Class.forName(name),
                type.getClassLoader() == LoadingPrograms.class.getClassLoader());
    }

    public static Object hiddenClassesHaveTheirOwnDataAndStaticFields() throws Exception {
        byte[] bytes = Generated.from(HiddenTemplate.class);
        Lookup first = MethodHandles.lookup().defineHiddenClassWithClassData(bytes, "first", true);
        Lookup second = MethodHandles.lookup()
                .defineHiddenClassWithClassData(bytes, "second", false, Lookup.ClassOption.STRONG);
        Lookup third = MethodHandles.lookup().defineHiddenClass(bytes, true, Lookup.ClassOption.NESTMATE);
        return List.of(
                call(first.lookupClass()),
                call(first.lookupClass()),
                call(second.lookupClass()),
                call(third.lookupClass()));
    }

    @SuppressWarnings({"unchecked", "IdentityBinaryExpression"}) // repeated calls must agree
    public static Object theMetafactoryAcceptsReplacedMethods() throws Throwable {
        Lookup lookup = MethodHandles.lookup();
        MethodHandle hash = lookup.findVirtual(Colour.class, "hashCode", methodType(int.class));
        ToIntFunction<Colour> function = (ToIntFunction<Colour>) LambdaMetafactory.metafactory(
                        lookup,
                        "applyAsInt",
                        methodType(ToIntFunction.class),
                        methodType(int.class, Object.class),
                        hash,
                        methodType(int.class, Colour.class))
                .getTarget()
                .invoke();
        MethodHandle current = lookup.findStatic(Thread.class, "currentThread", methodType(Thread.class));
        Supplier<Thread> supplier = (Supplier<Thread>) LambdaMetafactory.metafactory(
                        lookup, "get", methodType(Supplier.class), methodType(Object.class), current, current.type())
                .getTarget()
                .invoke();
        return List.of(
                function.applyAsInt(Colour.RED) == function.applyAsInt(Colour.RED),
                supplier.get() == Thread.currentThread());
    }

    public static Object proxiesImplementConcurrentInterfacesInAnyLoader() throws Exception {
        List<Object> results = new ArrayList<>();
        for (ClassLoader loader : new ClassLoader[] {null, Thread.class.getClassLoader(), new InMemory(null)}) {
            Future<?> future = (Future<?>) Proxy.newProxyInstance(
                    loader,
                    new Class<?>[] {Runnable.class, Future.class},
                    (proxy, method, arguments) -> method.getName());
            results.add(future.get());
        }
        return results;
    }

    public static Object aUrlLoaderReadsADirectory() throws Exception {
        Path root = Path.of("plug in");
        for (Map.Entry<String, byte[]> file : plugin().entrySet()) {
            Files.createDirectories(root.resolve(file.getKey()).getParent());
            Files.write(root.resolve(file.getKey()), file.getValue());
        }
        Files.writeString(Path.of("outside"), "");
        return describe(Path.of("absent.jar").toUri().toURL(), root.toUri().toURL());
    }

    public static Object aUrlLoaderReadsAMultiReleaseJarThatAnotherNames() throws Exception {
        Map<String, byte[]> files = plugin();
        files.put("META-INF/versions/11/note.txt", "for 11".getBytes(StandardCharsets.UTF_8));
        files.put("META-INF/versions/99/note.txt", "for 99".getBytes(StandardCharsets.UTF_8));
        writeJar("plugin.jar", "Multi-Release: true\nImplementation-Version: 7\n", files);
        return describe(writeJar("launcher.jar", "Class-Path: plugin.jar\n", Map.of()));
    }

    public static Object theModulesOfTheJdkCanBeInspected() {
        return List.of(
                ModuleFinder.ofSystem().findAll().stream()
                        .anyMatch(module -> module.descriptor().name().equals("java.sql")),
                ModuleLayer.boot().modules().contains(Object.class.getModule()),
                Object.class.getModule().getPackages().contains("java.lang"));
    }

    enum Colour {
        RED {
            @Override
            int wavelength() {
                return 700;
            }
        },
        BLUE {
            @Override
            int wavelength() {
                return 450;
            }
        };

        final String label = System.getProperty("colour.prefix") + name();

        abstract int wavelength();

        @Override
        public String toString() {
            return label.trim();
        }
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface Painted {
        Colour value();

        Colour[] others() default {Colour.RED};
    }

    @Painted(Colour.BLUE)
    public static Object anEnumThatReadsAPropertyWorksEverywhere() throws Throwable {
        System.setProperty("colour.prefix", "dark ");
        Painted painted = LoadingPrograms.class
                .getMethod("anEnumThatReadsAPropertyWorksEverywhere")
                .getAnnotation(Painted.class);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(EnumSet.of(Colour.BLUE));
        }
        return List.of(
                painted.toString().contains("BLUE"),
                painted.value().wavelength(),
                painted.others()[0] == Colour.RED,
                Proxy.getInvocationHandler(painted).invoke(painted, Painted.class.getMethod("value"), null)
                        == Colour.BLUE,
                Colour.valueOf("RED") == Colour.class.getField("RED").get(null),
                new EnumMap<>(Map.of(Colour.BLUE, 1, Colour.RED, 2)),
                List.of(Colour.class.getEnumConstants()),
                switch (painted.value()) {
                    case RED -> "red";
                    case BLUE -> "blue";
                },
                new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))
                        .readObject()
                        .equals(EnumSet.of(Colour.BLUE)));
    }

    private static Map<String, byte[]> plugin() {
        String name = Generated.nameOf(PluginTemplate.class);
        return new HashMap<>(Map.of(
                name.replace('.', '/') + ".class",
                Generated.from(PluginTemplate.class),
                "META-INF/services/" + Supplier.class.getName(),
                name.getBytes(StandardCharsets.UTF_8),
                "note.txt",
                "for all".getBytes(StandardCharsets.UTF_8)));
    }

    private static URL writeJar(String name, String attributes, Map<String, byte[]> files) throws Exception {
        byte[] manifest = ("Manifest-Version: 1.0\n" + attributes).getBytes(StandardCharsets.UTF_8);
        try (JarOutputStream out = new JarOutputStream(
                Files.newOutputStream(Path.of(name)), new Manifest(new ByteArrayInputStream(manifest)))) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                out.putNextEntry(new JarEntry(file.getKey()));
                out.write(file.getValue());
            }
        }
        return Path.of(name).toUri().toURL();
    }

    private static List<Object> describe(URL... urls) throws Exception {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = URLClassLoader.newInstance(urls)) {
            Thread.currentThread().setContextClassLoader(loader);
            Supplier<?> plugin = ServiceLoader.load(Supplier.class).findFirst().orElseThrow();
            return List.of(
                    plugin.get(),
                    String.valueOf(plugin.getClass().getPackage().getImplementationVersion()),
                    Path.of(plugin.getClass()
                                    .getProtectionDomain()
                                    .getCodeSource()
                                    .getLocation()
                                    .toURI())
                            .getFileName(),
                    new String(loader.getResourceAsStream("note.txt").readAllBytes(), StandardCharsets.UTF_8),
                    Collections.list(loader.getResources("note.txt")).size(),
                    loader.findResource("META-INF/services/") != null,
                    loader.findResource("../outside") == null);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static Object call(Class<?> type) throws Exception {
        var constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        return ((Callable<?>) constructor.newInstance()).call();
    }
}

final class ThreadTemplate implements Callable<Object> {
    private static int calls;

    @Override
    public Object call() throws Exception {
        CompletableFuture<String> name = new CompletableFuture<>();
        new Thread(() -> name.complete(Thread.currentThread().getName()), "worker").start();
        // only a rewritten class agrees with its caller on what a thread is
        return name.get() + ++calls + Generated.isCurrent(Thread.currentThread());
    }
}

class ParentTemplate {
    static final List<String> ORDER = new ArrayList<>(List.of("parent"));
    static long count;
}

final class ChildTemplate extends ParentTemplate {
    static {
        ORDER.add("child");
    }
}

final class UserTemplate implements Callable<Object> {
    @Override
    public Object call() throws Exception {
        ChildTemplate.count += 2;
        String before = ChildTemplate.ORDER.toString();
        Class.forName(ChildTemplate.class.getName());
        return before
                + ParentTemplate.ORDER
                + ParentTemplate.class.getDeclaredField("count").get(null);
    }
}

final class NeighborTemplate implements Callable<Object> {
    @Override
    public Object call() {
        return LoadingPrograms.total += 2;
    }
}

final class HiddenTemplate implements Callable<Object> {
    private static final String DATA;
    private static int calls;

    static {
        try {
            DATA = MethodHandles.classData(MethodHandles.lookup(), "_", String.class);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Object call() {
        return DATA + ++calls;
    }
}
