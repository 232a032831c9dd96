package dev.lockstep.threads.scheduler;

import java.lang.StackWalker.StackFrame;
import java.util.regex.Pattern;

/**
 * Detects whether the running thread is in a callback from JDK code that may hold a lock. Preempting it under a real
 * monitor would block the carrier of the next thread, or pin its continuation. The answer depends only on the visible
 * frames, so it is the same with either kind of {@link Stacks}.
 */
final class CriticalSections {
    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** The real JDK classes that are known to call back without a lock. Any other one may hold a real monitor. */
    private static final Pattern LOCK_FREE = Pattern.compile("java\\.util\\.(stream|function|concurrent\\.atomic)\\..*"
            + "|java\\.util\\.(Optional\\w*|Iterator|Collection|List|Map|Spliterators?|Arrays|Array(List|Deque)"
            + "|Linked\\w+|Tree\\w+|Hash(Map|Set)|Abstract\\w+|ImmutableCollections|concurrent\\.ConcurrentMap)(\\$.*)?"
            + "|java\\.util\\.Collections\\$Unmodifiable.*|java\\.lang\\.Iterable"
            + "|java\\.security\\.AccessController|javax\\.security\\.auth\\.Subject");

    /** The copied collections that call back under their simulated lock. */
    private static final Pattern LOCKING = Pattern.compile(
            Pattern.quote(CallSites.COPY_PREFIX)
                    + ".*(\\.ConcurrentHashMap|\\.Hashtable|\\$Synchronized\\w+|\\.CopyOnWrite\\w+|(Blocking|Delay|DelayedWork)(Queue|Deque))");

    private static final ClassValue<Boolean> MAY_HOLD_LOCK = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            ClassLoader loader = type.getClassLoader();
            boolean isReal = loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
            return isReal
                    ? !LOCK_FREE.matcher(type.getName()).matches()
                    : LOCKING.matcher(type.getName()).matches();
        }
    };

    private CriticalSections() {}

    static boolean containCaller() {
        if (ClassLoading.isInProgress()) {
            return true;
        }
        return WALKER.walk(frames -> frames.filter(frame -> isBottom(frame) || mayHoldLock(frame))
                .findFirst()
                .filter(frame -> !isBottom(frame))
                .isPresent());
    }

    private static boolean mayHoldLock(StackFrame frame) {
        return MAY_HOLD_LOCK.get(frame.getDeclaringClass());
    }

    /** The frames below this one belong to the carrier or the host. */
    private static boolean isBottom(StackFrame frame) {
        return frame.getDeclaringClass() == GuestThread.class
                && frame.getMethodName().equals("execute");
    }
}
