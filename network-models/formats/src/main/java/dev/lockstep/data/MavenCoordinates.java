package dev.lockstep.data;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An artifact with a fixed version. The classifier may be empty. No part has a character that XML must escape. */
record MavenCoordinates(String group, String artifact, String type, String classifier, String version) {

    private static final String PART = "((?!(?:LATEST|RELEASE)\\b)\\w[\\w.+-]*)";
    private static final String TYPE = "(jar|test-jar|bundle)";

    /** {@code group:artifact:type[:classifier]:version[:scope]}, as Maven prints it. */
    private static final Pattern MAVEN = Pattern.compile(
            PART + ":" + PART + ":" + TYPE + "(?::" + PART + ")??:" + PART + "(?::(?:compile|runtime|provided|test))?");

    /** {@code group:artifact:version[:classifier]}. */
    private static final Pattern SHORT = Pattern.compile(PART + ":" + PART + ":(?!jar$)" + PART + "(?::" + PART + ")?");

    static Optional<MavenCoordinates> parse(String text) {
        Matcher parts = MAVEN.matcher(text);
        if (parts.matches()) {
            return Optional.of(of(parts, parts.group(3).replace("bundle", "jar"), parts.group(5)));
        }
        parts = SHORT.matcher(text);
        return parts.matches() ? Optional.of(of(parts, "jar", parts.group(3))) : Optional.empty();
    }

    private static MavenCoordinates of(Matcher parts, String type, String version) {
        return new MavenCoordinates(
                parts.group(1), parts.group(2), type, Objects.requireNonNullElse(parts.group(4), ""), version);
    }

    String withoutVersion() {
        return String.join(":", group, artifact, type, classifier);
    }

    String dependencyXml() {
        return "<dependency><groupId>" + group + "</groupId><artifactId>" + artifact + "</artifactId><version>"
                + version + "</version><type>" + type + "</type>"
                + (classifier.isEmpty() ? "" : "<classifier>" + classifier + "</classifier>") + "</dependency>";
    }
}
