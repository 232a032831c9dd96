package dev.lockstep.threads.process;

import static dev.lockstep.node.RuntimeFeature.COMPLETE_JDK;

import dev.lockstep.threads.substitution.Replaces;
import java.awt.GraphicsEnvironment;
import java.nio.channels.Channel;
import jdk.jfr.FlightRecorder;
import org.jspecify.annotations.Nullable;

/** Answers a guest that asks whether its process has a feature that is not simulated. */
public final class AbsentFeatures {
    private AbsentFeatures() {}

    @Replaces(value = System.class, since = COMPLETE_JDK)
    public static @Nullable Channel inheritedChannel() {
        return null;
    }

    @Replaces(value = GraphicsEnvironment.class, since = COMPLETE_JDK)
    public static boolean isHeadless() {
        return true;
    }

    @Replaces(value = FlightRecorder.class, since = COMPLETE_JDK)
    public static boolean isAvailable() {
        return false;
    }
}
