package dev.lockstep.threads.scheduler;

/**
 * Access to a package of the JDK for the code on the class path.
 *
 * @param isOpen whether it includes deep reflection, as {@code --add-opens} does
 */
public record PackageAccess(String module, String packageName, boolean isOpen) {
    /** Returns whether the running JDK has this package. */
    public boolean exists() {
        return ModuleLayer.boot()
                .findModule(module)
                .filter(found -> found.getPackages().contains(packageName))
                .isPresent();
    }

    /** Returns the JVM option that grants this access. */
    public String option() {
        return (isOpen ? "--add-opens=" : "--add-exports=") + module + "/" + packageName + "=ALL-UNNAMED";
    }
}
