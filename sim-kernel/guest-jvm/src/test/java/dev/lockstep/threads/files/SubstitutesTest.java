package dev.lockstep.threads.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.threads.substitution.Replaces;
import java.io.File;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.Type;

class SubstitutesTest {
    @Test
    void aSubstituteClassHasEveryPublicConstructorAndMethodOfTheRunningJdksClass() {
        List<Class<?>> classes = NodeFiles.SUBSTITUTES.stream()
                .filter(type -> type.isAnnotationPresent(Replaces.class))
                .toList();
        assertThat(classes).isNotEmpty();
        for (Class<?> substitute : classes) {
            assertThat(signatures(substitute))
                    .as(substitute.getName())
                    .containsAll(
                            signatures(substitute.getAnnotation(Replaces.class).value()));
        }
    }

    @Test
    void everyMethodOfFileIsHarmlessOrHasASubstitute() {
        Set<String> substituted = signatures(FileMethods.class);
        List<String> rejected = new ArrayList<>();
        for (Method method : File.class.getMethods()) {
            String withReceiver = signature(method).replace("(", "(File,");
            if (NodeFiles.reachesRealFiles("java/io/File", method.getName(), Type.getMethodDescriptor(method))
                    && !substituted.contains(
                            Modifier.isStatic(method.getModifiers()) ? signature(method) : withReceiver)) {
                rejected.add(method.getName());
            }
        }
        assertThat(rejected).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "true, java/io/File, aMethodOfALaterJdk, ()V",
        "true, java/util/Scanner, <init>, (Ljava/io/File;)V",
        "true, java/util/Formatter, <init>, (Ljava/lang/String;)V",
        "true, java/util/zip/ZipFile, <init>, (Ljava/lang/String;)V",
        "true, java/util/jar/JarFile, <init>, (Ljava/lang/String;Z)V",
        "true, java/util/logging/FileHandler, <init>, ()V",
        "true, java/util/prefs/Preferences, userRoot, ()Ljava/util/prefs/Preferences;",
        "true, java/nio/file/FileSystems, getFileSystem, (Ljava/net/URI;)Ljava/nio/file/FileSystem;",
        "true, java/nio/file/spi/FileSystemProvider, installedProviders, ()Ljava/util/List;",
        "true, java/nio/file/Files, probeContentType, (Ljava/nio/file/Path;)Ljava/lang/String;",
        "false, java/io/File, <init>, (Ljava/io/File;Ljava/lang/String;)V",
        "false, java/io/File, compareTo, (Ljava/io/File;)I",
        "false, java/io/FileFilter, accept, (Ljava/io/File;)Z",
        "false, java/io/FileNotFoundException, <init>, (Ljava/lang/String;)V",
        "false, java/util/Scanner, <init>, (Ljava/lang/String;)V",
        "false, java/util/Formatter, <init>, (Ljava/lang/Appendable;)V",
        "false, java/nio/file/Files, delete, (Ljava/nio/file/Path;)V",
        "false, java/nio/file/Path, toFile, ()Ljava/io/File;",
    })
    void callsThatReachRealFilesAreRecognized(boolean expected, String owner, String name, String descriptor) {
        assertThat(NodeFiles.reachesRealFiles(owner, name, descriptor)).isEqualTo(expected);
    }

    private static Set<String> signatures(Class<?> type) {
        Set<String> signatures = new TreeSet<>();
        Stream.concat(Stream.of(type.getConstructors()), Stream.of(type.getMethods()))
                .forEach(member -> signatures.add(signature(member)));
        return signatures;
    }

    private static String signature(Executable member) {
        StringBuilder text = new StringBuilder(member instanceof Constructor ? "new(" : member.getName() + "(");
        Stream.of(member.getParameterTypes())
                .forEach(type -> text.append(type.getSimpleName()).append(','));
        text.append(')')
                .append(member instanceof Method method ? method.getReturnType().getSimpleName() : "");
        return text.toString().replace("Guest", "");
    }
}
