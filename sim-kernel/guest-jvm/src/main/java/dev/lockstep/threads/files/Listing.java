package dev.lockstep.threads.files;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** A snapshot of a directory's entries at the time it was opened. */
final class Listing implements DirectoryStream<Path> {
    private final List<Path> entries = new ArrayList<>();
    private boolean isUsed;

    Listing(NodePath directory, DirectoryStream.Filter<? super Path> filter) throws IOException {
        for (String name : directory.volume().list(directory)) {
            Path entry = directory.resolve(name);
            if (filter.accept(entry)) {
                entries.add(entry);
            }
        }
    }

    /**
     * Orders sorted names by a salted hash, as ext4 does, so that the order of two names does not depend on any other. With the salt 0, they
     * stay sorted.
     */
    static List<String> ordered(Collection<String> names, long salt) {
        if (salt == 0) {
            return List.copyOf(names);
        }
        HashFunction hash = Hashing.sipHash24(salt, 0);
        return names.stream()
                .map(name -> Map.entry(hash.hashUnencodedChars(name).asLong(), name))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    @Override
    public Iterator<Path> iterator() {
        if (isUsed) {
            throw new IllegalStateException("the directory stream is closed, or already has an iterator");
        }
        isUsed = true;
        return Collections.unmodifiableList(entries).iterator();
    }

    @Override
    public void close() {
        isUsed = true;
    }
}
