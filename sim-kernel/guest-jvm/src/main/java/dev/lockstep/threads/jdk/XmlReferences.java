package dev.lockstep.threads.jdk;

import dev.lockstep.threads.files.FileMethods;
import dev.lockstep.threads.files.NodeUrls;
import java.io.File;
import org.jspecify.annotations.Nullable;

/** The JDK's parser resolves a relative reference in a document without a system id against the machine's working directory. */
public final class XmlReferences {
    private static final String ROOT = "file:///";

    private XmlReferences() {}

    /** Returns the system id that a guest's entity resolver receives, with the node's working directory instead. */
    public static @Nullable String ofNode(@Nullable String systemId) {
        String directory =
                new File("").getAbsoluteFile().toURI().toASCIIString().replace("file:/", ROOT);
        if (systemId == null
                || !systemId.startsWith(directory)
                || FileMethods.exists(new File(NodeUrls.decode(systemId.substring(ROOT.length() - 1))))) {
            return systemId;
        }
        return ROOT + systemId.substring(directory.length());
    }
}
