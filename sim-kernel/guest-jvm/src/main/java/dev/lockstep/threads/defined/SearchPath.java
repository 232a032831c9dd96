package dev.lockstep.threads.defined;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.net.PercentEscaper;
import dev.lockstep.threads.http.Urls;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * The jars and directories of a guest's {@link java.net.URLClassLoader}. It opens their URLs as the guest itself would, so it reaches only the
 * node's disk. As in the JDK, each is opened when a search first gets to it, and skipped for good if that fails.
 */
final class SearchPath {
    private static final PercentEscaper PATH_ESCAPER = new PercentEscaper("-._~!$&'()*+,@:/", false);

    private final List<URL> urls = new ArrayList<>();
    private final Deque<URL> unopened = new ArrayDeque<>();
    private final Set<String> seen = new HashSet<>();
    private final List<Root> roots = new ArrayList<>();
    private boolean isClosed;

    /** A directory, or else a jar. */
    record Root(URL url, @Nullable JarFile jar, @Nullable Manifest manifest) {}

    /** A file of a root, and its entry if the root is a jar. */
    record Resource(Root root, URL url, @Nullable JarEntry entry) {
        byte[] read() throws IOException {
            try (InputStream in = root.jar == null ? Urls.openStream(url) : root.jar.getInputStream(entry)) {
                return in.readAllBytes();
            }
        }
    }

    SearchPath(URL[] initial) {
        urls.addAll(List.of(initial));
        unopened.addAll(urls);
    }

    void add(URL url) {
        if (!isClosed && urls.stream().map(URL::toString).noneMatch(url.toString()::equals)) {
            urls.add(url);
            unopened.add(url);
        }
    }

    URL[] urls() {
        return urls.toArray(URL[]::new);
    }

    @Nullable
    Resource first(String name) {
        Resource found = null;
        for (int i = 0; found == null && hasRoot(i); i++) {
            found = find(roots.get(i), name);
        }
        return found;
    }

    List<Resource> all(String name) {
        List<Resource> all = new ArrayList<>();
        for (int i = 0; hasRoot(i); i++) {
            Resource found = find(roots.get(i), name);
            if (found != null) {
                all.add(found);
            }
        }
        return all;
    }

    void close() throws IOException {
        isClosed = true;
        for (Root root : roots) {
            if (root.jar != null) {
                root.jar.close();
            }
        }
    }

    private boolean hasRoot(int index) {
        while (!isClosed && index >= roots.size() && !unopened.isEmpty()) {
            URL url = unopened.remove();
            try {
                if (seen.add(url.toString())) {
                    roots.add(url.getFile().endsWith("/") ? new Root(url, null, null) : openJar(url));
                }
            } catch (IOException unreadable) {
                // the JDK ignores such an entry too
            }
        }
        return !isClosed && index < roots.size();
    }

    /** Opens a jar with the entries for this JDK's version, and puts those that its manifest names next in line. */
    private Root openJar(URL url) throws IOException {
        JarURLConnection connection = (JarURLConnection) Urls.openConnection(urlOf(null, "jar:" + url + "!/#runtime"));
        connection.setUseCaches(false);
        JarFile jar = connection.getJarFile();
        Manifest manifest = jar.getManifest();
        String classPath =
                manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
        List<String> named = Splitter.on(CharMatcher.whitespace())
                .omitEmptyStrings()
                .splitToList(Objects.requireNonNullElse(classPath, ""));
        for (int i = named.size() - 1; i >= 0; i--) {
            unopened.push(urlOf(url, named.get(i)));
        }
        return new Root(url, jar, manifest);
    }

    private static @Nullable Resource find(Root root, String name) {
        try {
            if (root.jar != null) {
                JarEntry entry = root.jar.getJarEntry(name);
                return entry == null
                        ? null
                        : new Resource(
                                root,
                                urlOf(null, "jar:" + root.url + "!/" + PATH_ESCAPER.escape(entry.getRealName())),
                                entry);
            }
            URL url =
                    urlOf(root.url, name.contains(":") ? "./" + PATH_ESCAPER.escape(name) : PATH_ESCAPER.escape(name));
            if (!url.getFile().startsWith(urlOf(root.url, ".").getFile())) {
                return null;
            }
            Urls.openConnection(url).getInputStream().close();
            return new Resource(root, url, null);
        } catch (IOException absent) {
            return null;
        }
    }

    @SuppressWarnings("deprecation") // only the constructor keeps the handler of the base
    private static URL urlOf(@Nullable URL base, String text) throws IOException {
        return Urls.resolved(new URL(base, text));
    }
}
