package dev.lockstep.server.real;

import dev.lockstep.application.EventSink;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.server.child.ChildMain;
import dev.lockstep.threads.GuestServices;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/** Computes the class path of a child. It is complete and free of links, because a child can read no other jars. */
final class ClassPaths {
    private ClassPaths() {}

    /**
     * Returns the jars, followed by the modules of Lockstep that a child needs. If the jars lack the program, as in a
     * unit test, the class path of this JVM is added too.
     */
    static List<Path> of(List<Path> jars, String programFile) throws IOException {
        Set<Path> entries = new LinkedHashSet<>();
        for (Path jar : jars) {
            add(jar, entries);
        }
        try (URLClassLoader loader = loader(jars)) {
            if (loader.findResource(programFile) == null) {
                addHost(entries);
            }
        }
        for (Class<?> type : List.of(ChildMain.class, GuestServices.class, EventSink.class, LogLine.class)) {
            add(path(type.getProtectionDomain().getCodeSource().getLocation()), entries);
        }
        return List.copyOf(entries);
    }

    static URLClassLoader loader(List<Path> entries) throws IOException {
        URL[] urls = new URL[entries.size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = entries.get(i).toUri().toURL();
        }
        return new URLClassLoader(urls, null);
    }

    private static void addHost(Set<Path> entries) throws IOException {
        for (ClassLoader loader = Thread.currentThread().getContextClassLoader();
                loader != null;
                loader = loader.getParent()) {
            if (loader instanceof URLClassLoader plugIns) {
                for (URL url : plugIns.getURLs()) {
                    add(path(url), entries);
                }
            }
        }
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.isEmpty()) {
                add(Path.of(entry), entries);
            }
        }
    }

    /** Adds an entry, and those that its manifest names. */
    private static void add(Path entry, Set<Path> entries) throws IOException {
        if (!Files.exists(entry)
                || !entries.add(entry.toRealPath())
                || !entry.toString().endsWith(".jar")) {
            return;
        }
        try (JarFile jar = new JarFile(entry.toFile())) {
            Manifest manifest = jar.getManifest();
            String others =
                    manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            for (String other : others == null ? new String[0] : others.split(" ", -1)) {
                if (other.matches("(file:)?[\\w/.%+~-]+")) {
                    add(Path.of(entry.toRealPath().toUri().resolve(other)), entries);
                }
            }
        }
    }

    private static Path path(URL url) {
        return Path.of(URI.create(url.toString()));
    }
}
