package dev.lockstep.threads.files;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.SAXParser;
import javax.xml.transform.stream.StreamResult;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.Schema;
import javax.xml.validation.SchemaFactory;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Document;
import org.w3c.dom.Node;
import org.w3c.dom.ls.DOMImplementationLS;
import org.w3c.dom.ls.LSOutput;
import org.w3c.dom.ls.LSSerializer;
import org.xml.sax.SAXException;
import org.xml.sax.XMLReader;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Substitutes for the XML methods that take a file. They pass on its URL, which {@link FileUrlHandler} opens on the node's disk, as it does
 * for any document that the file includes.
 */
public final class XmlFiles {
    private XmlFiles() {}

    @Replaces(value = DocumentBuilder.class, delegates = true)
    public static Document parse(DocumentBuilder builder, File file) throws SAXException, IOException {
        return builder.parse(systemIdOf(file));
    }

    @Replaces(value = DocumentBuilder.class, delegates = true)
    public static Document parse(DocumentBuilder builder, String uri) throws SAXException, IOException {
        return builder.parse(absolute(uri));
    }

    @Replaces(value = SAXParser.class, delegates = true)
    public static void parse(SAXParser parser, File file, DefaultHandler handler) throws SAXException, IOException {
        parser.parse(systemIdOf(file), handler);
    }

    @Replaces(value = SAXParser.class, delegates = true)
    public static void parse(SAXParser parser, String uri, DefaultHandler handler) throws SAXException, IOException {
        parser.parse(absolute(uri), handler);
    }

    @Replaces(value = XMLReader.class, delegates = true)
    public static void parse(XMLReader reader, String uri) throws SAXException, IOException {
        reader.parse(absolute(uri));
    }

    @Replaces(value = SchemaFactory.class, delegates = true)
    public static Schema newSchema(SchemaFactory factory, File file) throws SAXException {
        return factory.newSchema(new StreamSource(systemIdOf(file)));
    }

    @Replaces(StreamSource.class)
    public static void setSystemId(StreamSource source, File file) {
        source.setSystemId(systemIdOf(file));
    }

    @Replaces(StreamResult.class)
    public static void setSystemId(StreamResult result, File file) {
        result.setSystemId(systemIdOf(file));
    }

    @Replaces(LSSerializer.class)
    public static boolean writeToURI(LSSerializer serializer, Node node, String uri) {
        Document document = node instanceof Document own ? own : node.getOwnerDocument();
        LSOutput output = ((DOMImplementationLS) document.getImplementation().getFeature("LS", "3.0")).createLSOutput();
        output.setByteStream(new LazyOutput(uri));
        return serializer.write(node, output);
    }

    @Replaces(value = LSSerializer.class, delegates = true)
    public static boolean write(LSSerializer serializer, Node node, LSOutput output) {
        if (output.getCharacterStream() != null || output.getByteStream() != null || output.getSystemId() == null) {
            return serializer.write(node, output);
        }
        output.setByteStream(new LazyOutput(output.getSystemId()));
        try {
            return serializer.write(node, output);
        } finally {
            output.setByteStream(null);
        }
    }

    /** Returns the URL of a file. */
    public static String systemIdOf(File file) {
        NodeUrls.coverXml();
        return FileMethods.toURI(file).toASCIIString();
    }

    /** Resolves a name against the node's working directory, unless it has a scheme. */
    public static @Nullable String absolute(@Nullable String uri) {
        NodeUrls.coverXml();
        return uri == null || uri.indexOf(':') > 0 ? uri : "file:///" + (uri.startsWith("/") ? uri.substring(1) : uri);
    }

    /** A result that offers a stream for its system id, which the JDK would open on the machine's disk. */
    @Replaces(StreamResult.class)
    public static class FileResult extends StreamResult {
        public FileResult() {}

        public FileResult(OutputStream out) {
            super(out);
        }

        public FileResult(Writer writer) {
            super(writer);
        }

        public FileResult(String systemId) {
            super(systemId);
        }

        public FileResult(File file) {
            super(systemIdOf(file));
        }

        @Override
        public @Nullable OutputStream getOutputStream() {
            OutputStream given = super.getOutputStream();
            return given != null || getWriter() != null || getSystemId() == null
                    ? given
                    : new LazyOutput(getSystemId());
        }
    }

    /** Replaces its file when it is first used. */
    private static final class LazyOutput extends OutputStream {
        private final String systemId;
        private @Nullable OutputStream out;

        LazyOutput(String systemId) {
            this.systemId = systemId;
        }

        @Override
        public void write(int value) throws IOException {
            opened().write(value);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            opened().write(bytes, offset, length);
        }

        @Override
        public void flush() throws IOException {
            opened().flush();
        }

        private OutputStream opened() throws IOException {
            if (out == null) {
                if (systemId.indexOf(':') > 0 && !systemId.startsWith("file:")) {
                    throw Incarnation.current()
                            .reject("it lets the JDK write XML to " + systemId
                                    + " (StreamResult); pass a stream instead");
                }
                out = new GuestFileOutputStream(
                        systemId.startsWith("file:") ? NodeUrls.pathOf(NodeUrls.parse(systemId)) : systemId);
            }
            return out;
        }
    }
}
