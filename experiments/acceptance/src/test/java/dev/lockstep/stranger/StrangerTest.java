package dev.lockstep.stranger;

import static com.tngtech.archunit.base.DescribedPredicate.or;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.lockstep.manual.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The protocol is a stranger: it knows the plug-in contract and nothing else of Lockstep, and Lockstep knows nothing of it. */
class StrangerTest {

    private static final Pattern TEST_OR_MAIN = Pattern.compile(".*(Test(\\$.*)?|Main)\\.class");

    private static final JavaClasses PLUG_IN = new ClassFileImporter()
            .withImportOption(location -> !location.matches(TEST_OR_MAIN))
            .importPackages("org.example.primarybackup");

    @Tag("ci")
    @Test
    void noLineOfLockstepMentionsIt() throws IOException {
        for (Path module : Checkout.modules()) {
            try (Stream<Path> files = Files.walk(module.resolve(Path.of("src", "main")))) {
                assertThat(files.filter(Files::isRegularFile))
                        .isNotEmpty()
                        .allSatisfy(file -> assertThat(text(file))
                                .doesNotContain("primarybackup")
                                .doesNotContain("primary-backup"));
            }
        }
    }

    @Test
    void itIsWrittenAgainstThePlugInContractOnly() {
        classes()
                .should()
                .onlyDependOnClassesThat(or(
                        resideOutsideOfPackage("dev.lockstep.."),
                        resideInAnyPackage(
                                "dev.lockstep.node",
                                "dev.lockstep.protocol",
                                "dev.lockstep.host",
                                "dev.lockstep.check")))
                .check(PLUG_IN);
    }

    @Test
    void itShowsNothingButTheProtocolAndItsOptions() {
        assertThat(PLUG_IN.stream()
                        .filter(JavaClass::isTopLevelClass)
                        .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
                        .map(JavaClass::getSimpleName))
                .containsExactlyInAnyOrder("PrimaryBackupProtocol", "PrimaryBackupOptions");
    }

    private static String text(Path file) {
        try {
            return Files.readString(file).toLowerCase(Locale.ROOT);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
