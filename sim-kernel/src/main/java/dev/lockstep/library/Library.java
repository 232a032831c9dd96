package dev.lockstep.library;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.util.Arrays;
import java.util.Optional;
import java.util.Properties;
import java.util.jar.Attributes;
import java.util.jar.Manifest;

/**
 * A jar of which the user's build may select an older version than Lockstep asks for.
 *
 * @param name the name of the project that publishes it
 * @param artifact its Maven group and artifact id, with a colon between them
 * @param member a class that every version has; a string, because this module lacks the library
 * @param oldest the oldest supported version
 */
record Library(String name, String artifact, String member, String oldest) {

    /** Describes the library if it is too old. One that is absent, or that does not state its version, is accepted. */
    Optional<String> problem(ClassLoader loader) {
        String file = member.replace('.', '/') + ".class";
        URL url = loader.getResource(file);
        if (url == null || !url.toString().endsWith(file)) {
            return Optional.empty();
        }
        // only the jar with the class counts: another may have the metadata of a relocated copy
        String root = url.toString().substring(0, url.toString().length() - file.length());
        return mavenVersion(root)
                .or(() -> bundleVersion(root))
                .filter(this::isTooOld)
                .map(version -> name + " " + version + " is too old: Lockstep needs " + artifact + " " + oldest
                        + " or newer (found " + root.replaceAll("^(jar:)?(file:)?|!/$", "") + ")");
    }

    private Optional<String> mavenVersion(String root) {
        try (InputStream in = open(root + "META-INF/maven/" + artifact.replace(':', '/') + "/pom.properties")) {
            Properties properties = new Properties();
            properties.load(in);
            return Optional.ofNullable(properties.getProperty("version"));
        } catch (IOException | IllegalArgumentException unstated) {
            return Optional.empty();
        }
    }

    /** For a jar that Maven did not build. The name tells the library's manifest from that of a merged jar. */
    private Optional<String> bundleVersion(String root) {
        try (InputStream in = open(root + "META-INF/MANIFEST.MF")) {
            Attributes attributes = new Manifest(in).getMainAttributes();
            String bundle = attributes.getValue("Bundle-SymbolicName");
            return member.startsWith(bundle + ".") || artifact.replace(':', '.').equals(bundle)
                    ? Optional.ofNullable(attributes.getValue("Bundle-Version"))
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException unstated) {
            return Optional.empty();
        }
    }

    private static InputStream open(String url) throws IOException {
        return URI.create(url).toURL().openStream();
    }

    private boolean isTooOld(String version) {
        int[] found = numbers(version);
        int[] needed = numbers(oldest);
        return found.length > 0 && Arrays.compare(Arrays.copyOf(found, needed.length), needed) < 0;
    }

    private static int[] numbers(String version) {
        return Arrays.stream(version.split("[.-]", -1))
                .takeWhile(part -> part.matches("\\d{1,9}"))
                .mapToInt(Integer::parseInt)
                .toArray();
    }
}
