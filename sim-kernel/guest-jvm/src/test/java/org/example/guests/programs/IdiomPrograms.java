package org.example.guests.programs;

import static org.objectweb.asm.Opcodes.ACC_ABSTRACT;
import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;

import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Vector;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.management.Attribute;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Idioms that combine several parts of the rewriter. */
@SuppressWarnings("JdkObsolete")
public final class IdiomPrograms {
    private static final List<String> INITIALIZED = new ArrayList<>();

    private static int counter;

    private IdiomPrograms() {}

    /** Belongs to an incarnation. */
    public enum Mode {
        FAST,
        SAFE;

        final String system = System.getProperty("os.name");
    }

    /** Has an attribute that the JDK converts. */
    public interface SettingsMXBean {
        Mode getMode();

        void setMode(Mode mode);
    }

    static final class Settings implements SettingsMXBean {
        Mode mode = Mode.FAST;

        @Override
        public Mode getMode() {
            return mode;
        }

        @Override
        public void setMode(Mode mode) {
            this.mode = mode;
        }
    }

    interface Signatures {
        Future<Thread> start(ConcurrentHashMap<String, Thread[]> threads);
    }

    interface Finder {
        Class<?> find(String name) throws Exception;
    }

    static final class Versioned implements Serializable, Cloneable {
        private static final long serialVersionUID = Versioned.class.getName().hashCode();

        Object copy() throws CloneNotSupportedException {
            return super.clone();
        }
    }

    static final class Registers {
        static {
            INITIALIZED.add("registered");
        }

        private Registers() {}
    }

    private static final class Definer extends ClassLoader {
        Class<?> define(byte[] bytes) {
            return defineClass(null, bytes, 0, bytes.length);
        }
    }

    public static Object hashOfADefinedClass() throws Exception {
        Object plugin = new Definer()
                .define(Generated.from(PluginTemplate.class))
                .getConstructor()
                .newInstance();
        return plugin.hashCode() == System.identityHashCode(plugin);
    }

    public static Object hashOfAClone() throws Exception {
        Versioned original = new Versioned();
        return original.hashCode() == original.copy().hashCode();
    }

    public static Object aMonitorBlocksIndirectCalls() throws Exception {
        Vector<Integer> vector = new Vector<>(List.of(1));
        Object object = vector;
        StringBuffer buffer = new StringBuffer();
        return List.of(
                blocks(vector, () -> "" + vector),
                blocks(vector, object::hashCode),
                blocks(vector, () -> vector.stream().toList()),
                blocks(vector, () -> Collections.addAll(vector, 2)),
                blocks(vector, () -> List.class.getMethod("size").invoke(vector)),
                blocks(buffer, () -> String.format("<%s>", buffer)));
    }

