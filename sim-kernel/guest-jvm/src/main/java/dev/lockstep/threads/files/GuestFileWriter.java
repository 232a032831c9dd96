package dev.lockstep.threads.files;

import dev.lockstep.threads.substitution.Replaces;
import java.io.File;
import java.io.FileWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Writes text to a file on the node's disk. The default charset is UTF-8 on every host. */
@Replaces(FileWriter.class)
public class GuestFileWriter extends OutputStreamWriter {
    public GuestFileWriter(String name) throws IOException {
        this(name, false);
    }

    public GuestFileWriter(String name, boolean append) throws IOException {
        this(name, StandardCharsets.UTF_8, append);
    }

    public GuestFileWriter(String name, Charset charset) throws IOException {
        this(name, charset, false);
    }

    public GuestFileWriter(String name, Charset charset, boolean append) throws IOException {
        this(new File(name), charset, append);
    }

    public GuestFileWriter(File file) throws IOException {
        this(file, false);
    }

    public GuestFileWriter(File file, boolean append) throws IOException {
        this(file, StandardCharsets.UTF_8, append);
    }

    public GuestFileWriter(File file, Charset charset) throws IOException {
        this(file, charset, false);
    }

    public GuestFileWriter(File file, Charset charset, boolean append) throws IOException {
        super(new GuestFileOutputStream(file, append), charset);
    }

    public GuestFileWriter(GuestFileDescriptor descriptor) {
        super(new GuestFileOutputStream(descriptor), StandardCharsets.UTF_8);
    }
}
