package dev.lockstep.threads.defined;

import dev.lockstep.threads.substitution.Replaces;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.lang.module.ResolvedModule;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lets a guest inspect the JDK's modules. They are listed by name, because the JDK's order differs between JVMs. */
public final class Modules {
    private Modules() {}

    @Replaces(ModuleFinder.class)
    public static ModuleFinder ofSystem() {
        ModuleFinder system = ModuleFinder.ofSystem();
        return new ModuleFinder() {
            @Override
            public Optional<ModuleReference> find(String name) {
                return system.find(name);
            }

            @Override
            public Set<ModuleReference> findAll() {
                return sorted(system.findAll(), module -> module.descriptor().name());
            }
        };
    }

    @Replaces(ModuleLayer.class)
    public static Set<Module> modules(ModuleLayer layer) {
        return sorted(layer.modules(), Module::getName);
    }

    @Replaces(Configuration.class)
    public static Set<ResolvedModule> modules(Configuration configuration) {
        return sorted(configuration.modules(), ResolvedModule::name);
    }

    @Replaces(Module.class)
    public static Set<String> getPackages(Module module) {
        return sorted(module.getPackages(), Function.identity());
    }

    @Replaces(Class.class)
    public static @Nullable Class<?> forName(Module module, String name) {
        if (module.isNamed()) {
            return Class.forName(module, name);
        }
        try {
            Class<?> type = DefinedClasses.forName(name, false, module.getClassLoader());
            return type.getModule().equals(module) ? type : null;
        } catch (ClassNotFoundException absent) {
            return null;
        }
    }

    private static <T> Set<T> sorted(Set<T> elements, Function<T, String> name) {
        return Collections.unmodifiableSet(new LinkedHashSet<>(
                elements.stream().sorted(Comparator.comparing(name)).toList()));
    }
}
