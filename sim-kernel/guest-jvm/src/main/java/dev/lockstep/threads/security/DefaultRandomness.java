package dev.lockstep.threads.security;

import dev.lockstep.threads.jdk.Randomness;
import dev.lockstep.threads.scheduler.Privileged;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.security.AlgorithmParameterGenerator;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.crypto.KeyGenerator;
import org.jspecify.annotations.Nullable;

/** Gives seeded randomness to the JDK's algorithms where they would fall back to the JVM's. */
public final class DefaultRandomness {
    private static final ClassValue<List<VarHandle>> FIELDS = new ClassValue<>() {
        @Override
        protected List<VarHandle> computeValue(Class<?> type) {
            List<VarHandle> fields = new ArrayList<>();
            for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
                // a guest's own generator is rewritten, and so already seeded
                if (owner.getModule().isNamed()) {
                    Arrays.stream(owner.getDeclaredFields())
                            .filter(DefaultRandomness::leadsToRandomness)
                            .forEach(field -> fields.add(Privileged.field(field.getDeclaringClass(), field.getName())));
                }
            }
            return fields;
        }
    };

    private DefaultRandomness() {}

    /** Returns the argument, or a seeded source instead of null. */
    public static SecureRandom orSeeded(@Nullable SecureRandom random) {
        return random == null ? Randomness.getInstanceStrong() : random;
    }

    /**
     * Seeds a new generator, which a guest may use without initializing it. The API takes a source only together with a key
     * size, and does not reveal the default size, so this sets the field of the implementation.
     */
    static Object seeded(Object engine) {
        if (engine instanceof KeyPairGenerator
                || engine instanceof KeyGenerator
                || engine instanceof AlgorithmParameterGenerator) {
            seedFields(engine);
        }
        return engine;
    }

    private static void seedFields(Object object) {
        for (VarHandle field : FIELDS.get(object.getClass())) {
            if (field.varType() == SecureRandom.class) {
                field.set(object, Randomness.getInstanceStrong());
            } else {
                Object implementation = field.get(object);
                if (implementation != null) {
                    seedFields(implementation);
                }
            }
        }
    }

    private static boolean leadsToRandomness(Field field) {
        return !Modifier.isStatic(field.getModifiers())
                && (field.getType() == SecureRandom.class
                        ? !Modifier.isFinal(field.getModifiers())
                        : field.getType().getName().matches(".*Generator(Spi|Core)"));
    }
}
