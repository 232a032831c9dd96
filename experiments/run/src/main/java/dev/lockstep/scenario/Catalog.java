package dev.lockstep.scenario;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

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

    /** Returns the experiment with this name, or empty if there is none. */
    public static Optional<CatalogEntry> named(String name) {
        return all().stream().filter(entry -> entry.name().equals(name)).findFirst();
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
