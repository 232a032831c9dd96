package dev.lockstep.threads.jdk;

import dev.lockstep.threads.jdk.rewritten.ConcurrentGroups;
import dev.lockstep.threads.jdk.rewritten.GuestCollections;
import dev.lockstep.threads.jdk.rewritten.Immutables;
import dev.lockstep.threads.jdk.rewritten.ThreadBuilders;
import dev.lockstep.threads.scheduler.DirectBuffers;
import dev.lockstep.threads.scheduler.GuestLockSupport;
import dev.lockstep.threads.scheduler.GuestScopedValue;
import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.scheduler.GuestThreadGroup;
import dev.lockstep.threads.scheduler.GuestThreadLocal;
import dev.lockstep.threads.scheduler.GuestVirtualThreads;
import dev.lockstep.threads.scheduler.NativeCode;
import java.util.List;

/** Lists the classes with substitution annotations in this package, its subpackage and the scheduler, except those listed elsewhere. */
public final class JdkSubstitutes {
    /** The substitute classes. Their nested classes are scanned too. */
    public static final List<Class<?>> CLASSES = List.of(
            GuestThread.class,
            GuestThreadGroup.class,
            GuestThreadLocal.class,
            GuestScopedValue.class,
            GuestLockSupport.class,
            GuestVirtualThreads.class,
            ThreadBuilders.class,
            Waiting.class,
            SequentialStreams.class,
            Clocks.class,
            CurrentTime.class,
            Cookies.class,
            ConcurrentGroups.class,
            Randomness.class,
            Generators.class,
            StandardStreams.class,
            IdentityHashes.class,
            NativeCode.class,
            References.class,
            DirectBuffers.class,
            ProcessCalls.class,
            SystemProperties.class,
            PropertiesFiles.class,
            Logging.class,
            JdkLoggers.class,
            Slf4jLoggers.class,
            GuestCollections.class,
            Immutables.class);

    private JdkSubstitutes() {}
}
