package dev.lockstep.threads.files;

import dev.lockstep.threads.substitution.Replaces;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UnsupportedEncodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** A print stream whose constructors open the node's files. The default charset is UTF-8 on every host. */
@Replaces(PrintStream.class)
public class GuestPrintStream extends PrintStream {
    public GuestPrintStream(OutputStream out) {
        this(out, false);
    }

    public GuestPrintStream(OutputStream out, boolean autoFlush) {
        super(out, autoFlush, StandardCharsets.UTF_8);
    }

    public GuestPrintStream(OutputStream out, boolean autoFlush, String charset) throws UnsupportedEncodingException {
        super(out, autoFlush, charset);
    }

    public GuestPrintStream(OutputStream out, boolean autoFlush, Charset charset) {
        super(out, autoFlush, charset);
    }

    public GuestPrintStream(String name) throws FileNotFoundException {
        this(new File(name));
    }

    public GuestPrintStream(String name, String charset) throws FileNotFoundException, UnsupportedEncodingException {
        this(new File(name), charset);
    }

    public GuestPrintStream(String name, Charset charset) throws IOException {
        this(new File(name), charset);
    }

    public GuestPrintStream(File file) throws FileNotFoundException {
        this(new GuestFileOutputStream(file));
    }

    public GuestPrintStream(File file, String charset) throws FileNotFoundException, UnsupportedEncodingException {
        this(charsetNamed(charset), file);
    }

    public GuestPrintStream(File file, Charset charset) throws IOException {
        this(charset, file);
    }

    /** Takes the charset first, so that an unsupported charset fails before the file is truncated. */
    private GuestPrintStream(Charset charset, File file) throws FileNotFoundException {
        super(new GuestFileOutputStream(file), false, charset);
    }

    static Charset charsetNamed(String name) throws UnsupportedEncodingException {
        if (!Charset.isSupported(name)) {
            throw new UnsupportedEncodingException(name);
        }
        return Charset.forName(name);
    }
}
