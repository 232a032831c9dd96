package dev.lockstep.threads.files;

import java.util.List;
import java.util.Set;

/**
 * Identifies the JDK calls that open or inspect a real file. A {@link java.nio.file.Path} argument is generally safe,
 * because a guest can only create paths on its own file system. A {@link java.io.File} is just a name, which the JDK
 * would resolve on the real disk.
 */
final class RealFileCalls {
    private static final String STRING = "Ljava/lang/String;";
    private static final String PATH = "Ljava/nio/file/Path;";

    private static final Set<String> HARMLESS_METHODS_OF_FILE = Set.of(
            "<init>",
            "getName",
            "getParent",
            "getParentFile",
            "getPath",
            "isAbsolute",
            "compareTo",
            "equals",
            "hashCode",
            "toString",
            "getClass",
            "wait",
            "notify",
            "notifyAll");

    /** Interfaces that guests implement, and that only receive a name. */
    private static final Set<String> FILTERS = Set.of("java/io/FileFilter", "java/io/FilenameFilter");

    /** Classes with a constructor that takes a file name as its first parameter. */
    private static final Set<String> OPENED_BY_NAME = Set.of(
            "java/io/PrintStream",
            "java/io/PrintWriter",
            "java/util/Formatter",
            "java/util/jar/JarFile",
            "java/util/zip/ZipFile",
            "javax/xml/transform/stream/StreamResult");

    /** Calls that always access real files, as prefixes of {@code owner.name}. */
    private static final List<String> ALWAYS = List.of(
            "java/io/FileDescriptor.",
            "java/io/FileInputStream.",
            "java/io/FileOutputStream.",
            "java/io/FileReader.",
            "java/io/FileWriter.",
            "java/io/RandomAccessFile.",
            "java/lang/module/ModuleFinder.of",
            "java/nio/file/FileSystems.",
            "java/nio/file/Files.createTemp",
            "java/nio/file/Files.probeContentType",
            "java/nio/file/Path.of",
            "java/nio/file/Paths.",
            "java/nio/file/spi/FileSystemProvider.installedProviders",
            "java/util/logging/FileHandler.<init>",
            "java/util/prefs/Preferences.system",
            "java/util/prefs/Preferences.user",
            "java/util/spi/ToolProvider.",
            "javax/imageio/ImageIO.",
            "javax/tools/ToolProvider.",
            "com/sun/management/HotSpotDiagnosticMXBean.dump",
            "jdk/jfr/Recording.",
            "jdk/jfr/consumer/",
            "sun/nio/fs/");

    private RealFileCalls() {}

    static boolean contains(String owner, String name, String descriptor) {
        if (owner.equals("java/io/File")) {
            return !HARMLESS_METHODS_OF_FILE.contains(name);
        }
        String parameters = descriptor.substring(1, descriptor.indexOf(')'));
        if (parameters.contains("Ljava/io/File;")) {
            // MethodHandle and VarHandle calls are signature-polymorphic: the descriptor comes from the caller
            return !FILTERS.contains(owner) && !owner.startsWith("java/lang/invoke/");
        }
        if (parameters.contains(PATH) && !owner.startsWith("java/")) {
            // outside the core packages, some methods convert a path to a File
            return true;
        }
        if (name.equals("<init>") && parameters.startsWith(STRING) && OPENED_BY_NAME.contains(owner)) {
            return true;
        }
        return ALWAYS.stream().anyMatch((owner + "." + name)::startsWith);
    }
}
