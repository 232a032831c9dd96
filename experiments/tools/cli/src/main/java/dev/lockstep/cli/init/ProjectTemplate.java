package dev.lockstep.cli.init;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.io.Resources;
import dev.lockstep.data.Suggestions;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.store.LockstepVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;

/**
 * The files of a new project.
 *
 * @param name the name of its artifact, and of its protocol if it has one
 */
record ProjectTemplate(String name, ProjectKind kind) {

    private static final int MAX_NAME_LENGTH = 40;

    /** Only for an IDE, which shows the options. The JVM rejects two collectors, and a build's environment may name another. */
    private static final String COLLECTOR = "-XX:+UseParallelGC -XX:InitialRAMPercentage=12.5 -XX:NewRatio=1";

    /** Matches the lines between {@code #if condition} and {@code #end}. Innermost sections match first. */
    private static final Pattern SECTION = Pattern.compile("(?m)^#if (\\S+)\\R((?:(?!#if |#end).*\\R)*+)#end\\R");

    private static final Pattern PLACEHOLDER = Pattern.compile("@([A-Z_]+)@");

    /**
     * Returns a project named after the directory. A name that is invalid in Java or already used by Lockstep gets the
     * prefix {@code my-}.
     */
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
        return new ProjectTemplate(name, ProjectKind.PROTOCOL);
    }

    ProjectTemplate withKind(ProjectKind other) {
        return new ProjectTemplate(name, other);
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

    /**
     * Returns the file contents, keyed by relative path.
     *
     * @param bundled the source of Lockstep's artifacts; empty for the local Maven repository
     */
    Map<String, String> files(BuildTool tool, Optional<BundledRepository> bundled) {
        String xmlPath = bundled.map(BundledRepository::xmlPath).orElse("");
        Map<String, String> values = ImmutableMap.<String, String>builder()
                .put("NAME", name)
                .put("PACKAGE", packageName())
                .put("PACKAGE_PATH", packageName().replace('.', '/'))
                .put("VERSION", bundled.map(BundledRepository::version).orElseGet(LockstepVersion::artifact))
                .put("REPOSITORY_XML", xmlPath)
                .put("REPOSITORY_URL", bundled.map(BundledRepository::mavenUrl).orElse(""))
                .put(
                        "REPOSITORY_PATH",
                        bundled.map(BundledRepository::groovyPath).orElse(""))
                .put("BUILD_FILE", tool.files.getFirst())
                .put("OUTPUT", tool.outputDirectory)
                .put("CLASSES", tool.classDirectory)
                .put("JVM_OPTIONS", jvmOptions())
                .put("IDE_OPTIONS", jvmOptions() + " " + COLLECTOR)
                .build();
        Map<String, Boolean> conditions = Map.of(
                "protocol",
                kind.simulatesProtocol(),
                "application",
                kind == ProjectKind.APPLICATION,
                "register",
                kind == ProjectKind.PROTOCOL,
                "replicated-log",
                kind == ProjectKind.REPLICATED_LOG,
                "maven",
                tool == BuildTool.MAVEN,
                "gradle",
                tool == BuildTool.GRADLE,
                "zip",
                bundled.isPresent(),
                "installed",
                bundled.isEmpty(),
                "encoded-url",
                bundled.filter(BundledRepository::needsEncoding).isPresent(),
                "non-ascii",
                !CharMatcher.ascii().matchesAllOf(xmlPath));
        Map<String, String> files = new LinkedHashMap<>();
        for (String path : Iterables.concat(tool.files, kind.files, ideFiles())) {
            files.put(fill(path, values), fill(select(templateOf(path), conditions), values));
        }
        return files;
    }

    private List<String> ideFiles() {
        return kind.simulatesProtocol()
                ? List.of(".run/Application.run.xml", ".vscode/settings.json", "LatencyExperiment.launch")
                : List.of();
    }

    /** Returns the options that Maven gets, on one line. */
    private String jvmOptions() {
        return templateOf("jvm.config").lines().collect(Collectors.joining(" "));
    }

    private static String select(String template, Map<String, Boolean> conditions) {
        String text = SECTION.matcher(template)
                .replaceAll(section -> Objects.requireNonNull(conditions.get(section.group(1))) ? "$2" : "");
        return text.equals(template) ? text : select(text, conditions);
    }

    /** Substitutes in one pass, because a path may itself look like a placeholder. */
    private static String fill(String template, Map<String, String> values) {
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(found -> Matcher.quoteReplacement(Objects.requireNonNull(values.get(found.group(1)))));
    }

    private String templateOf(String path) {
        String resource = path.replaceFirst("^(.*/|\\.)", "") + ".template";
        try {
            URL own = ProjectTemplate.class.getResource(kind + "/" + resource);
            return Resources.toString(
                    own != null ? own : Resources.getResource(ProjectTemplate.class, resource), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
