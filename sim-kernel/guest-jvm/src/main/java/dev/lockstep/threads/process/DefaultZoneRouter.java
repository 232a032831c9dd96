package dev.lockstep.threads.process;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.V17;

import dev.lockstep.threads.jdk.Localization;
import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.JdkInternals;
import dev.lockstep.threads.scheduler.Privileged;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.function.Supplier;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;

/**
 * Makes JDK code that runs on a guest thread use the guest's time zone. That code is not rewritten, and reads the default zone in
 * too many places to adapt each caller: {@code Date}, {@code java.sql}, formats, archives. So the JVM's default is wrapped in a zone
 * that forwards each call. All other threads get the answers of the previous default, and {@code TimeZone.getDefault} returns a plain
 * copy of it.
 *
 * <p>The wrapper is generated, because it must extend an internal class: the JDK resolves local times exactly only for that class.
 */
final class DefaultZoneRouter extends ClassLoader {
    private static final Type ZONE_INFO = Type.getObjectType("sun/util/calendar/ZoneInfo");
    private static final Type ROUTER = Type.getObjectType(Type.getInternalName(DefaultZoneRouter.class) + "$Routed");
    private static final Type SUPPLIER = Type.getType(Supplier.class);
    private static final String TARGET = "target";

    private static final Class<?> TYPE_OF_ZONES = TimeZone.getTimeZone("UTC").getClass();
    private static final Class<?> TYPE_OF_ROUTER = new DefaultZoneRouter().define();
    private static final VarHandle DEFAULT = Privileged.field(TimeZone.class, "defaultTimeZone");

    /** {@code equals} reads these fields of its argument directly. */
    private static final List<String> COMPARED_FIELDS = List.of("checksum", "rawOffset", "rawOffsetDiff");

    private DefaultZoneRouter() {
        super(getPlatformClassLoader());
    }

    /** Wraps the JVM's default zone, unless that is already a wrapper or has rules of its own. */
    static synchronized void install() {
        if (TYPE_OF_ROUTER.isInstance(DEFAULT.getVolatile())) {
            return;
        }
        TimeZone ofHost = TimeZone.getDefault();
        if (TYPE_OF_ZONES.isInstance(ofHost)) {
            Supplier<TimeZone> target =
                    () -> GuestRuntime.isGuestThread() ? standardized(Localization.sharedZone()) : ofHost;
            try {
                Object router = TYPE_OF_ROUTER.getConstructor(Supplier.class).newInstance(target);
                for (String name : COMPARED_FIELDS) {
                    VarHandle field = Privileged.field(TYPE_OF_ZONES, name);
                    field.set(router, (int) field.get(ofHost));
                }
                DEFAULT.setVolatile((TimeZone) router);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot wrap the default time zone", e);
            }
        }
    }

    /** Returns the zone itself or, if the guest has defined its rules, the closest zone of the JDK. */
    private static TimeZone standardized(TimeZone zone) {
        if (TYPE_OF_ZONES.isInstance(zone)) {
            return zone;
        }
        TimeZone named = TimeZone.getTimeZone(zone.getID());
        return named.getRawOffset() == zone.getRawOffset() && named.useDaylightTime() == zone.useDaylightTime()
                ? named
                : TimeZone.getTimeZone(ZoneOffset.ofTotalSeconds(zone.getRawOffset() / 1000));
    }

    private Class<?> define() {
        JdkInternals.exportTo(getUnnamedModule(), TYPE_OF_ZONES.getPackageName());
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(V17, ACC_PUBLIC | ACC_FINAL, ROUTER.getInternalName(), null, ZONE_INFO.getInternalName(), null);
        type.visitField(ACC_PRIVATE | ACC_FINAL, TARGET, SUPPLIER.getDescriptor(), null, null);
        addConstructor(type);
        addConversion(type);
        forward(type, "writeReplace", "clone", "()Ljava/lang/Object;");
        for (Method method : TYPE_OF_ZONES.getMethods()) {
            if ((method.getModifiers() & (Modifier.STATIC | Modifier.FINAL)) == 0
                    && !method.getName().equals("toZoneId")) {
                forward(type, method.getName(), method.getName(), Type.getMethodDescriptor(method));
            }
        }
        byte[] bytes = type.toByteArray();
        return defineClass(ROUTER.getClassName(), bytes, 0, bytes.length);
    }

    private static void addConstructor(ClassWriter type) {
        GeneratorAdapter code = begin(type, "<init>", Type.getMethodDescriptor(Type.VOID_TYPE, SUPPLIER));
        code.loadThis();
        code.invokeConstructor(ZONE_INFO, method("<init>", "()V"));
        code.loadThis();
        code.loadArg(0);
        code.putField(ROUTER, TARGET, SUPPLIER);
        end(code);
    }

    /** Adds {@code toZoneId}, which cannot be forwarded: a zone with the default's id forwards it to the default. */
    private static void addConversion(ClassWriter type) {
        Type zoneId = Type.getType(ZoneId.class);
        GeneratorAdapter code = begin(type, "toZoneId", Type.getMethodDescriptor(zoneId));
        code.loadThis();
        code.invokeVirtual(ROUTER, method("getID", "()Ljava/lang/String;"));
        code.getStatic(zoneId, "SHORT_IDS", Type.getType(Map.class));
        code.invokeStatic(zoneId, method("of", "(Ljava/lang/String;Ljava/util/Map;)Ljava/time/ZoneId;"));
        end(code);
    }

    private static void forward(ClassWriter type, String name, String target, String descriptor) {
        GeneratorAdapter code = begin(type, name, descriptor);
        code.loadThis();
        code.getField(ROUTER, TARGET, SUPPLIER);
        code.invokeInterface(SUPPLIER, method("get", "()Ljava/lang/Object;"));
        code.checkCast(ZONE_INFO);
        code.loadArgs();
        code.invokeVirtual(ZONE_INFO, method(target, descriptor));
        end(code);
    }

    private static GeneratorAdapter begin(ClassWriter type, String name, String descriptor) {
        return new GeneratorAdapter(ACC_PUBLIC, method(name, descriptor), null, null, type);
    }

    private static void end(GeneratorAdapter code) {
        code.returnValue();
        code.endMethod();
    }

    private static org.objectweb.asm.commons.Method method(String name, String descriptor) {
        return new org.objectweb.asm.commons.Method(name, descriptor);
    }
}
