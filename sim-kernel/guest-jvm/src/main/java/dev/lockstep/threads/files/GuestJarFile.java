package dev.lockstep.threads.files;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.util.jar.JarFile;

/** A jar on the node's disk. */
@Replaces(JarFile.class)
public class GuestJarFile extends JarFile {
    private final String name;
    private final Closeable closer;

    public GuestJarFile(String name) throws IOException {
        this(new File(name));
    }

    public GuestJarFile(String name, boolean verify) throws IOException {
        this(new File(name), verify);
    }

    public GuestJarFile(File file) throws IOException {
        this(file, true);
    }

    public GuestJarFile(File file, boolean verify) throws IOException {
        this(file, verify, OPEN_READ);
    }

    public GuestJarFile(File file, boolean verify, int mode) throws IOException {
        this(file, verify, mode, baseVersion());
    }

    public GuestJarFile(File file, boolean verify, int mode, Runtime.Version version) throws IOException {
        this(Archives.sourceOf(file, mode), verify, version);
    }

    private GuestJarFile(Archives.Source source, boolean verify, Runtime.Version version) throws IOException {
        super(source.hostFile(), verify, source.mode(), version);
        name = source.name();
        closer = Archives.of(Incarnation.current()).add(super::close);
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public void close() throws IOException {
        closer.close();
    }

    @Override
    public String toString() {
        return name;
    }
}
