package dev.lockstep.threads.process;

import dev.lockstep.threads.substitution.Replaces;
import java.awt.GraphicsEnvironment;
import java.nio.channels.Channel;
import jdk.jfr.FlightRecorder;
import org.jspecify.annotations.Nullable;

/** Answers a guest that asks whether its process has a feature that is not simulated. */
public final class AbsentFeatures {
    private AbsentFeatures() {}

    @Replaces(System.class)
    public static @Nullable Channel inheritedChannel() {
        return null;
    }

    @Replaces(GraphicsEnvironment.class)
    public static boolean isHeadless() {
        return true;
    }

    @Replaces(FlightRecorder.class)
    public static boolean isAvailable() {
        return false;
    }
}
