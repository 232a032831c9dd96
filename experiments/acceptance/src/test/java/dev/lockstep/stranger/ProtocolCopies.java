package dev.lockstep.stranger;

import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Protocols;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * Copies built-in protocols as {@code docs/guide/change-a-protocol.md} describes. A copy takes seconds to compile, so
 * each is compiled once per JVM.
 */
public final class ProtocolCopies {

    private static final Path SOURCES = Path.of("../../protocols/src/main/java");
    private static final Map<Recipe, Copy> COPIES = new HashMap<>();

    /** Replaces text that occurs exactly once in a file, whose path is relative to the protocol's package. */
    public record Edit(String file, String from, String to) {}

    /** A compiled and registered protocol. Pass {@code classes} to {@code --with}. */
    public record Copy(String name, Path classes, ClassLoader loader) {

        /** Runs an action in which scenarios can name this protocol. */
        public <T> T call(Supplier<T> action) {
            Thread thread = Thread.currentThread();
            ClassLoader before = thread.getContextClassLoader();
            thread.setContextClassLoader(loader);
            try {
                return action.get();
            } finally {
                thread.setContextClassLoader(before);
            }
        }

        /** Like {@link #call}, without a result. */
        public void run(Runnable action) {
            call(() -> {
                action.run();
                return this;
            });
        }
    }

    private record Recipe(String original, String name, List<Edit> edits) {}

    private ProtocolCopies() {}

    /** Returns an unchanged copy. That of {@code raft} is named {@code raft-copy}. */
    public static Copy unchanged(String original) {
        return variant(original, original + "-copy");
    }

    /** Returns an edited copy. One named {@code my-raft} is in the package {@code org.example.myraft}. */
    public static synchronized Copy variant(String original, String name, Edit... edits) {
        return COPIES.computeIfAbsent(new Recipe(original, name, List.of(edits)), recipe -> {
            try {
                return build(recipe);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static Copy build(Recipe recipe) throws IOException {
        Class<?> original = Protocols.named(recipe.original()).getClass();
        String newPackage = "org.example." + recipe.name().replace("-", "");
        Path copies = Files.createDirectories(Path.of("target", "protocol-copies"));
        Path project = Files.createTempDirectory(copies.toAbsolutePath(), recipe.name());
        Path sources = project.resolve("src");
        Path classes = project.resolve("classes");

        List<String> files = copyPackage(original.getPackageName(), newPackage, sources);
        apply(
                new Edit(original.getSimpleName() + ".java", returns(recipe.original()), returns(recipe.name())),
                sources);
        for (Edit edit : recipe.edits()) {
            apply(edit, sources);
        }
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve(Protocol.class.getName()), newPackage + "." + original.getSimpleName());
        compile(files, classes);
        return new Copy(recipe.name(), classes, loader(classes));
    }

    private static String returns(String name) {
        return "return \"" + name + "\";";
    }

    private static List<String> copyPackage(String from, String to, Path target) throws IOException {
        Path source = SOURCES.resolve(from.replace('.', '/'));
        List<String> copied = new ArrayList<>();
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".java")).toList()) {
                Path copy = target.resolve(source.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.writeString(copy, Files.readString(file).replace(from, to));
                copied.add(copy.toString());
            }
        }
        return copied;
    }

    private static void apply(Edit edit, Path sources) throws IOException {
        Path file = sources.resolve(edit.file());
        String text = Files.readString(file);
        if (!text.contains(edit.from()) || text.indexOf(edit.from()) != text.lastIndexOf(edit.from())) {
            throw new IllegalArgumentException("from=" + edit.from() + " must occur once in " + edit.file());
        }
        Files.writeString(file, text.replace(edit.from(), edit.to()));
    }

    private static void compile(List<String> files, Path classes) {
        // Without -parameters, which a user's build may lack.
        Stream<String> options = Stream.of("-proc:none", "-nowarn", "-encoding", "UTF-8", "-d", classes.toString());
        String[] arguments = Stream.concat(options, files.stream()).toArray(String[]::new);
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        if (ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments) != 0) {
            throw new IllegalStateException("the copy does not compile: " + errors.toString(StandardCharsets.UTF_8));
        }
    }

    private static ClassLoader loader(Path classes) throws MalformedURLException {
        return new URLClassLoader(new URL[] {classes.toUri().toURL()}, ProtocolCopies.class.getClassLoader());
    }
}
