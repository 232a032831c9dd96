package dev.lockstep.store;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The JDK of a run that depends on one, as a library with its own threads does on {@code java.util.concurrent}. Files record it in their
 * {@code lockstepVersion}: {@code 0.1.0 on JDK 17.0.15+6 of Eclipse Adoptium}.
 *
 * @param feature the feature version, such as 17
 * @param version the full version, such as {@code 17.0.15+6}
 */
@Internal
public record Jdk(int feature, String version, String vendor) {
    private static final String SEPARATOR = " on ";
    private static final Pattern SUFFIX = Pattern.compile(SEPARATOR + "JDK ((\\d{1,3})\\S*) of (.*)$");

    /** The JDK of this process. */
    public static Jdk current() {
        return new Jdk(Runtime.version().feature(), Runtime.version().toString(), System.getProperty("java.vendor"));
    }

    /** The {@code lockstepVersion} of a file that is written now. */
    public static String lockstepVersion(boolean dependsOnJdk) {
        return LockstepVersion.current() + (dependsOnJdk ? SEPARATOR + current().text() : "");
    }

    /** The JDK in the {@code lockstepVersion} of a file; empty if every JDK gives the same runs. */
    public static Optional<Jdk> in(String lockstepVersion) {
        Matcher suffix = SUFFIX.matcher(lockstepVersion);
        return suffix.find()
                ? Optional.of(new Jdk(Integer.parseInt(suffix.group(2)), suffix.group(1), suffix.group(3)))
                : Optional.empty();
    }

    /** The {@code lockstepVersion} of a file without its JDK. */
    static String release(String lockstepVersion) {
        return SUFFIX.matcher(lockstepVersion).replaceFirst("");
    }

    /**
     * Rejects a file that this JDK wrote if the current one has another feature version.
     *
     * @param file what it is, such as {@code the capsule}
     * @param alternative what the user can do on the current JDK
     */
    public void requireSameFeature(String file, String alternative) {
        if (feature != current().feature) {
            throw new InvalidInputException(
                    difference(file) + ". A library with its own threads runs differently on each"
                            + " feature version: set JAVA_HOME to a JDK " + feature + ", or " + alternative);
        }
    }

    /** Names this JDK, which wrote a file, and the current one. */
    String difference(String file) {
        return file + " was written on " + text() + "; this is " + current().text();
    }

    private String text() {
        return "JDK " + version + " of " + vendor;
    }
}
