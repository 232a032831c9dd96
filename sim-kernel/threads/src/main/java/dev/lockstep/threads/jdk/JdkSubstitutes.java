package dev.lockstep.threads.jdk;

import dev.lockstep.threads.jdk.rewritten.GuestCollections;
import dev.lockstep.threads.scheduler.GuestLockSupport;
import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.scheduler.GuestThreadGroup;
import dev.lockstep.threads.scheduler.GuestThreadLocal;
import java.util.List;

/** Lists the classes that carry substitution annotations, other than those of files and reflection. */
public final class JdkSubstitutes {
    /** The classes; their nested classes count too. */
    public static final List<Class<?>> CLASSES = List.of(
            GuestThread.class,
            GuestThreadGroup.class,
            GuestThreadLocal.class,
            GuestLockSupport.class,
            Waiting.class,
            Clocks.class,
            Randomness.class,
            IdentityHashes.class,
            References.class,
            ProcessCalls.class,
            SystemProperties.class,
            PropertiesFiles.class,
            Management.class,
            HostNames.class,
            Urls.class,
            Logging.class,
            Slf4jLoggers.class,
            GuestCollections.class);

    private JdkSubstitutes() {}
}
