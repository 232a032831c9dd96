package dev.lockstep.cli.init;

import com.google.common.base.CharMatcher;
import com.google.common.io.Resources;
import dev.lockstep.data.Suggestions;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.store.LockstepVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;

/**
 * The files of a new project.
 *
 * @param name the name of its protocol and of its Maven artifact
 */
record ProjectTemplate(String name) {

    private static final int MAX_NAME_LENGTH = 40;

    /** The template of each is named after the file, without a leading dot and with {@code .template} appended. */
    private static final List<String> FILES = List.of(
            "README.md",
            "pom.xml",
            "scenario.yaml",
            ".gitignore",
            ".mvn/jvm.config",
            "src/main/java/@PACKAGE_PATH@/QuorumRegister.java",
            "src/main/java/@PACKAGE_PATH@/LatencyExperiment.java",
            "src/main/resources/META-INF/services/dev.lockstep.protocol.Protocol",
            "src/test/java/@PACKAGE_PATH@/QuorumRegisterTest.java",
            "src/test/java/@PACKAGE_PATH@/LinearizabilityTest.java",
            "src/test/resources/junit-platform.properties");

    /** The project for a directory of any name. A name that Java or Lockstep cannot accept gets the prefix {@code my-}. */
    static ProjectTemplate forDirectory(String directoryName) {
        String words = Normalizer.normalize(directoryName, Normalizer.Form.NFKD)
                .replaceAll("\\p{M}", "")
                .replaceAll("(?<=[a-z])(?=[A-Z])", "-")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-");
        String name = CharMatcher.is('-').trimFrom(words.substring(0, Math.min(words.length(), MAX_NAME_LENGTH)));
        if (name.isEmpty()) {
            name = "my-protocol";
        }
        while (!SourceVersion.isName(name.replace("-", "")) || isTaken(name)) {
            name = "my-" + name;
        }
        return new ProjectTemplate(name);
    }

    private static boolean isTaken(String name) {
        return Stream.concat(
                        Protocols.all().stream().map(Protocol::name),
                        Catalog.all().stream().map(CatalogEntry::name))
                .anyMatch(taken -> Suggestions.isSameName(taken, name));
    }

    String packageName() {
        return "org.example." + name.replace("-", "");
    }

    /** The content of each file by its relative path. */
    Map<String, String> files() {
        Map<String, String> files = new LinkedHashMap<>();
        FILES.forEach(path -> files.put(fill(path), fill(templateOf(path))));
        return files;
    }

    private String fill(String template) {
        return template.replace("@NAME@", name)
                .replace("@PACKAGE@", packageName())
                .replace("@PACKAGE_PATH@", packageName().replace('.', '/'))
                .replace("@VERSION@", LockstepVersion.artifact());
    }

    private static String templateOf(String path) {
        String resource = path.replaceFirst("^(.*/|\\.)", "") + ".template";
        try {
            return Resources.toString(Resources.getResource(ProjectTemplate.class, resource), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
