package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.model.KeyValueModel;
import dev.lockstep.model.KeyValueModel.Cell;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Value;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.server.UnorderedWrites.MayLack;
import dev.lockstep.server.UnorderedWrites.Write;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

final class UnorderedWritesTest {

    private static final Cell ABSENT = new Cell(null);

    @Provide
    Arbitrary<List<Write>> writes() {
        Arbitrary<Value> values =
                Arbitraries.of(Value.of("a"), Value.of("b"), Value.of("ab"), Value.of(""), new Value("a", 3));
        Arbitrary<KeyValueOperation> operations = Combinators.combine(
                        Arbitraries.integers().between(0, 5), values)
                .as((kind, value) -> switch (kind) {
                    case 3 -> new KeyValueOperation.Put("k", value);
                    case 4 -> new KeyValueOperation.Delete("k");
                    default -> new KeyValueOperation.Append("k", value);
                });
        return Combinators.combine(operations, Arbitraries.of(true, false))
                .as((operation, isAcknowledged) -> new Write(operation, 0, isAcknowledged ? 1 : Long.MAX_VALUE))
                .list()
                .ofMaxSize(5);
    }

    @Property(seed = "1")
    void itAgreesWithTheModelInEveryOrder(
            @ForAll("writes") List<Write> writes, @ForAll("writes") List<Write> others, @ForAll boolean mayLag) {
        UnorderedWrites unordered = new UnorderedWrites();
        writes.forEach(unordered::add);
        Set<Cell> possible = results(ABSENT, writes, mayLag);
        Set<Cell> candidates = results(ABSENT, writes, true);
        candidates.addAll(results(ABSENT, others, true));

        for (Cell cell : candidates) {
            assertThat(unordered.explains(cell.value(), mayLag ? MayLack.ANY_WRITES : MayLack.OVERWRITTEN_WRITES))
                    .as("%s", cell)
                    .isEqualTo(possible.contains(cell) ? CheckStatus.PASSED : CheckStatus.FAILED);
        }
    }

    @Example
    void aRepeatedAppendIsFoundInALongValue() {
        UnorderedWrites unordered = new UnorderedWrites();
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 20_000; i++) {
            unordered.add(new Write(new KeyValueOperation.Append("k", Value.of(i + ";")), i, i));
            text.append(i).append(';');
        }

        assertThat(unordered.explains(Value.of(text.toString()), MayLack.OVERWRITTEN_WRITES))
                .isEqualTo(CheckStatus.PASSED);
        assertThat(unordered.explains(Value.of(text + "7;"), MayLack.OVERWRITTEN_WRITES))
                .isEqualTo(CheckStatus.FAILED);
    }

    @Example
    void inRealTimeAnOverwriteHidesOnlyEarlierAndConcurrentWrites() {
        UnorderedWrites writes = new UnorderedWrites();
        writes.add(new Write(new KeyValueOperation.Delete("k"), 0, 1));
        writes.add(new Write(new KeyValueOperation.Put("k", Value.of("a")), 2, 4));
        writes.add(new Write(new KeyValueOperation.Put("k", Value.of("b")), 3, 5));
        writes.add(new Write(new KeyValueOperation.Append("k", Value.of("c")), 6, 7));

        assertThat(writes.explains(null, MayLack.EARLIER_WRITES)).isEqualTo(CheckStatus.FAILED);
        assertThat(List.of("a", "b", "c", "ac", "bc"))
                .filteredOn(text -> writes.explains(Value.of(text), MayLack.EARLIER_WRITES) == CheckStatus.PASSED)
                .containsExactly("ac", "bc");
    }

    private static Set<Cell> results(Cell cell, List<Write> remaining, boolean mayLag) {
        Set<Cell> results = new HashSet<>();
        if (mayLag || remaining.stream().noneMatch(Write::isAcknowledged)) {
            results.add(cell);
        }
        for (Write write : remaining) {
            List<Write> rest = new ArrayList<>(remaining);
            rest.remove(write);
            results.addAll(results(new KeyValueModel().step(cell, write.operation(), null), rest, mayLag));
        }
        return results;
    }
}
