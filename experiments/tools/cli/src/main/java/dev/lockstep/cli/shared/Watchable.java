package dev.lockstep.cli.shared;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import java.io.File;
import java.util.regex.Pattern;

/** A command that has the option {@code --watch}. */
@Internal
public interface Watchable {

    /** The name of the option. */
    String OPTION = "--watch";

    boolean isWatchRequested();

    /** Rejects the arguments that no change of a file could make valid. */
    void validateBeforeWatching();

    /** Returns whether a path names standard input, another open descriptor, a pipe or a device. */
    private static boolean isStream(String path) {
        File file = new File(path);
        boolean isDescriptor = Pattern.matches("-|/dev/stdin|/dev/fd/\\d+|/proc/self/fd/\\d+", path);
        return isDescriptor || (file.exists() && !file.isFile() && !file.isDirectory());
    }

    /** Rejects standard input, pipes and devices. */
    static void requireRereadable(String path) {
        if (isStream(path)) {
            throw new InvalidInputException(
                    OPTION + " requires regular files, but " + path + " is a stream, which can be read only once");
        }
    }
}
