package dev.lockstep.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;

/**
 * Checks the strings that name one of Lockstep's classes, packages or resources. Code needs them for what it cannot access or
 * must not depend on, and the compiler does not notice when a rename outdates them.
 */
@Tag("ci")
class NamesInStringsTest {
    private static final Pattern NAME = Pattern.compile("dev[./]lockstep([./][\\w$-]+)+");

    /** The tag of a string in the constant pool (JVMS §4.4.3). */
    private static final int STRING = 8;

    private static final String JFR_EVENT = "dev.lockstep.MeasuringEnded";
    private static final String MODULE = "dev.lockstep.version";

    private final JavaClasses ourClasses = MainClasses.load();

    @Test
    void everyNameResolves() throws IOException {
        Map<String, String> userByName = new TreeMap<>();
        for (JavaClass type : ourClasses) {
            unresolvedNames(type.getName()).forEach(name -> userByName.put(name, type.getName()));
        }

        assertThat(userByName).containsOnlyKeys(JFR_EVENT, MODULE);
    }

    @Test
    void outdatedNamesAreFoundInEveryNotation() throws IOException {
        assertThat(unresolvedNames(Planted.class.getName()))
                .containsExactlyInAnyOrder(
                        "dev.lockstep.kernel.Renamed",
                        "dev/lockstep/byzantine/TwinNode$ToThird",
                        "dev.lockstep.kern",
                        "dev.lockstep.moved");
    }

    private List<String> unresolvedNames(String className) throws IOException {
        return strings(new ClassReader(className)).stream()
                .flatMap(string -> NAME.matcher(string.replace("\\.", ".")).results())
                .map(MatchResult::group)
                .filter(name -> !resolves(name))
                .toList();
    }

    private static List<String> strings(ClassReader file) {
        List<String> strings = new ArrayList<>();
        char[] buffer = new char[file.getMaxStringLength()];
        for (int item = 1; item < file.getItemCount(); item++) {
            int offset = file.getItem(item);
            if (offset > 0 && file.readByte(offset - 1) == STRING) {
                strings.add(file.readUTF8(offset, buffer));
            }
        }
        return strings;
    }

    private boolean resolves(String name) {
        if (name.contains("/") && name.contains(".")) {
            return ClassLoader.getSystemResource(name) != null;
        }
        String dotted = name.replace('/', '.');
        return ourClasses.contain(dotted) || ourClasses.containPackage(dotted);
    }

    static final class Planted {
        static final String EXISTING = "dev.lockstep.kernel.Processor";
        static final String BINARY = "dev.lockstep.kernel.Renamed";
        static final String INTERNAL = "dev/lockstep/byzantine/TwinNode$ToThird";
        static final String REGEX = "dev\\.lockstep\\.kern\\..*";

        String concatenated(String name) {
            return "dev.lockstep.moved." + name;
        }
    }
}
