package dev.lockstep.threads.loader;

import dev.lockstep.threads.process.OtherPrograms;
import dev.lockstep.threads.scheduler.PackageAccess;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.MethodRemapper;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Lists the places on a class path that would end a run, or fail, if they were executed. It runs no guest code. Each
 * distinct call of the JDK is put to the rewriter once, which is much faster than rewriting every class.
 */
public final class GapScanner {
    private static final String NATIVE = "it declares native methods";
    private static final Set<String> LOOKUPS = Set.of("getDeclaredField", "getDeclaredMethod");

    private final ClassPath path;
    private final Module guest;
    private final Map<String, String> superclasses = new HashMap<>();
    private final Map<Call, Optional<Verdict>> verdicts = new HashMap<>();
    private final Set<String> scanned = new HashSet<>();
    private final Set<Place> places = new LinkedHashSet<>();
    private final List<String> unreadable = new ArrayList<>();

    /**
     * A method with a gap.
     *
     * @param kind what the places of one kind have in common, such as {@code it starts a process}
     * @param target the member or class that the method uses; empty if the method itself is the gap
     * @param jar the file name of its jar or directory
     */
    public record Place(String kind, String target, String className, String method, String jar) {}

    /**
     * The outcome of a scan.
     *
     * @param unreadable the jars and class files that could not be examined
     */
    public record Result(List<Place> places, int classes, List<String> unreadable) {}

    private record Call(int opcode, String owner, String name, String descriptor, boolean isInterface) {}

    private record Verdict(String kind, String target) {}

    private interface ClassAction {
        void accept(ClassReader reader, String jar);
    }

    private GapScanner(GuestClasses classes) {
        path = classes.path();
        guest = classes.newRuntime().loader().getUnnamedModule();
    }

    /** Scans jars and class directories. Of two classes with one name, only the first counts. */
    public static Result scan(List<Path> jars, ClassLoader userLoader, LoadSettings settings) {
        GuestClasses classes = GuestClasses.ofJars(jars, userLoader, List.of(), settings);
        GapScanner scanner = new GapScanner(classes);
        scanner.forEachClass(
                jars, (reader, jar) -> scanner.superclasses.putIfAbsent(reader.getClassName(), reader.getSuperName()));
        scanner.unreadable.clear();
        scanner.forEachClass(jars, scanner::examine);
        classes.releaseJars();
        return new Result(List.copyOf(scanner.places), scanner.scanned.size(), List.copyOf(scanner.unreadable));
    }

    private void forEachClass(List<Path> jars, ClassAction action) {
        for (Path jar : jars) {
            String name = String.valueOf(jar.getFileName());
            try {
                if (Files.isDirectory(jar)) {
                    readDirectory(jar, name, action);
                } else {
                    readJar(jar, name, action);
                }
            } catch (IOException | UncheckedIOException e) {
                unreadable.add(name);
            }
        }
    }

