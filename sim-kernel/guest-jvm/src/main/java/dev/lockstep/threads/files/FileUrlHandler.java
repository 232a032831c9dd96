package dev.lockstep.threads.files;

import com.google.common.base.Throwables;
import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.JdkInternals;
import java.io.File;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.net.MalformedURLException;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** A handler that parses and compares URLs as the JDK's does, but opens the node's files. */
final class FileUrlHandler extends URLStreamHandler {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final VarHandle HANDLER;
    private static final Map<String, URLStreamHandler> JVM_HANDLERS;
    private static final MethodHandle PARSE;
    private static final MethodHandle OPEN;
    private static final MethodHandle SAME_FILE;
    private static final MethodHandle HASH;
    private static final Map<String, FileUrlHandler> OF_NODES = new TreeMap<>();

    static {
        try {
            MethodHandles.Lookup lookup = JdkInternals.privilegedLookup();
            Class<?> type = URLStreamHandler.class;
            HANDLER = lookup.findVarHandle(URL.class, "handler", type);
            @SuppressWarnings("unchecked")
            Map<String, URLStreamHandler> table =
                    (Map<String, URLStreamHandler>) lookup.findStaticVarHandle(URL.class, "handlers", Hashtable.class)
                            .get();
            JVM_HANDLERS = table;
            PARSE = lookup.findVirtual(
                    type, "parseURL", MethodType.methodType(void.class, URL.class, String.class, int.class, int.class));
            OPEN = lookup.findVirtual(type, "openConnection", MethodType.methodType(URLConnection.class, URL.class));
            SAME_FILE =
                    lookup.findVirtual(type, "sameFile", MethodType.methodType(boolean.class, URL.class, URL.class));
            HASH = lookup.findVirtual(type, "hashCode", MethodType.methodType(int.class, URL.class));
            for (String sample : List.of("file:/", "jar:file:/!/")) {
                URL url = URI.create(sample).toURL();
                OF_NODES.put(url.getProtocol(), new FileUrlHandler(handlerOf(url), false));
            }
        } catch (ReflectiveOperationException | MalformedURLException e) {
            throw new IllegalStateException("this JDK's URL has no table of handlers", e);
        }
    }

    private final URLStreamHandler original;

    /** Whether this is the handler of the whole JVM, which must leave the host's URLs alone. */
    private final boolean isShared;

    private FileUrlHandler(URLStreamHandler original, boolean isShared) {
        this.original = original;
        this.isShared = isShared;
    }

    static URLStreamHandler handlerOf(URL url) {
        return (URLStreamHandler) HANDLER.get(url);
    }

    static void bind(URL url) {
        HANDLER.set(url, (URLStreamHandler) OF_NODES.get(url.getProtocol()));
    }

    /** Wraps the JVM's handlers, unless they are wrapped already. */
    static void install() {
        OF_NODES.forEach((protocol, handler) -> JVM_HANDLERS.compute(
                protocol,
                (key, present) -> present instanceof FileUrlHandler
                        ? present
                        : new FileUrlHandler(Objects.requireNonNullElse(present, handler.original), true)));
    }

    @Override
    protected URLConnection openConnection(URL url) throws IOException {
        if (!isShared) {
            return NodeUrls.connectionTo(url);
        }
        if (GuestRuntime.isGuestThread() && isCalledByXml()) {
            return NodeUrls.connectionTo(withoutWorkingDirectory(url));
        }
        try {
            return (URLConnection) OPEN.invokeExact(original, url);
        } catch (Throwable e) {
            Throwables.throwIfInstanceOf(e, IOException.class);
            throw unchecked(e);
        }
    }

    @Override
    protected URLConnection openConnection(URL url, Proxy proxy) throws IOException {
        return openConnection(url);
    }

    @Override
    protected void parseURL(URL url, String text, int start, int limit) {
        // a handler may set the fields only of its own URLs
        HANDLER.set(url, original);
        try {
            PARSE.invokeExact(original, url, text, start, limit);
        } catch (Throwable e) {
            throw unchecked(e);
        }
        HANDLER.set(url, (URLStreamHandler) this);
    }

    @Override
    protected boolean sameFile(URL first, URL second) {
        try {
            return (boolean) SAME_FILE.invokeExact(original, first, second);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    @Override
    protected int hashCode(URL url) {
        try {
            return (int) HASH.invokeExact(original, url);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    private static boolean isCalledByXml() {
        return STACK.walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                .filter(type -> type != FileUrlHandler.class && type != URL.class)
                .limit(1)
                .anyMatch(type -> String.valueOf(type.getModule().getName()).startsWith("java.xml")));
    }

    /** The XML classes resolve a relative name that has no base against the machine's working directory. */
    private static URL withoutWorkingDirectory(URL url) {
        String directory = new File("").getAbsoluteFile().toURI().getPath();
        String path = url.getProtocol().equals("file") ? NodeUrls.pathOf(url) : "";
        return path.startsWith(directory) && !ClassPathFiles.contains(path) && !FileMethods.exists(new File(path))
                ? NodeUrls.parse("file:" + NodeUrls.encode("/" + path.substring(directory.length())))
                : url;
    }

    private static RuntimeException unchecked(Throwable thrown) {
        Throwables.throwIfUnchecked(thrown);
        return new IllegalStateException(thrown);
    }
}
