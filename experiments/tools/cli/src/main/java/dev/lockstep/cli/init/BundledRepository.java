package dev.lockstep.cli.init;

import com.google.common.xml.XmlEscapers;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.store.LockstepVersion;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Maven repository in Lockstep's unpacked zip.
 *
 * @param root its absolute path
 * @param version the version of its artifacts; unique to the build even for a snapshot, so that a cached copy is never stale
 */
record BundledRepository(Path root, String version) {

    private static final Pattern RELEASE = Pattern.compile("<release>([\\w.+-]+)</release>");
    private static final Pattern ESCAPED_IN_URL = Pattern.compile("[\\p{ASCII}&&[^\\w/:.~-]]");
    private static final Pattern ESCAPED_IN_GROOVY = Pattern.compile("[\\\\'\\n\\r]");

    /** The direct and transitive dependencies of a new project. */
    static final List<String> JARS = List.of(
            "sim-kernel",
            "application",
            "threads",
            "values",
            "network-models",
            "protocols",
            "version",
            "run",
            "explain",
            "sweep",
            "benchmark",
            "search",
            "scenarios",
            "studies",
            "property-tests",
            "server",
            "real",
            "results",
            "views",
            "reports",
            "lab",
            "cli",
            "experiments");

    static final List<String> POMS = List.of("lockstep", "lockstep-parent", "lockstep-bom");

    /**
     * Returns the expected location of the repository if the jar is {@code lib/lockstep.jar} in an unpacked zip, and
     * empty otherwise.
     */
    static Optional<Path> locate(Path jar) {
        Path home = jar.resolve("../..").normalize();
        Path root = home.resolve("repository");
        return jar.endsWith("lib/lockstep.jar")
                        && (Files.exists(home.resolve("bin/lockstep"))
                                || Files.isDirectory(root.resolve("dev/lockstep")))
                ? Optional.of(root)
                : Optional.empty();
    }

    /**
     * Opens the repository in the given directory.
     *
     * @throws InvalidInputException if it is missing, incomplete, or built from a different commit than this program
     */
    static BundledRepository open(Path root) {
        if (!Files.isDirectory(root)) {
            throw unusable(root, "is missing");
        }
        BundledRepository repository = new BundledRepository(root, readVersion(root));
        for (String id : JARS) {
            repository.require(id, "jar");
            repository.require(id, "pom");
        }
        POMS.forEach(id -> repository.require(id, "pom"));
        String commit = LocalRepository.commitOf(repository.artifact("version", "jar"));
        if (!commit.equals(LockstepVersion.commit())) {
            throw unusable(root, "is from another commit (" + commit + ", not " + LockstepVersion.commit() + ")");
        }
        return repository;
    }

    /**
     * Reads the version from the Maven metadata. Unpacking a zip over an older one leaves both versions, but replaces
     * the metadata.
     */
    private static String readVersion(Path root) {
        Path metadata = Path.of("dev", "lockstep", "experiments", "maven-metadata.xml");
        try {
            Matcher release = RELEASE.matcher(Files.readString(root.resolve(metadata)));
            if (release.find()) {
                return release.group(1);
            }
            throw unusable(root, "has no version in " + metadata);
        } catch (IOException e) {
            throw unusable(root, "has no readable " + metadata);
        }
    }

    private void require(String id, String extension) {
        Path file = artifact(id, extension);
        if (!Files.isReadable(file)) {
            throw unusable(root, "has no readable " + root.relativize(file));
        }
    }

    private static InvalidInputException unusable(Path root, String reason) {
        return new InvalidInputException(
                "a new project needs the Maven repository from Lockstep's zip, but " + root + " " + reason
                        + ": extract the complete zip again, keep bin, lib and repository together, and run init from there");
    }

    Path artifact(String id, String extension) {
        return LocalRepository.artifact(root, id, version, extension);
    }

    /** Returns the location, escaped for use as XML text. */
    String xmlPath() {
        return XmlEscapers.xmlAttributeEscaper().escape(slashes());
    }

    /** Returns whether the path must be percent-encoded in a URL. */
    boolean needsEncoding() {
        return ESCAPED_IN_URL.matcher(slashes()).find();
    }

    /**
     * Returns the repository URL for a POM. Where possible, the URL references the path property, so that moving the
     * repository requires only one edit. Non-ASCII characters stay literal, because Maven 3 decodes each
     * percent-encoded byte as a separate character.
     */
    String mavenUrl() {
        String scheme = slashes().startsWith("/") ? "file://" : "file:///";
        return needsEncoding()
                ? scheme + ESCAPED_IN_URL.matcher(slashes()).replaceAll(BundledRepository::percentEncoded)
                : scheme + "${lockstep.repository}";
    }

    private static String percentEncoded(MatchResult character) {
        return String.format(Locale.ROOT, "%%%02X", (int) character.group().charAt(0));
    }

    /** Returns the location, escaped for use in a single-quoted Groovy string. */
    String groovyPath() {
        return ESCAPED_IN_GROOVY.matcher(slashes()).replaceAll(found -> switch (found.group()) {
            case "\n" -> "\\\\n";
            case "\r" -> "\\\\r";
            default -> "\\\\$0";
        });
    }

    private String slashes() {
        return root.toString().replace(File.separatorChar, '/');
    }
}
