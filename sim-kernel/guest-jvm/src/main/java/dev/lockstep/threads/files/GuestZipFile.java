package dev.lockstep.threads.files;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.zip.ZipFile;

/** A zip file on the node's disk. */
@Replaces(ZipFile.class)
public class GuestZipFile extends ZipFile {
    private final String name;
    private final Closeable closer;

    public GuestZipFile(String name) throws IOException {
        this(new File(name));
    }

    public GuestZipFile(String name, Charset charset) throws IOException {
        this(new File(name), charset);
    }

    public GuestZipFile(File file) throws IOException {
        this(file, OPEN_READ);
    }

    public GuestZipFile(File file, Charset charset) throws IOException {
        this(file, OPEN_READ, charset);
    }

    public GuestZipFile(File file, int mode) throws IOException {
        this(file, mode, StandardCharsets.UTF_8);
    }

    public GuestZipFile(File file, int mode, Charset charset) throws IOException {
        this(Objects.requireNonNull(charset), Archives.sourceOf(file, mode));
    }

    private GuestZipFile(Charset charset, Archives.Source source) throws IOException {
        super(source.hostFile(), source.mode(), charset);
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
