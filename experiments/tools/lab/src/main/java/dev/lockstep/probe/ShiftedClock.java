package dev.lockstep.probe;

import static dev.lockstep.node.TimeUnits.ONE_SECOND_NANOS;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Shifts the clocks that a class reads by a constant offset, which preserves the intervals between readings. */
final class ShiftedClock {

    private static final long MILLIS_PER_SECOND = 1_000;
    private static final String SYSTEM = "java/lang/System";
    private static final long SECONDS_PER_DAY = 86_400;
    private static final String CLOCK = "java/time/Clock";

    /** The types that have a {@code now} method, each mapped to the method that adds the offset. */
    private static final Map<String, String> LATER = new TreeMap<>(Map.of(
            "java/time/Instant", "plusSeconds",
            "java/time/LocalDate", "plusDays",
            "java/time/LocalTime", "plusSeconds",
            "java/time/LocalDateTime", "plusSeconds",
            "java/time/ZonedDateTime", "plusSeconds",
            "java/time/OffsetDateTime", "plusSeconds"));

    private final @Nullable MethodVisitor code;
    private final long seconds;

    /**
     * Creates a rewriter.
     *
     * @param code receives the shifting instructions, or null if the class is only scanned
     */
    ShiftedClock(@Nullable MethodVisitor code, long seconds) {
        this.code = code;
        this.seconds = seconds;
    }

    /**
     * Replaces {@code new Date()}, whose result cannot be shifted afterwards. Returns whether the call was replaced.
     */
    boolean replaces(String owner, String name, String descriptor) {
        if (code == null
                || seconds == 0
                || !owner.equals("java/util/Date")
                || !(name + descriptor).equals("<init>()V")) {
            return false;
        }
        code.visitMethodInsn(Opcodes.INVOKESTATIC, SYSTEM, "currentTimeMillis", "()J", false);
        add(seconds * MILLIS_PER_SECOND);
        code.visitMethodInsn(Opcodes.INVOKESPECIAL, owner, name, "(J)V", false);
        return true;
    }

    /** Shifts the time that a call has left on the stack. */
    void shift(String owner, String name, String descriptor) {
        if (code == null || seconds == 0) {
            return;
        }
        if (owner.equals(SYSTEM) && name.equals("currentTimeMillis")) {
            add(seconds * MILLIS_PER_SECOND);
        } else if (owner.equals(SYSTEM) && name.equals("nanoTime")) {
            add(seconds * ONE_SECOND_NANOS);
        } else if (name.equals("now") && LATER.containsKey(owner) && !descriptor.contains("Clock;")) {
            String method = LATER.get(owner);
            long divisor = method.equals("plusDays") ? SECONDS_PER_DAY : 1;
            code.visitLdcInsn(seconds / divisor);
            code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, owner, method, "(J)L" + owner + ";", false);
        } else if (owner.equals(CLOCK) && name.startsWith("system")) {
            code.visitLdcInsn(seconds);
            code.visitMethodInsn(
                    Opcodes.INVOKESTATIC, "java/time/Duration", "ofSeconds", "(J)Ljava/time/Duration;", false);
            code.visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    CLOCK,
                    "offset",
                    "(L" + CLOCK + ";Ljava/time/Duration;)L" + CLOCK + ";",
                    false);
        }
    }

    private void add(long amount) {
        if (code != null) {
            code.visitLdcInsn(amount);
            code.visitInsn(Opcodes.LADD);
        }
    }
}
