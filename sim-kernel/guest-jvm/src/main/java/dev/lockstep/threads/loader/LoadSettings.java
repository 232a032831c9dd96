package dev.lockstep.threads.loader;

import dev.lockstep.threads.scheduler.JdkInternals;
import dev.lockstep.threads.scheduler.PackageAccess;
import java.util.List;

/**
 * The settings that determine how a guest's classes are rewritten and defined. Only guests with equal settings share classes.
 *
 * @param access the packages of the JDK that the guest's JVM options export or open
 * @param assertions the guest's switches, of which the last one for a scope counts
 */
public record LoadSettings(List<PackageAccess> access, List<Assertions> assertions) {
    public static final LoadSettings DEFAULTS = new LoadSettings(List.of(), List.of());

    private static final String SUBPACKAGES = "...";

    /**
     * An {@code -ea} or {@code -da} option.
     *
     * @param scope a class, a package followed by three dots, or empty for the default
     */
    public record Assertions(String scope, boolean areEnabled) {}

    public LoadSettings {
        access = List.copyOf(access);
        assertions = List.copyOf(assertions);
    }

    /** Applies the JVM options to one loader of guest classes, before it defines any. Other loaders are unaffected. */
    public void applyTo(ClassLoader loader) {
        access.forEach(granted -> JdkInternals.grant(granted, loader.getUnnamedModule()));
        for (Assertions option : assertions) {
            String scope = option.scope;
            if (scope.isEmpty()) {
                loader.setDefaultAssertionStatus(option.areEnabled);
            } else if (scope.endsWith(SUBPACKAGES)) {
                String name = scope.substring(0, scope.length() - SUBPACKAGES.length());
                loader.setPackageAssertionStatus(name.isEmpty() ? null : name, option.areEnabled);
            } else {
                loader.setClassAssertionStatus(scope, option.areEnabled);
            }
        }
    }
}
