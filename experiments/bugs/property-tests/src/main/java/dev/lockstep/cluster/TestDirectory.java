package dev.lockstep.cluster;

import dev.lockstep.node.Internal;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.FileNames;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The directory for the files of a failed test. It is named after the test, unless another test of that name has failed
 * first. A file in it records its owner, because the two may run in different JVMs.
 *
 * @param name the simple name of the class, and the name of the method
 * @param id distinguishes the test from all others, and is the same in every build
 */
@Internal
public record TestDirectory(String name, String id) {

    private static final String OWNER_FILE = ".test";

    /** Returns the directory of a method, which the class may have inherited. */
    public static TestDirectory of(Class<?> testClass, Method method) {
        StringBuilder id = new StringBuilder(testClass.getName() + "#" + method.getName());
        for (Class<?> type : method.getParameterTypes()) {
            id.append(' ').append(type.getName());
        }
        return new TestDirectory(testClass.getSimpleName() + "." + method.getName(), id.toString());
    }

    /** Returns the directory to read from. It may not exist. */
    public Path find() {
        return Files.exists(qualified()) || belongsToAnother(plain()) ? qualified() : plain();
    }

    /** Returns the directory to write to, and reserves it for this test. */
    public Path claim() {
        Path directory = find();
        try {
            Files.createDirectories(directory);
            Files.writeString(directory.resolve(OWNER_FILE), id, StandardOpenOption.CREATE_NEW);
            return directory;
        } catch (IOException ownedOrUnwritable) {
            // another test may have claimed it just now; the caller reports a directory that it cannot write
            return find();
        }
    }

    private Path plain() {
        return Capsule.defaultDirectory().resolve(FileNames.of("", name, ""));
    }

    private Path qualified() {
        return Capsule.defaultDirectory().resolve(FileNames.of("", name, "+" + FileNames.hash(id)));
    }

    private boolean belongsToAnother(Path directory) {
        try {
            return !Files.readString(directory.resolve(OWNER_FILE)).equals(id);
        } catch (IOException unclaimed) {
            return false;
        }
    }
}
