package org.example.guests.programs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.CompletionHandler;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Formatter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.ResourceBundle;
import java.util.Scanner;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.SAXParserFactory;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.stream.StreamResult;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.SchemaFactory;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestEngine;
import org.xml.sax.InputSource;
import org.xml.sax.helpers.DefaultHandler;

/** The programs share a working directory on the real JVM, so each uses its own names. */
@SuppressWarnings({"DefaultCharset", "DefaultLocale", "URLEqualsHashCode"})
public final class FilePrograms {
    private FilePrograms() {}

    public static Object aClassDirectoryCanBeScanned() throws Exception {
        URL url = Objects.requireNonNull(FilePrograms.class.getResource("FilePrograms.class"));
        Path root = Path.of(locationOf(FilePrograms.class).toURI());
        Path file = Path.of(url.toURI());
        try (Stream<Path> all = Files.walk(root);
                FileChannel channel = FileChannel.open(file)) {
            return List.of(
                    root.relativize(file),
                    all.anyMatch(file::equals),
                    Arrays.asList(new File(url.toURI()).getParentFile().list()).contains("Program.class"),
                    Arrays.equals(Files.readAllBytes(file), bytesOf(url)),
                    channel.map(FileChannel.MapMode.READ_ONLY, 0, 4).getInt(),
                    url.openConnection().getContentLengthLong(),
                    url.equals(file.toFile().toURI().toURL()),
                    isOnClassPath(root),
                    Objects.requireNonNull(FilePrograms.class.getResource(""))
                            .toString()
                            .endsWith("/programs/"),
                    url.equals(
                            ClassLoader.getSystemResource(root.relativize(file).toString())));
        }
    }

    public static Object aJarOfTheClassPathCanBeScanned() throws Exception {
        URL url = Objects.requireNonNull(Test.class.getResource("Test.class"));
        Path path = Path.of(locationOf(Test.class).toURI());
        JarURLConnection connection = (JarURLConnection) url.openConnection();
        try (JarFile jar = new JarFile(path.toFile());
                FileSystem zip = FileSystems.newFileSystem(url.toURI(), Map.of());
                Stream<Path> files = Files.walk(zip.getPath("/"))) {
            return List.of(
                    path.getFileName(),
                    Files.size(path),
                    Arrays.hashCode(Files.readAllBytes(path)),
                    isOnClassPath(path),
                    jar.size(),
                    files.count(),
                    jar.getName().equals(path.toString()),
                    connection.getJarFile().getName().equals(path.toString()),
                    connection.getJarFileURL().equals(locationOf(Test.class)),
                    connection.getJarEntry().getName(),
                    connection.getContentLength(),
                    connection.getMainAttributes().getValue("Implementation-Title"),
                    Arrays.equals(Files.readAllBytes(Path.of(url.toURI())), bytesOf(url)),
                    bytesOf(new URL(url, "Tag.class")).length,
                    outcomeOf(() -> bytesOf(new URL(url, "Missing.class"))));
        }
    }

    public static Object theJdkReadsResources() throws Exception {
        ClassLoader loader = FilePrograms.class.getClassLoader();
        return List.of(
                new TreeSet<>(ResourceBundle.getBundle("junit-platform", Locale.ROOT, loader)
                        .keySet()),
                ServiceLoader.load(TestEngine.class, loader).stream()
                        .map(found -> found.type().getName())
                        .sorted()
                        .toList());
    }

    public static Object aJarThatWasWrittenCanBeRead() throws Exception {
        try (JarOutputStream out = new JarOutputStream(new FileOutputStream("written.jar"))) {
            out.putNextEntry(new JarEntry("a b.xml"));
            out.write("<inside/>".getBytes(UTF_8));
        }
        String url = "jar:" + new File("written.jar").toURI() + "!/a%20b.xml";
        Files.writeString(Path.of("broken.zip"), "not a zip file at all, only some text");
        try (ZipFile zip = new ZipFile("written.jar")) {
            return List.of(
                    zip.getName(),
                    zip.stream().map(ZipEntry::getName).toList(),
                    new String(bytesOf(URI.create(url).toURL()), UTF_8),
                    parser().parse(url).getDocumentElement().getTagName(),
                    outcomeOf(() -> new ZipFile("broken.zip")),
                    outcomeOf(() -> new JarFile("missing.jar")),
                    outcomeOf(() -> new JarFile(".")));
        }
    }

