package dev.lockstep.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds the constant names of "sometimes" assertions in class files, so that those that no run reaches can be reported. */
final class SometimesScanner {

    private static final String EVENTS = "dev/lockstep/application/Events";

    private SometimesScanner() {}

    /** Scans the directories of a class path. Its jars are mostly libraries, and reading them would cost more than a run. */
    static SortedSet<String> namesIn(Stream<Path> classPath) {
        SortedSet<String> names = new TreeSet<>();
        for (Path directory : classPath.distinct().filter(Files::isDirectory).toList()) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file :
                        files.filter(path -> path.toString().endsWith(".class")).toList()) {
                    addNames(Files.readAllBytes(file), names);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return names;
    }

    private static void addNames(byte[] classFile, SortedSet<String> names) {
        if (!new String(classFile, StandardCharsets.ISO_8859_1).contains(EVENTS)) {
            return;
        }
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        for (MethodNode method : type.methods) {
            for (AbstractInsnNode instruction : method.instructions) {
                if (instruction instanceof MethodInsnNode call
                        && call.owner.equals(EVENTS)
                        && call.name.equals("sometimes")
                        && call.getPrevious() instanceof LdcInsnNode constant) {
                    names.add(constant.cst.toString());
                }
            }
        }
    }
}
