package dev.lockstep.threads.files;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.MalformedURLException;
import java.net.URL;
import java.util.jar.JarFile;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** The connection of a {@code jar:file:} URL. It shares its jar with no other connection. */
final class NodeJarConnection extends JarURLConnection {
    private @Nullable JarFile jar;

    NodeJarConnection(URL url) throws MalformedURLException {
        super(url);
        NodeUrls.bind(getJarFileURL());
        jarFileURLConnection = new NodeFileConnection(getJarFileURL(), NodeUrls.pathOf(getJarFileURL()));
    }

    @Override
    public void connect() throws IOException {
        var _ = getJarFile();
    }

    @Override
    public JarFile getJarFile() throws IOException {
        if (jar == null) {
            jar = open(true);
            connected = true;
        }
        return jar;
    }

    @Override
    public InputStream getInputStream() throws IOException {
        if (getEntryName() == null) {
            throw new IOException("no entry name specified");
        }
        try (JarFile own = open(false);
                InputStream in = own.getInputStream(own.getEntry(getEntryName()))) {
            return new ByteArrayInputStream(in.readAllBytes());
        }
    }

    @Override
    public long getContentLengthLong() {
        try (JarFile own = open(false)) {
            return getEntryName() == null
                    ? jarFileURLConnection.getContentLengthLong()
                    : own.getEntry(getEntryName()).getSize();
        } catch (IOException unknown) {
            return -1;
        }
    }

    @Override
    public String getContentType() {
        return getEntryName() == null ? "x-java/jar" : NodeFileConnection.contentTypeOf(getEntryName());
    }

    @Override
    public long getLastModified() {
        return jarFileURLConnection.getLastModified();
    }

    @Override
    public @Nullable String getHeaderField(String name) {
        return jarFileURLConnection.getHeaderField(name);
    }

    private JarFile open(boolean verifies) throws IOException {
        Runtime.Version version = "runtime".equals(url.getRef()) ? JarFile.runtimeVersion() : JarFile.baseVersion();
        JarFile opened =
                new GuestJarFile(new File(NodeUrls.pathOf(getJarFileURL())), verifies, ZipFile.OPEN_READ, version);
        if (getEntryName() != null && opened.getEntry(getEntryName()) == null) {
            opened.close();
            throw new FileNotFoundException("JAR entry " + getEntryName() + " not found in " + opened.getName());
        }
        return opened;
    }
}
