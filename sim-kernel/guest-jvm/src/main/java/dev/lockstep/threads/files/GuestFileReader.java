package dev.lockstep.threads.files;

import dev.lockstep.threads.substitution.Replaces;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.FileReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Reads text from a file on the node's disk. The default charset is UTF-8 on every host. */
@Replaces(FileReader.class)
public class GuestFileReader extends InputStreamReader {
    public GuestFileReader(String name) throws FileNotFoundException {
        this(new File(name));
    }

    public GuestFileReader(File file) throws FileNotFoundException {
        super(new GuestFileInputStream(file), StandardCharsets.UTF_8);
    }

    public GuestFileReader(GuestFileDescriptor descriptor) {
        super(new GuestFileInputStream(descriptor), StandardCharsets.UTF_8);
    }

    public GuestFileReader(String name, Charset charset) throws IOException {
        this(new File(name), charset);
    }

    public GuestFileReader(File file, Charset charset) throws IOException {
        super(new GuestFileInputStream(file), charset);
    }
}
