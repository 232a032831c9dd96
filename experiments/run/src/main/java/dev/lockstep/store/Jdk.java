package dev.lockstep.store;

import dev.lockstep.node.Internal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The JDK on which a run depends. For example, a hosted library with its own threads depends on the implementation of
 * {@code java.util.concurrent}. Files record the JDK in their {@code lockstepVersion}:
 * {@code 0.1.0 on JDK 25.0.1+8 of Eclipse Adoptium}.
 *
 * @param feature the feature version, such as 25
 * @param version the full version, such as {@code 25.0.1+8}
 */
@Internal
public record Jdk(int feature, String version, String vendor) {
    private static final String SEPARATOR = " on ";
    private static final Pattern SUFFIX = Pattern.compile(SEPARATOR + "JDK ((\\d{1,3})\\S*) of (.*)$");

    /** Returns the JDK of this process. */
    public static Jdk current() {
        return new Jdk(Runtime.version().feature(), Runtime.version().toString(), System.getProperty("java.vendor"));
    }

    /** Returns the {@code lockstepVersion} for a new file. */
    public static String lockstepVersion(boolean dependsOnJdk) {
        return LockstepVersion.current() + (dependsOnJdk ? SEPARATOR + current().text() : "");
    }

    /** Parses the JDK from a file's {@code lockstepVersion}. Returns empty if the run is the same on every JDK. */
    public static Optional<Jdk> in(String lockstepVersion) {
        Matcher suffix = SUFFIX.matcher(lockstepVersion);
        return suffix.find()
                ? Optional.of(new Jdk(Integer.parseInt(suffix.group(2)), suffix.group(1), suffix.group(3)))
                : Optional.empty();
    }

    /** Returns a file's {@code lockstepVersion} without the JDK suffix. */
    static String release(String lockstepVersion) {
        return SUFFIX.matcher(lockstepVersion).replaceFirst("");
    }

    /** Returns whether the current JDK has another feature version, on which a library with its own threads runs differently. */
    public boolean isOfOtherFeature() {
        return feature != current().feature;
    }

    /** Returns a message that names this JDK, which wrote the file, and the current one. */
    public String difference(String file) {
        return file + " was written on " + text() + "; this is " + current().text();
    }

    private String text() {
        return "JDK " + version + " of " + vendor;
    }
}
