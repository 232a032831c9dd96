package dev.lockstep.scenario;

import dev.lockstep.data.Default;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The period in which a fault was in effect, or the reason why it had no effect.
 *
 * @param fault a one-line description of the fault, with node ids instead of roles if it has begun
 * @param fromSeconds the time at which it began, since the start of the run
 * @param untilSeconds the time at which it ended, at the latest the end of the run; equal to {@code fromSeconds} if it
 *     had no effect
 * @param noEffect null if the fault had an effect, and in results stored by versions without this field
 */
public record FaultWindow(
        String fault,
        double fromSeconds,
        double untilSeconds,
        @Nullable NoEffect noEffect) {

    /**
     * The reason why a fault had no effect.
     *
     * @param reason a human-readable clause
     * @param planned the description of the fault before its roles were resolved, which identifies it across seeds
     * @param generated whether the fault was generated from the seed instead of listed in the scenario
     * @param kind how far the fault got
     */
    public record NoEffect(
            String reason,
            String planned,
            boolean generated,
            @Default("HARMLESS") Kind kind) {

        /** How far a fault without effect got. */
        public enum Kind {
            /** It never began, because no node had its role. */
            ROLE_VACANT,
            /** It is a trigger that was armed, and injected nothing. */
            NOT_TRIGGERED,
            /** The run ended before its time. */
            NOT_REACHED,
            /** It found nothing to act on, like the crash of a node that is down. */
            HARMLESS
        }

        /** Creates the reason of a fault that found nothing to act on. */
        public NoEffect(String reason, String planned, boolean generated) {
            this(reason, planned, generated, Kind.HARMLESS);
        }
    }

    /** Creates the window of a fault that had an effect. */
    public FaultWindow(String fault, double fromSeconds, double untilSeconds) {
        this(fault, fromSeconds, untilSeconds, null);
    }

    /** Returns whether the fault affected any node or message, even if the protocol tolerated it. */
    public boolean hadEffect() {
        return noEffect == null;
    }

    /** Returns the windows of the faults that had an effect. */
    public static List<FaultWindow> effective(List<FaultWindow> faults) {
        return faults.stream().filter(FaultWindow::hadEffect).toList();
    }
}
