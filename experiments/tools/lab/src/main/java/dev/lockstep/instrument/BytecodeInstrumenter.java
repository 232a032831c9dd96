package dev.lockstep.instrument;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.lockstep.coverage.InstrumentedProtocol;
import dev.lockstep.coverage.Instrumenter;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.execution.CountingThread;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Instruments a protocol with ASM. It needs no agent and no JVM options. */
public final class BytecodeInstrumenter implements Instrumenter {

    /** The last copy of each protocol, so that further explorations reuse its compiled code. */
    private static final ClassValue<AtomicReference<@Nullable Copy>> LAST = new ClassValue<>() {
        @Override
        protected AtomicReference<@Nullable Copy> computeValue(Class<?> protocol) {
            return new AtomicReference<>();
        }
    };

    private record Copy(ProtocolClasses classes, List<Class<?>> hostClasses, InstrumentedProtocol protocol) {}

    /** For {@link java.util.ServiceLoader}. */
    public BytecodeInstrumenter() {}

    @Override
    public InstrumentedProtocol instrument(Class<?> protocol, List<String> prefixes) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        try {
            Copy copy = LAST.get(protocol).get();
            if (copy == null || !copy.classes.loader.equals(loader) || !copy.classes.prefixes.equals(prefixes)) {
                ProtocolClasses classes = new ProtocolClasses(protocol, loader, prefixes);
                NodeCode nodeCode = new NodeCode(classes);
                copy = new Copy(classes, nodeCode.hostClasses(), instrument(classes, nodeCode));
                LAST.get(protocol).set(copy);
            }
            for (Class<?> type : copy.hostClasses) {
                StaticState.requireEqual(type, copy.protocol.loader());
            }
            return copy.protocol;
        } catch (InvalidInputException | NotInstrumentedException e) {
            throw e;
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            throw new NotInstrumentedException("the classes of " + protocol.getName() + " cannot be instrumented ("
                    + e.toString().lines().findFirst().orElse("") + ")");
        }
    }

    private static InstrumentedProtocol instrument(ProtocolClasses classes, NodeCode nodeCode) {
        classes.prefixes.forEach(prefix -> requireMatch(prefix, classes, nodeCode));
        CounterPlan plan = new CounterPlan(classes, nodeCode);
        if (plan.counters > CountingThread.MAX_COUNTERS) {
            throw new NotInstrumentedException("the protocol has more than " + CountingThread.MAX_COUNTERS
                    + " branches; select packages with --cover");
        }
        Map<String, byte[]> rewritten = new HashMap<>();
        Hasher hash = Hashing.murmur3_128().newHasher();
        for (ClassCode code : classes.read.values()) {
            byte[] bytes = CountingMethod.rewrite(code, plan);
            rewritten.put(code.type.getName(), bytes);
            hash.putBytes(bytes);
        }
        return new InstrumentedProtocol(
                new CopyingLoader(classes, rewritten),
                hash.hash().toString(),
                plan.counters,
                plan.branches(),
                plan.messages,
                List.copyOf(plan.assertions));
    }

    private static void requireMatch(String prefix, ProtocolClasses classes, NodeCode nodeCode) {
        if (types(classes, nodeCode).stream().noneMatch(type -> ProtocolClasses.isWithin(type.getName(), prefix))) {
            throw new InvalidInputException("--cover " + prefix
                    + " must be none, or a package or class with code that nodes call, such as "
                    + types(classes, nodeCode).stream()
                            .map(Class::getPackageName)
                            .distinct()
                            .sorted()
                            .limit(5)
                            .collect(Collectors.joining(", ")));
        }
    }

    private static List<Class<?>> types(ProtocolClasses classes, NodeCode nodeCode) {
        return classes.read.values().stream()
                .filter(code -> code.methods.values().stream().anyMatch(nodeCode::contains))
                .<Class<?>>map(code -> code.type)
                .toList();
    }
}
