package dev.lockstep.threads;

import dev.lockstep.threads.loader.GuestClasses;
import dev.lockstep.threads.loader.LoadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The origin of a guest's classes. Programs with equal class paths share their rewritten classes. Each node looks up
 * its own, so the nodes of a run may differ.
 *
 * @param hostLoader the loader of the user's code on the host
 * @param userClasses the user's classes among the entry point and its arguments
 * @param jars the jars and directories that precede the user's code; if empty, the guest sees all that
 *     {@code hostLoader} sees
 */
record GuestClassPath(ClassLoader hostLoader, List<Class<?>> userClasses, List<Jar> jars, LoadSettings settings) {

    /** A jar or directory. The size and time distinguish a rebuilt jar from its predecessor. */
    record Jar(Path path, long bytes, FileTime modified) {
        static Jar of(Path path) {
            try {
                BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
                Path absolute = path.toAbsolutePath().normalize();
                return file.isDirectory()
                        ? new Jar(absolute, 0, FileTime.fromMillis(0))
                        : new Jar(absolute, file.size(), changeTime(path, file));
            } catch (IOException e) {
                throw new IllegalArgumentException("classPath=" + path + " must be an existing jar or directory", e);
            }
        }

        /** A reproducible build sets the modification time back, which is impossible with the change time. */
        private static FileTime changeTime(Path path, BasicFileAttributes file) throws IOException {
            return path.getFileSystem().supportedFileAttributeViews().contains("unix")
                    ? (FileTime) Files.getAttribute(path, "unix:ctime")
                    : file.lastModifiedTime();
        }
    }

    /**
     * Returns the class path of an entry point. If that is Lockstep's, the user's code is found through a class among
     * the arguments, or else through the context class loader.
     */
    static GuestClassPath of(Class<?> main, List<Object> arguments) {
        List<Class<?>> userClasses = Stream.concat(Stream.of(main), arguments.stream())
                .<Class<?>>map(value -> value instanceof Class<?> type ? type : value.getClass())
                .filter(type -> type.getClassLoader() != null && !type.getName().startsWith("dev.lockstep."))
                .distinct()
                .toList();
        ClassLoader loader = userClasses.isEmpty()
                ? Objects.requireNonNullElse(Thread.currentThread().getContextClassLoader(), main.getClassLoader())
                : userClasses.get(0).getClassLoader();
        return new GuestClassPath(loader, userClasses, List.of(), LoadSettings.DEFAULTS);
    }

    GuestClassPath withJars(List<Path> paths) {
        return new GuestClassPath(
                hostLoader, userClasses, paths.stream().map(Jar::of).toList(), settings);
    }

    GuestClassPath with(LoadSettings changed) {
        return new GuestClassPath(hostLoader, userClasses, jars, changed);
    }

    GuestClasses newClasses() {
        return GuestClasses.ofJars(jars.stream().map(Jar::path).toList(), hostLoader, userClasses, settings);
    }
}
