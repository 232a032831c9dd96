package dev.lockstep.scenario.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.node.Payloads;
import dev.lockstep.protocol.Value;
import dev.lockstep.realtime.ValueCopier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** In this module, because it has Guava. */
class ValueCopierTest {

    private static final Value VALUE = new Value("v", 1000);

    record Declared(
            ImmutableList<Value> list,
            ImmutableSet<Value> set,
            ImmutableMap<String, Value> map,
            ArrayDeque<Value> queue) {}

    record Signed<T>(T content) {}

    static final class Mutable {
        Value value = VALUE;

        @Override
        public String toString() {
            return value.toString();
        }
    }

    @AfterEach
    void detach() {
        Payloads.attach(null);
    }

    static Stream<Object> messages() {
        ImmutableSortedMap<String, Value> descending =
                ImmutableSortedMap.copyOf(Map.of("a", VALUE, "b", VALUE), Comparator.reverseOrder());
        return Stream.of(
                List.of(Optional.of(VALUE)),
                Set.of(VALUE),
                Collections.unmodifiableMap(Map.of("k", VALUE)),
                new ConcurrentHashMap<>(Map.of("k", VALUE)),
                descending,
                new TreeMap<>(descending),
                new Mutable(),
                new Signed<>(List.of(new Signed<>(VALUE))),
                new Declared(
                        ImmutableList.of(VALUE),
                        ImmutableSet.of(VALUE),
                        ImmutableMap.of("k", VALUE),
                        new ArrayDeque<>(List.of(VALUE))));
    }

    private static List<Payloads.Copyable> valuesIn(Object message) {
        List<Payloads.Copyable> found = new ArrayList<>();
        ValueCopier finder = new ValueCopier(value -> {
            found.add(value);
            return value;
        });
        assertThat(finder.copy(message)).isSameAs(message);
        return found;
    }

    @ParameterizedTest
    @MethodSource("messages")
    void aCopyHasTheSameContentWithTheBytesOfItsReceiver(Object message) {
        Payloads.attach(new Payloads(300));
        Object copy = new ValueCopier(Payloads.Copyable::withOwnPayload).copy(message);

        assertThat(copy).hasToString(message.toString());
        assertThat(valuesIn(copy))
                .isNotEmpty()
                .allMatch(value -> Payloads.isOwner(300, value) && !Payloads.isOwner(44, value));
        assertThat(valuesIn(message)).allMatch(value -> value.payload() == null);
    }

    @Test
    void anAppendedValueHoldsItsBytesOnce() {
        Payloads.attach(new Payloads(0));
        Value part = new Value("v".repeat(5_000), 6_000);
        Value whole = part.append(part);

        assertThat(whole.payload()).hasSize(2_000);
        assertThat(whole.prefix().payload()).isNull();
    }
}