    private void readDirectory(Path root, String name, ClassAction action) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.sorted().toList()) {
                String entry = root.relativize(file).toString();
                if (isClass(entry)) {
                    read(Files.readAllBytes(file), name, entry, action);
                }
            }
        }
    }

    private void readJar(Path jar, String name, ClassAction action) throws IOException {
        try (ZipFile file = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(file.entries())) {
                if (isClass(entry.getName())) {
                    try (InputStream in = file.getInputStream(entry)) {
                        read(in.readAllBytes(), name, entry.getName(), action);
                    }
                }
            }
        }
    }

    /** Excludes {@code module-info} and the versions below {@code META-INF}. */
    private static boolean isClass(String entry) {
        return entry.endsWith(".class") && !entry.contains("-");
    }

    private void read(byte[] bytes, String jar, String entry, ClassAction action) {
        try {
            action.accept(new ClassReader(bytes), jar);
        } catch (RuntimeException | LinkageError e) {
            unreadable.add(jar + "/" + entry);
        }
    }

    private void examine(ClassReader reader, String jar) {
        String name = reader.getClassName();
        if (ClassNames.isLockstep(name) || path.isJdk(name) || !scanned.add(name)) {
            return;
        }
        String className = name.replace('/', '.');
        ClassVisitor methods = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String method, String descriptor, String signature, String[] exceptions) {
                MethodScanner scanner = new MethodScanner(className, method, jar);
                if ((access & Opcodes.ACC_NATIVE) != 0) {
                    scanner.add(new Verdict(NATIVE, ""));
                }
                return scanner;
            }
        };
        reader.accept(methods, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }

    /** Returns whether a class is the JDK's, or inherits more from the JDK than every object does. */
    private boolean mayReachJdk(String owner) {
        String type = owner;
        for (int depth = 0; depth < superclasses.size() && superclasses.containsKey(type); depth++) {
            type = superclasses.getOrDefault(type, type);
        }
        return (type.equals(owner) || !type.equals(ClassNames.OBJECT)) && !type.startsWith("[") && path.isJdk(type);
    }

    private Optional<Verdict> askRewriter(Call call) {
        ClassNode caller = new ClassNode();
        caller.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, "Caller", null, ClassNames.OBJECT, null);
        MethodNode method = new MethodNode(Opcodes.ACC_STATIC, "call", "()V", null, null);
        new MethodRemapper(method, path.substitutions().remapper(false))
                .visitMethodInsn(call.opcode, call.owner, call.name, call.descriptor, call.isInterface);
        new CallRewriter(caller, path).rewrite(method);
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof MethodInsnNode made) {
                if ((made.name.equals("reject") || made.name.equals("refuse"))
                        && made.getPrevious() instanceof LdcInsnNode constant
                        && constant.cst instanceof String reason) {
                    return Optional.of(verdictOf(reason));
                } else if (made.owner.equals(Type.getInternalName(OtherPrograms.class))
                        && (made.name.equals("exec") || made.name.startsWith("start"))) {
                    return Optional.of(
                            new Verdict("it starts a process", call.owner.replace('/', '.') + "." + call.name));
                } else if (made.owner.equals(call.owner)) {
                    return Optional.ofNullable(accessTo(call.owner, false));
                }
            }
        }
        return Optional.empty();
    }

    /** Splits a rejection, which has the member in parentheses. */
    private static Verdict verdictOf(String reason) {
        int open = reason.indexOf(" (");
        int close = reason.indexOf(')', open + 1);
        return open < 0 || close < 0
                ? new Verdict(reason, "")
                : new Verdict(reason.substring(0, open), reason.substring(open + 2, close));
    }

    /** Returns the option that is missing for the use of a class, or null. */
    private @Nullable Verdict accessTo(String name, boolean isDeep) {
        Class<?> type = name.startsWith("[") || superclasses.containsKey(name) ? null : path.hostClass(name);
        if (type == null || !path.substitutions().typeFor(name).equals(name)) {
            return null;
        }
        Module module = type.getModule();
        String inPackage = type.getPackageName();
        return (isDeep ? module.isOpen(inPackage, guest) : module.isExported(inPackage, guest))
                ? null
                : new Verdict(new PackageAccess(module.getName(), inPackage, isDeep).option(), type.getName());
    }

    private boolean hasPublicMethod(String className, @Nullable String name) {
        Class<?> type =
                className.startsWith("[") || superclasses.containsKey(className) ? null : path.hostClass(className);
        return type != null
                && type.getModule().isExported(type.getPackageName(), guest)
                && Arrays.stream(type.getMethods())
                        .anyMatch(method -> method.getName().equals(name));
    }

    private final class MethodScanner extends MethodVisitor {
        private final String className;
        private final String method;
        private final String jar;
        private @Nullable String lastText;

        /** The class that the code has named since its last call. */
        private @Nullable String lastClass;

        /** The same, if a text has followed, which may be the name of a private member. */
        private @Nullable String named;

        MethodScanner(String className, String method, String jar) {
            super(Opcodes.ASM9);
            this.className = className;
            this.method = method;
            this.jar = jar;
        }

        @Override
        public void visitLdcInsn(Object value) {
            if (value instanceof String text) {
                lastText = text;
                named = lastClass;
            } else if (value instanceof Type type && type.getSort() == Type.OBJECT) {
                lastClass = type.getInternalName();
            }
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            add(accessTo(owner, false));
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            boolean isReflection = owner.equals("java/lang/Class");
            if (isReflection
                    && named != null
                    && LOOKUPS.contains(name)
                    && !(name.endsWith("Method") && hasPublicMethod(named, lastText))) {
                add(accessTo(named, true));
            }
            lastClass = isReflection && name.equals("forName") && lastText != null ? lastText.replace('.', '/') : null;
            lastText = null;
            named = null;
            ask(new Call(opcode, owner, name, descriptor, isInterface));
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            if (bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")
                    && arguments[1] instanceof Handle target) {
                int opcode = switch (target.getTag()) {
                    case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
                    case Opcodes.H_INVOKEVIRTUAL -> Opcodes.INVOKEVIRTUAL;
                    case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
                    default -> Opcodes.INVOKESPECIAL;
                };
                ask(new Call(opcode, target.getOwner(), target.getName(), target.getDesc(), target.isInterface()));
            }
        }

        private void ask(Call call) {
            if (mayReachJdk(call.owner)) {
                verdicts.computeIfAbsent(call, GapScanner.this::askRewriter).ifPresent(this::add);
            }
        }

        void add(@Nullable Verdict verdict) {
            if (verdict != null) {
                places.add(new Place(verdict.kind, verdict.target, className, method, jar));
            }
        }
    }
}
