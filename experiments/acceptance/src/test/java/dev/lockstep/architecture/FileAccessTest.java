package dev.lockstep.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Keeps a new field of a scenario from bypassing {@link dev.lockstep.data.FileConfinement}: code must read the file that
 * a field names with {@code TextFiles} or {@code ClassPathEntries}.
 */
@Tag("ci")
class FileAccessTest {
    /** Matches the calls that make a path from text, open a file or start a process. */
    private static final Pattern ACCESS = Pattern.compile(
            "java\\.(nio\\.file\\.(Files\\.|Paths\\.|Path\\.of|FileSystems\\.)"
                    + "|io\\.(File(InputStream|OutputStream|Reader|Writer)?|RandomAccessFile)\\.<init>"
                    + "|nio\\.channels\\.\\w*FileChannel\\.open|util\\.(zip\\.Zip|jar\\.Jar)File\\.<init>"
                    + "|net\\.(URLClassLoader\\.(<init>|newInstance)|URL\\.open)|lang\\.(ProcessBuilder\\.|Runtime\\.exec))");

    /** The packages whose paths come from the command line or from Lockstep itself, or that a posted scenario cannot reach. */
    private static final List<String> OTHER_PACKAGES = List.of(
            "bench",
            "calibration",
            "cli",
            "cluster",
            "coding",
            "cost",
            "disk",
            "doctor",
            "execution",
            "experiment",
            "explore",
            "history",
            "probe",
            "property",
            "realtime",
            "recorded",
            "recording",
            "server.child",
            "server.guest",
            "server.real",
            "shrink",
            "spark",
            "store",
            "study.real",
            "sweep",
            "threads");

    /** The classes that enforce the confinement, or that open only what those have returned or fixed paths. */
    private static final List<String> RESOLVERS = List.of(
            "data.ClassFiles",
            "data.ClassPathEntries",
            "data.FileConfinement",
            "data.HeapLimit",
            "data.InputFiles",
            "data.MavenCommand",
            "data.MavenResolver",
            "data.RelativeFiles",
            "data.TextFiles",
            "data.TextLimits",
            "data.UserClasses",
            "library.Library",
            "measure.linearizability.HistoryFile",
            "views.page.FigureFiles",
            "views.page.FigureFont",
            "runner.RealTask",
            "runner.SavedSearch",
            "scenario.checks.InvariantClasses",
            "scenario.MeasuredParts",
            "scenario.ReplicaSettings",
            "scenario.ScenarioTree",
            "scenario.engine.CostJvm",
            "scenario.engine.CostLog",
            "scenario.engine.MeteredRun",
            "scenario.engine.ProcessLimits",
            "scenario.syntax.KindExpansion",
            "scenario.syntax.ProtocolCode",
            "serve.Jobs",
            "server.ClientOperations",
            "server.SometimesScanner");

    @Test
    void onlyTheResolversOpenTheFilesOfAScenario() {
        assertThat(classesWithAccess(MainClasses.load())).isSubsetOf(RESOLVERS);
    }

    @Test
    void aFieldThatReadsItsOwnFileIsFound() {
        assertThat(classesWithAccess(new ClassFileImporter().importClasses(PlantedOptions.class)))
                .hasSize(1);
    }

    record PlantedOptions(String table) {
        String read() throws IOException {
            return Files.readString(Path.of(table));
        }
    }

    private static List<String> classesWithAccess(JavaClasses classes) {
        return classes.stream()
                .filter(type -> type.getAccessesFromSelf().stream()
                        .anyMatch(access ->
                                ACCESS.matcher(access.getTarget().getFullName()).lookingAt()))
                .map(type -> type.getName().replaceAll("^dev\\.lockstep\\.|\\$.*", ""))
                .filter(name -> OTHER_PACKAGES.stream().noneMatch(other -> name.startsWith(other + ".")))
                .distinct()
                .sorted()
                .toList();
    }
}
