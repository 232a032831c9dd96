package dev.lockstep.zoo;

import dev.lockstep.data.LockstepMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The mutants of one protocol.
 *
 * @param protocol its name
 * @param habitats scenarios in which they are looked for, in turn
 * @param mutants all of them
 */
record Species(String protocol, List<Habitat> habitats, List<Mutant> mutants) {

    private static final List<String> PROTOCOLS =
            List.of("raft", "pbft", "swim", "anti-entropy", "rumor", "broadcast", "gossipsub");

    /** Copies the lists. */
    Species {
        habitats = List.copyOf(habitats);
        mutants = List.copyOf(mutants);
    }

    /** The whole zoo. */
    static List<Species> all() {
        return PROTOCOLS.stream().map(Species::read).toList();
    }

    /** The protocols that have a file {@code PROTOCOL.yaml} in a directory, with its mutants instead of their own. */
    static List<Species> in(Path directory) throws IOException {
        List<Species> found = new ArrayList<>();
        for (String protocol : PROTOCOLS) {
            Path file = directory.resolve(protocol + ".yaml");
            if (Files.exists(file)) {
                JsonNode tree = LockstepMapper.yaml().readTree(Files.readString(file));
                found.add(new Species(protocol, read(protocol).habitats, list(tree, "mutants", Mutant.class)));
            }
        }
        return found;
    }

    private static Species read(String protocol) {
        try (InputStream file = Objects.requireNonNull(Species.class.getResourceAsStream(protocol + ".yaml"))) {
            JsonNode tree = LockstepMapper.yaml().readTree(new String(file.readAllBytes(), StandardCharsets.UTF_8));
            return new Species(protocol, list(tree, "habitats", Habitat.class), list(tree, "mutants", Mutant.class));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static <T> List<T> list(JsonNode tree, String field, Class<T> type) {
        return Stream.iterate(0, i -> i < tree.path(field).size(), i -> i + 1)
                .map(i -> LockstepMapper.json().bind(tree.path(field).get(i), type))
                .toList();
    }
}
