package dev.lockstep.canary;

import com.google.common.graph.GraphBuilder;
import com.google.common.graph.Graphs;
import com.google.common.graph.MutableGraph;
import dev.lockstep.released.SupportedApi;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the supported methods that start a run, from the call graph of the bytecode. Code that creates a lambda, or an internal
 * implementation of an interface, is taken to call it.
 */
final class RunStarters {

    private static final String OURS = "dev/lockstep/";
    private static final List<String> RUNS =
            List.of(OURS + "scenario/engine/SimulatedRun.<init>", OURS + "scenario/RealRun.<init>");

    /** From a method to its callers. Overloads are one method. */
    private final MutableGraph<String> callers =
            GraphBuilder.directed().allowsSelfLoops(true).build();

    private final Set<String> seen = new HashSet<>();
    private final Deque<String> unread = new ArrayDeque<>();
    private final Set<String> supported = new HashSet<>();

    private RunStarters() {}

    /** Their names, such as {@code Runner.run} and {@code RealRun.new}. */
    static SortedSet<String> ofSupportedApi() {
        RunStarters graph = new RunStarters();
        SupportedApi.types().forEach(type -> graph.mention(type.replace('.', '/')));
        while (!graph.unread.isEmpty()) {
            graph.add(read(graph.unread.remove()));
        }
        SortedSet<String> names = new TreeSet<>();
        RUNS.stream()
                .flatMap(run -> Graphs.reachableNodes(graph.callers, run).stream())
                .filter(graph.supported::contains)
                .forEach(method ->
                        names.add(method.substring(method.lastIndexOf('/') + 1).replace("<init>", "new")));
        return names;
    }

    private void mention(String type) {
        if (type.startsWith(OURS) && seen.add(type)) {
            unread.add(type);
        }
    }

    private void add(ClassNode type) {
        boolean isSupported = isVisible(type.access, type.visibleAnnotations)
                && SupportedApi.types()
                        .contains(type.name.replaceAll("\\$.*", "").replace('/', '.'));
        if (isSupported) {
            type.innerClasses.forEach(inner -> mention(inner.name));
        }
        for (MethodNode method : type.methods) {
            String name = type.name + "." + method.name;
            if (isSupported && isVisible(method.access, method.visibleAnnotations)) {
                supported.add(name);
            }
            method.instructions.forEach(instruction -> follow(name, instruction));
            if (!type.interfaces.isEmpty() && isVisible(method.access, null) && !isSupported) {
                call(type.name + ".<init>", type.name, method.name);
            }
        }
    }

    private void follow(String caller, AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            call(caller, call.owner, call.name);
        } else if (instruction instanceof InvokeDynamicInsnNode lambda) {
            for (Object argument : lambda.bsmArgs) {
                if (argument instanceof Handle body) {
                    call(caller, body.getOwner(), body.getName());
                }
            }
        }
    }

    private void call(String caller, String owner, String method) {
        if (owner.startsWith(OURS)) {
            mention(owner);
            callers.putEdge(owner + "." + method, caller);
        }
    }

    private static boolean isVisible(int access, List<AnnotationNode> annotations) {
        return (access & Opcodes.ACC_PUBLIC) != 0
                && (annotations == null || annotations.stream().noneMatch(one -> one.desc.endsWith("/Internal;")));
    }

    private static ClassNode read(String type) {
        try (InputStream bytes = RunStarters.class.getResourceAsStream("/" + type + ".class")) {
            ClassNode node = new ClassNode();
            new ClassReader(bytes).accept(node, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            return node;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
