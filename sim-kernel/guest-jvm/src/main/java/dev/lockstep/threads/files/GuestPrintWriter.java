package dev.lockstep.threads.files;

import dev.lockstep.threads.substitution.Replaces;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.UnsupportedEncodingException;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** A print writer whose constructors open the node's files. The default charset is UTF-8 on every host. */
@Replaces(PrintWriter.class)
public class GuestPrintWriter extends PrintWriter {
    public GuestPrintWriter(Writer out) {
        super(out);
    }

    public GuestPrintWriter(Writer out, boolean autoFlush) {
        super(out, autoFlush);
    }

    public GuestPrintWriter(OutputStream out) {
        this(out, false);
    }

    public GuestPrintWriter(OutputStream out, boolean autoFlush) {
        super(out, autoFlush, StandardCharsets.UTF_8);
    }

    public GuestPrintWriter(OutputStream out, boolean autoFlush, Charset charset) {
        super(out, autoFlush, charset);
    }

    public GuestPrintWriter(String name) throws FileNotFoundException {
        this(new File(name));
    }

    public GuestPrintWriter(String name, String charset) throws FileNotFoundException, UnsupportedEncodingException {
        this(new File(name), charset);
    }

    public GuestPrintWriter(String name, Charset charset) throws IOException {
        this(new File(name), charset);
    }

    public GuestPrintWriter(File file) throws FileNotFoundException {
        this(new GuestFileOutputStream(file));
    }

    public GuestPrintWriter(File file, String charset) throws FileNotFoundException, UnsupportedEncodingException {
        this(GuestPrintStream.charsetNamed(charset), file);
    }

    public GuestPrintWriter(File file, Charset charset) throws IOException {
        this(charset, file);
    }

    /** Takes the charset first, so that an unsupported charset fails before the file is truncated. */
    private GuestPrintWriter(Charset charset, File file) throws FileNotFoundException {
        super(new GuestFileOutputStream(file), false, charset);
    }
}
