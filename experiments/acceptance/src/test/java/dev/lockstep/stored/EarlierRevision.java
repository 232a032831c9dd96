package dev.lockstep.stored;

import dev.lockstep.node.RuntimeRevision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Edits the files of this release so that they look like those of the previous runtime revision. */
public final class EarlierRevision {

    public static final int NUMBER = RuntimeRevision.LATEST - 1;

    static final String FINGERPRINT = "0123456789abcdef";

    private EarlierRevision() {}

    /** Imitates a revision that gave the same runs, in a file or in all files of a directory. */
    static void imitate(Path path) throws IOException {
        edit(path, text -> text.replaceAll("(\"runtimeRevision\": ?)\\d+", "$1" + NUMBER));
    }

    /** Imitates a revision that had another default cost, and gave other runs. */
    public static void imitateWithOtherRuns(Path path) throws IOException {
        imitate(path);
        edit(
                path,
                text -> text.replaceAll("(\"fingerprint\": ?\")\\w+", "$1" + FINGERPRINT)
                        .replaceAll("(\"scenarioHash\": ?\")\\w{4}", "$1ffff")
                        .replaceAll("(\"receiveMessage\": ?\")[^\"]+", "$177us"));
    }

    static void edit(Path path, UnaryOperator<String> change) throws IOException {
        for (Path file : files(path)) {
            Files.writeString(file, change.apply(Files.readString(file)));
        }
    }

    static List<Path> files(Path path) throws IOException {
        try (Stream<Path> files = Files.walk(path)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
