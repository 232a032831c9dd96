package dev.lockstep.probe;

import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Inserts a probe before each suspicious call in a class. */
final class ProbedClass extends ClassVisitor {

    private final SuspiciousCalls suspicious;
    private final ToIntFunction<CallLocation> places;
    private final long clockShiftSeconds;
    private String name = "";

    /**
     * Creates a visitor.
     *
     * @param writer receives the instrumented class, or null to only scan it
     * @param places registers each call site and returns its id
     */
    ProbedClass(
            @Nullable ClassVisitor writer,
            SuspiciousCalls suspicious,
            ToIntFunction<CallLocation> places,
            long clockShiftSeconds) {
        super(Opcodes.ASM9, writer);
        this.suspicious = suspicious;
        this.places = places;
        this.clockShiftSeconds = clockShiftSeconds;
    }

    @Override
    public void visit(
            int version,
            int access,
            String internalName,
            @Nullable String signature,
            @Nullable String superName,
            String @Nullable [] interfaces) {
        name = internalName.replace('/', '.');
        super.visit(version, access, internalName, signature, superName, interfaces);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String method, String descriptor, @Nullable String signature, String @Nullable [] exceptions) {
        MethodVisitor next = super.visitMethod(access, method, descriptor, signature, exceptions);
        return new ProbedMethod(
                next,
                suspicious,
                clockShiftSeconds,
                method.equals("<clinit>"),
                (leak, call, line) -> places.applyAsInt(new CallLocation(leak, name, method, line, call)));
    }
}
