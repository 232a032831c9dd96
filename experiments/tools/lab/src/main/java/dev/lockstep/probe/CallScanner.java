package dev.lockstep.probe;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;

/** Finds suspicious calls in class files. */
public final class CallScanner {

    /** The first class file version that supports {@code invokedynamic}. */
    private static final int JAVA_7 = 51;

    private static final int VERSION_AT = 6;

    private CallScanner() {}

    /**
     * Returns all suspicious call sites in the given jars and class directories, in that order. Unstable iteration
     * orders are not included, because they can be detected only at run time.
     *
     * @throws UncheckedIOException if a file cannot be read
     */
    public static List<CallLocation> in(List<Path> jarsAndFolders) {
        SuspiciousCalls suspicious = new SuspiciousCalls();
        List<CallLocation> places = new ArrayList<>();
        for (Path path : jarsAndFolders) {
            try {
                if (Files.isDirectory(path)) {
                    readFolder(path, suspicious, places);
                } else {
                    readJar(path, suspicious, places);
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read " + path, e);
            }
        }
        return places;
    }

    private static void readFolder(Path folder, SuspiciousCalls suspicious, List<CallLocation> places)
            throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file :
                    files.filter(file -> isClass(file.toString())).sorted().toList()) {
                read(Files.readAllBytes(file), suspicious, places);
            }
        }
    }

    private static void readJar(Path path, SuspiciousCalls suspicious, List<CallLocation> places) throws IOException {
        try (ZipFile jar = new ZipFile(path.toFile())) {
            for (ZipEntry entry : jar.stream()
                    .filter(entry ->
                            isClass(entry.getName()) && !entry.getName().startsWith("META-INF/"))
                    .toList()) {
                try (InputStream in = jar.getInputStream(entry)) {
                    read(in.readAllBytes(), suspicious, places);
                }
            }
        }
    }

    private static boolean isClass(String name) {
        return name.endsWith(".class") && !name.endsWith("module-info.class");
    }

    private static void read(byte[] type, SuspiciousCalls suspicious, List<CallLocation> places) {
        ClassReader reader;
        try {
            reader = new ClassReader(type);
        } catch (IllegalArgumentException newerThanTheReader) {
            return;
        }
        ToIntFunction<CallLocation> add = place -> {
            if (place.leak() != Leak.HASH_ORDER && !places.contains(place)) {
                places.add(place);
            }
            return 0;
        };
        reader.accept(new ProbedClass(null, suspicious, add, 0), ClassReader.SKIP_FRAMES);
    }

    /**
     * Returns the class with a probe at each suspicious call.
     *
     * @param add registers each call site and returns its id
     */
    static byte[] probed(
            byte[] type, SuspiciousCalls suspicious, ToIntFunction<CallLocation> add, long clockShiftSeconds) {
        int version = (type[VERSION_AT] & 0xff) << Byte.SIZE | (type[VERSION_AT + 1] & 0xff);
        if (version < JAVA_7) {
            return type;
        }
        ClassReader reader;
        try {
            reader = new ClassReader(type);
        } catch (IllegalArgumentException newerThanTheReader) {
            return type;
        }
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(new ProbedClass(writer, suspicious, add, clockShiftSeconds), 0);
        return writer.toByteArray();
    }
}