    public static Object formattersAndScannersOpenFiles() throws Exception {
        try (Formatter first = new Formatter("first.txt");
                Formatter second = new Formatter(new File("second.txt"), UTF_8, Locale.GERMANY)) {
            first.format("%d words", 2);
            second.format("%.1f", 1.5);
        }
        try (Scanner first = new Scanner(new File("first.txt"));
                Scanner second = new Scanner(new File("second.txt"), UTF_8)) {
            return List.of(
                    first.nextInt(),
                    first.next(),
                    second.next(),
                    outcomeOf(() -> new Scanner(new File("missing.txt"))),
                    Files.probeContentType(Path.of("index.html")));
        }
    }

    public static Object xmlFilesIncludeEachOther() throws Exception {
        Files.createDirectories(Path.of("xml dir"));
        Files.writeString(Path.of("xml dir/part.xml"), "included");
        File file = Files.writeString(
                        Path.of("xml dir/main.xml"), "<!DOCTYPE a [<!ENTITY part SYSTEM 'part.xml'>]><a>&part;</a>")
                .toFile();
        Files.writeString(Path.of("plain.xml"), "<b/>");
        String schema = "<schema xmlns='" + XMLConstants.W3C_XML_SCHEMA_NS_URI + "'>%s</schema>";
        Files.writeString(Path.of("inner.xsd"), schema.formatted("<element name='b'/>"));
        Files.writeString(Path.of("outer.xsd"), schema.formatted("<include schemaLocation='inner.xsd'/>"));
        SchemaFactory.newDefaultInstance()
                .newSchema(new File("outer.xsd"))
                .newValidator()
                .validate(new StreamSource("plain.xml"));
        SAXParserFactory.newInstance().newSAXParser().parse(file, new DefaultHandler());
        TransformerFactory.newInstance()
                .newTransformer()
                .transform(new StreamSource(file), new StreamResult(new File("copy.xml")));
        return List.of(
                parser().parse(file).getDocumentElement().getTextContent(),
                parser().parse("plain.xml").getDocumentElement().getTagName(),
                parser().parse(new InputSource("plain.xml"))
                        .getDocumentElement()
                        .getTagName(),
                Files.readString(Path.of("copy.xml")),
                outcomeOf(() -> parser().parse(new File("missing.xml"))));
    }

    public static Object aKeyStoreIsBuiltFromAFile() throws Exception {
        char[] password = "secret".toCharArray();
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        try (OutputStream out = new FileOutputStream("keys.jks")) {
            store.store(out, password);
        }
        return KeyStore.Builder.newInstance(
                        "JKS", null, new File("keys.jks"), new KeyStore.PasswordProtection(password))
                .getKeyStore()
                .size();
    }

    public static Object devicesDiscardAndProduceBytes() throws Exception {
        try (OutputStream nothing = new FileOutputStream("/dev/null");
                InputStream zeros = new FileInputStream("/dev/zero");
                InputStream random = Files.newInputStream(Path.of("/dev/urandom"))) {
            nothing.write(new byte[10]);
            return List.of(
                    Files.readAllBytes(Path.of("/dev/null")).length,
                    new File("/dev/null").isFile(),
                    Arrays.toString(zeros.readNBytes(3)),
                    Arrays.equals(random.readNBytes(16), random.readNBytes(16)),
                    new File(System.getProperty("java.home"), "lib").isDirectory());
        }
    }