    public static Object anotherThread() throws Exception {
        CountDownLatch latch = new CountDownLatch(1);
        Thread thread = new Thread(
                new FutureTask<>(() -> {
                    latch.await();
                    return 0;
                }),
                "waiter");
        thread.start();
        while (thread.getState() != Thread.State.WAITING) {
            Thread.sleep(1);
        }
        boolean waitsForLatch = Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(CountDownLatch.class.getName()));
        latch.countDown();
        thread.join();
        return waitsForLatch + " " + thread.getThreadGroup() + " " + thread.getStackTrace().length;
    }

    public static Object aLoopThatOnlyTestsAFlagOutlastsTheSpinLimit() {
        AtomicBoolean isDone = new AtomicBoolean();
        new Thread(new FutureTask<>(() -> {
                    Thread.sleep(1_100);
                    return isDone.getAndSet(true);
                }))
                .start();
        while (!isDone.get()) {}
        return isDone;
    }

    public static Object namesInTheTextsOfTheJdk() {
        Method method = Signatures.class.getMethods()[0];
        List<Object> texts = new ArrayList<>(List.of(
                method, method.toGenericString(), method.getGenericReturnType().getTypeName()));
        try {
            texts.add(String.class.cast(new ConcurrentHashMap<>()));
        } catch (ClassCastException e) {
            texts.add(e.getMessage());
        }
        return texts;
    }

    public static Object routesToARenamedClass() throws Exception {
        ClassLoader loader = IdiomPrograms.class.getClassLoader();
        Finder finder = loader::loadClass;
        return Arrays.asList(
                finder.find("java.lang.Thread") == Thread.class,
                MethodType.fromMethodDescriptorString("()Ljava/lang/Thread;", loader)
                                .returnType()
                        == Thread.class,
                Thread.State.class.getDeclaringClass() == Thread.class,
                Thread.class.getClassLoader(),
                Future.class.getClassLoader());
    }

    public static Object handlesOfAReflectedStaticField() throws Throwable {
        Field field = IdiomPrograms.class.getDeclaredField("counter");
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        lookup.unreflectSetter(field).invoke(7);
        counter++;
        return List.of(
                counter,
                lookup.unreflectGetter(field).invoke(),
                lookup.unreflectVarHandle(field).get());
    }

    public static Object aComputedSerialVersion() {
        return ObjectStreamClass.lookup(Versioned.class).getSerialVersionUID();
    }

    public static Object aLookupInitializesAClass() throws Exception {
        var unused = MethodHandles.lookup().ensureInitialized(Registers.class);
        return INITIALIZED;
    }

    public static Object anMxBeanExchangesAnEnumWithState() throws Exception {
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        ObjectName name = new ObjectName("example:type=Settings");
        Settings settings = new Settings();
        server.registerMBean(settings, name);
        server.setAttribute(name, new Attribute("Mode", "SAFE"));
        return List.of(
                settings.mode == Mode.SAFE,
                JMX.newMXBeanProxy(server, name, SettingsMXBean.class).getMode().system != null);
    }

    public static Object anInterfaceOfJava4HasASubroutine() throws Exception {
        return initialized(Opcodes.V1_4, ACC_INTERFACE | ACC_ABSTRACT | Opcodes.ACC_SUPER, code -> {
            Label subroutine = new Label();
            code.visitJumpInsn(Opcodes.JSR, subroutine);
            code.visitInsn(Opcodes.RETURN);
            code.visitLabel(subroutine);
            code.visitVarInsn(Opcodes.ASTORE, 0);
            assign(code);
            code.visitVarInsn(Opcodes.RET, 0);
        });
    }

    public static Object anInitializerIsNearTheLimitOfItsSize() throws Exception {
        return initialized(Opcodes.V11, 0, code -> {
            for (int i = 0; i < 13_000; i++) {
                assign(code);
            }
            code.visitInsn(Opcodes.RETURN);
        });
    }

    private static void assign(MethodVisitor code) {
        code.visitLdcInsn("assigned");
        code.visitFieldInsn(Opcodes.PUTSTATIC, "Table", "VALUE", "Ljava/lang/Object;");
    }

    private static Object initialized(int version, int access, Consumer<MethodVisitor> initializer) throws Exception {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(version, ACC_PUBLIC | access, "Table", null, "java/lang/Object", null);
        writer.visitField(ACC_PUBLIC | ACC_STATIC | ACC_FINAL, "VALUE", "Ljava/lang/Object;", null, null);
        MethodVisitor code = writer.visitMethod(ACC_STATIC, "<clinit>", "()V", null, null);
        initializer.accept(code);
        code.visitMaxs(0, 0);
        return new Definer().define(writer.toByteArray()).getField("VALUE").get(null);
    }

    private static boolean blocks(Object monitor, Callable<?> call) throws InterruptedException {
        Thread thread = new Thread(new FutureTask<>(call));
        boolean isBlocked;
        synchronized (monitor) {
            thread.start();
            while (thread.isAlive() && thread.getState() != Thread.State.BLOCKED) {
                Thread.sleep(1);
            }
            isBlocked = thread.isAlive();
        }
        thread.join();
        return isBlocked;
    }

    public static Object immutableCollectionsRejectNullQueries() {
        Set<String> set = Set.of("a", "b", "c");
        Map<String, Integer> map = Map.copyOf(Map.of("a", 1, "b", 2));
        List<Callable<Object>> queries = List.of(
                () -> set.contains(null),
                () -> set.contains("a"),
                () -> set.equals(new HashSet<>(Arrays.asList("a", "b", null))),
                () -> map.get(null),
                () -> map.get("b"),
                () -> map.getOrDefault(null, 0),
                () -> map.containsKey(null),
                () -> map.containsValue(null),
                () -> map.keySet().contains(null));
        List<Object> seen = new ArrayList<>();
        for (Callable<Object> query : queries) {
            try {
                seen.add(query.call());
            } catch (Exception e) {
                seen.add(e.getClass().getSimpleName());
            }
        }
        return seen;
    }
}
