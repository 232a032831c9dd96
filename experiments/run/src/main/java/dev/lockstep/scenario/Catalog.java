package dev.lockstep.scenario;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import tools.jackson.databind.node.JsonNodeFactory;

/** The named experiments on the class path, found through {@link ServiceLoader}. */
public final class Catalog {

    private Catalog() {}

    /** Returns all experiments, sorted by name. */
    public static List<CatalogEntry> all() {
        List<CatalogEntry> all = new ArrayList<>();
        ServiceLoader.load(CatalogEntry.class).forEach(all::add);
        all.sort(Comparator.comparing(CatalogEntry::name));
        return all;
    }

    /** Returns the experiment with this name or, registered or not, this class name; empty if there is none. */
    public static Optional<CatalogEntry> named(String name) {
        return all().stream()
                .filter(entry -> entry.name().equals(name))
                .findFirst()
                .or(() -> ofClass(name));
    }

    /** Returns the name that selects an experiment class: its short name if it alone is registered with that, or else its class name. */
    @Internal
    public static String nameOf(Class<?> type) {
        List<CatalogEntry> all = all();
        return all.stream()
                .filter(entry -> entry.getClass() == type)
                .map(CatalogEntry::name)
                .filter(name ->
                        all.stream().filter(entry -> entry.name().equals(name)).count() == 1)
                .findFirst()
                .orElse(type.getName());
    }

    /** Returns whether an entry is Lockstep's own, and not that of a plug-in. */
    @Internal
    public static boolean isBuiltIn(CatalogEntry entry) {
        return entry.getClass().getName().startsWith("dev.lockstep.");
    }

    /** Returns whether an experiment has no {@linkplain CatalogEntry#run procedure} of its own. */
    @Internal
    public static boolean runsOnlyItsScenario(CatalogEntry entry) {
        try {
            return entry.getClass().getMethod("run", ExperimentSession.class).isDefault();
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Optional<CatalogEntry> ofClass(String name) {
        Class<?> type;
        try {
            type = Class.forName(name, false, Thread.currentThread().getContextClassLoader());
        } catch (ClassNotFoundException | NoClassDefFoundError notAClass) {
            return Optional.empty();
        }
        if (!CatalogEntry.class.isAssignableFrom(type)) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    type.asSubclass(CatalogEntry.class).getConstructor().newInstance());
        } catch (InvocationTargetException | ExceptionInInitializerError e) {
            throw new InvalidInputException("the experiment " + name + " threw " + e.getCause(), e);
        } catch (ReflectiveOperationException e) {
            throw new InvalidInputException(
                    "scenario=" + name + " must be a public class with a public constructor without parameters", e);
        }
    }

    /** Returns an entry for the default scenario of the protocol with this name, or empty if there is none. */
    @Internal
    public static Optional<CatalogEntry> ofProtocol(String name) {
        return Protocols.all().stream()
                .filter(protocol -> protocol.name().equals(name))
                .findFirst()
                .map(protocol -> new Defaults(name, protocol.description()));
    }

    /** The default scenario, without the operations that the protocol does not support. */
    private record Defaults(String name, String description) implements CatalogEntry {

        @Override
        public Scenario scenario() {
            // binding reports a rejection by the protocol as invalid input
            return ScenarioTree.of(JsonNodeFactory.instance
                            .objectNode()
                            .put("name", name)
                            .put("protocol", name))
                    .bind();
        }
    }
}
