package dev.lockstep.threads.loader;

import dev.lockstep.threads.scheduler.Incarnation;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Rejects a guest's direct calls into packages that the JDK does not export, because nothing is known about what they
 * reach. If the package is closed to the guest, the call fails as on any JVM, which libraries rely on to probe for it.
 */
public final class InternalCalls {
    /** Access to memory, for which libraries ask to be launched with exports, and the encoding of certificates. */
    private static final List<String> ALLOWED = List.of(
            "jdk/internal/misc/Unsafe",
            "jdk/internal/misc/VM",
            "jdk/internal/ref/Cleaner",
            "sun/nio/ch/DirectBuffer",
            "sun/security/pkcs/",
            "sun/security/tools/keytool/CertAndKeyGen",
            "sun/security/util/",
            "sun/security/x509/");

    private InternalCalls() {}

    /** Returns the call preceded by a check, or null if it needs none. */
    static @Nullable InsnList checked(String caller, Class<?> declarer, MethodInsnNode call) {
        if (declarer.getModule().isExported(declarer.getPackageName())
                || ClassNames.isCopy(caller)
                || caller.startsWith("dev/lockstep/")) {
            return null;
        }
        String owner = Type.getInternalName(declarer);
        if (ALLOWED.stream().anyMatch(owner::startsWith)) {
            return null;
        }
        return Bytecode.list(
                new LdcInsnNode(declarer.getModule().getName()),
                new LdcInsnNode(declarer.getPackageName()),
                new LdcInsnNode(RejectedCalls.phrase(
                        "calls an internal class of the JDK",
                        owner,
                        call.name,
                        "turn off the feature that needs it, or do not export its package")),
                Bytecode.call(InternalCalls.class, "rejectIfExported"),
                Bytecode.copy(call));
    }

    public static void rejectIfExported(String module, String packageName, String what) {
        Incarnation incarnation = Incarnation.current();
        Module guest = incarnation.loader().getUnnamedModule();
        if (ModuleLayer.boot().findModule(module).orElseThrow().isExported(packageName, guest)) {
            throw incarnation.reject(what);
        }
    }
}