    public static Object symbolicLinksAreFollowed() throws Exception {
        Path directory = Files.createDirectories(Path.of("links/v1"));
        Files.writeString(directory.resolve("config"), "one");
        Path current = Files.createSymbolicLink(Path.of("links/current"), Path.of("v1"));
        Path absolute = Files.createSymbolicLink(
                Path.of("links/absolute"), current.resolve("config").toAbsolutePath());
        Path dangling = Files.createSymbolicLink(Path.of("links/dangling"), Path.of("later"));
        Path loop = Files.createSymbolicLink(Path.of("links/loop"), Path.of("loop"));
        List<Object> seen = new ArrayList<>(List.of(
                Files.readString(absolute),
                Files.readSymbolicLink(current),
                List.of(
                        Files.isSymbolicLink(current),
                        Files.isDirectory(current),
                        Files.isDirectory(current, NOFOLLOW_LINKS)),
                List.of(Files.exists(dangling), Files.exists(dangling, NOFOLLOW_LINKS)),
                absolute.toRealPath().endsWith("links/v1/config"),
                new File("links/current/new").getCanonicalPath().endsWith("links/v1/new"),
                outcomeOf(() -> Files.readString(loop)),
                Files.isSymbolicLink(Files.copy(current, Path.of("links/copy"), NOFOLLOW_LINKS))));
        Files.writeString(dangling, "created");
        Files.move(dangling, current, StandardCopyOption.ATOMIC_MOVE);
        seen.add(Files.readString(current));
        Files.delete(current);
        try (Stream<Path> all = Files.walk(Path.of("links"))) {
            seen.add(all.sorted().toList());
        }
        return seen;
    }

    public static Object aWatchServiceReportsChanges() throws Exception {
        Path directory = Files.createDirectory(Path.of("watched"));
        WatchService service = FileSystems.getDefault().newWatchService();
        WatchKey key = directory.register(service, ENTRY_CREATE, ENTRY_MODIFY, ENTRY_DELETE);
        List<Object> seen = new ArrayList<>();
        seen.add(service.poll(1, TimeUnit.MILLISECONDS));
        Future<?> writer = CompletableFuture.supplyAsync(() -> outcomeOf(() -> {
            Files.move(Files.writeString(directory.resolve("new"), "text"), directory.resolve("config"));
            Files.delete(directory.resolve("config"));
            Files.delete(directory);
            return "done";
        }));
        Set<String> events = new LinkedHashSet<>();
        do {
            service.take().pollEvents().forEach(event -> events.add(event.kind() + " " + event.context()));
        } while (key.reset());
        key.pollEvents().forEach(event -> events.add(event.kind() + " " + event.context()));
        service.close();
        seen.addAll(List.of(events, writer.get(), outcomeOf(service::take)));
        return seen;
    }

    public static Object anAsynchronousChannelCompletesOperations() throws Exception {
        try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(
                Path.of("asynchronous"),
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE)) {
            int written =
                    channel.write(ByteBuffer.wrap(new byte[] {1, 2, 3}), 2).get();
            channel.force(true);
            CompletableFuture<Integer> read = new CompletableFuture<>();
            ByteBuffer buffer = ByteBuffer.allocate(6);
            channel.read(buffer, 0, read, new CompletionHandler<Integer, CompletableFuture<Integer>>() {
                @Override
                public void completed(Integer count, CompletableFuture<Integer> result) {
                    result.complete(count);
                }

                @Override
                public void failed(Throwable thrown, CompletableFuture<Integer> result) {
                    result.completeExceptionally(thrown);
                }
            });
            return List.of(
                    written,
                    read.get(),
                    Arrays.toString(buffer.array()),
                    channel.lock().get().isValid(),
                    outcomeOf(channel::tryLock));
        }
    }

    public static Object aUrlUsesItsOwnHandler() throws Exception {
        URL url = new URL(null, "memory:text", new URLStreamHandler() {
            @Override
            protected URLConnection openConnection(URL opened) throws IOException {
                return Files.writeString(Path.of("handled"), opened.getPath())
                        .toUri()
                        .toURL()
                        .openConnection();
            }
        });
        return new String(bytesOf(url), UTF_8);
    }

    private static DocumentBuilder parser() throws Exception {
        return DocumentBuilderFactory.newInstance().newDocumentBuilder();
    }

    private static URL locationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    private static boolean isOnClassPath(Path entry) {
        return List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .contains(entry.toString());
    }

    private static byte[] bytesOf(URL url) throws IOException {
        try (InputStream in = url.openStream()) {
            return in.readAllBytes();
        }
    }

    private static String outcomeOf(Callable<?> action) {
        try {
            return String.valueOf(action.call());
        } catch (Exception e) {
            return e.getClass().getSimpleName();
        }
    }
}
