package dev.lockstep.threads.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The file system of a node behaves as that of Linux. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "compares with the file system of Linux")
class RealFileSystemComparisonTest {
    private static final List<String> PATHS = List.of(
            "",
            "/",
            ".",
            "..",
            "a",
            "/a",
            "a/b",
            "/a/b/",
            "a//b/c",
            "a/..",
            "../a",
            "/../a",
            "a/./b",
            "b",
            "a/../../b");

    @TempDir
    Path directory;

    @Tag("ci")
    @Test
    void randomOperationsHaveTheSameResultsAndSurviveARestart() throws IOException {
        for (int seed = 0; seed < 30; seed++) {
            TestDisk disk = new TestDisk();
            Path realRoot = Files.createDirectory(directory.resolve("seed" + seed));
            try (RandomOperations real = new RandomOperations(realRoot, seed, 20_000);
                    RandomOperations simulated = new RandomOperations(disk.path("/tmp"), seed, 20_000)) {
                for (int step = 0; step < 300; step++) {
                    assertThat(simulated.next())
                            .as("seed %d, step %d", seed, step)
                            .isEqualTo(real.next());
                }
            }
            assertThat(TestDisk.contents(disk.path("/tmp"))).isEqualTo(TestDisk.contents(realRoot));
            assertThat(disk.afterKeeping(disk.writes()).state()).isEqualTo(disk.state());
        }
    }

    @Test
    void pathsAreParsedAndCombinedAlike() {
        TestDisk disk = new TestDisk();
        for (String first : PATHS) {
            for (String second : PATHS) {
                assertThat(describe(disk.path(first), disk.path(second)))
                        .as("'%s' and '%s'", first, second)
                        .isEqualTo(describe(Path.of(first), Path.of(second)));
            }
        }
    }

    @Tag("ci")
    @Test
    void aRandomAccessFileReadsAndWritesAlike() throws Exception {
        NodePath path = new TestDisk().path("file");
        try (RandomAccessFile real =
                        new RandomAccessFile(directory.resolve("file").toFile(), "rw");
                GuestRandomAccessFile simulated = new GuestRandomAccessFile(path, "rw")) {
            Random random = new Random(1);
            List<Method> methods = Stream.of(RandomAccessFile.class.getDeclaredMethods())
                    .filter(method -> Modifier.isPublic(method.getModifiers()))
                    .filter(method -> !method.getName().matches("close|getFD|getChannel"))
                    .sorted(Comparator.comparing(Object::toString))
                    .toList();
            for (int step = 0; step < 5000; step++) {
                Method method = methods.get(random.nextInt(methods.size()));
                long seed = random.nextLong();
                assertThat(call(simulated, method, seed) + simulated.getFilePointer())
                        .as("step %d, %s", step, method)
                        .isEqualTo(call(real, method, seed) + real.getFilePointer());
            }
        }
        assertThat(Files.readAllBytes(path)).isEqualTo(Files.readAllBytes(directory.resolve("file")));
    }

    private static String call(Object file, Method method, long seed) throws ReflectiveOperationException {
        Random random = new Random(seed);
        Class<?>[] types = method.getParameterTypes();
        Object[] arguments =
                Stream.of(types).map(type -> argument(type, random)).toArray();
        Object result;
        try {
            result = file.getClass().getMethod(method.getName(), types).invoke(file, arguments);
        } catch (InvocationTargetException e) {
            result = e.getCause() instanceof IOException failure ? failure.getClass() : "bad argument";
        }
        return result + Arrays.deepToString(arguments);
    }

    private static Object argument(Class<?> type, Random random) {
        byte[] bytes = new byte[20];
        random.nextBytes(bytes);
        return switch (type.getSimpleName()) {
            case "byte[]" -> bytes;
            case "String" -> List.of("one\n", "two\r\n", "drei\rüber").get(random.nextInt(3));
            case "boolean" -> random.nextBoolean();
            case "long" -> random.nextInt(200) - 5;
            default -> random.nextInt(16) - 1;
        };
    }

    private static List<String> describe(Path first, Path second) {
        return Stream.<Callable<@Nullable Object>>of(
                        first::toString,
                        first::getParent,
                        first::getRoot,
                        first::getFileName,
                        first::getNameCount,
                        first::normalize,
                        () -> first.subpath(1, 2),
                        () -> first.resolve(second),
                        () -> first.resolveSibling(second),
                        () -> first.relativize(second),
                        () -> first.startsWith(second),
                        () -> first.endsWith(second),
                        () -> first.equals(second),
                        () -> Integer.signum(first.compareTo(second)))
                .map(RealFileSystemComparisonTest::outcome)
                .toList();
    }

    private static String outcome(Callable<@Nullable Object> call) {
        try {
            return String.valueOf(call.call());
        } catch (Exception e) {
            return e.getClass().getName();
        }
    }
}
