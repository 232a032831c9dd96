package dev.lockstep.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.lockstep.data.LockstepMapper;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.ObjectNode;

class ModelSettingsTest {

    sealed interface Weather extends LinkModel {}

    record Rain(double share) implements Weather {}

    record Clear() implements Weather {}

    record Maybe(Optional<Duration> value) implements LinkModel {}

    record Daily(List<LocalTime> value) implements LinkModel {}

    record Bits(BitSet value) implements LinkModel {}

    /** Like Guava's collections, it has no constructor that Jackson can call. */
    static final class Pair extends ArrayList<Integer> {
        Pair(int first, int second) {
            super(List.of(first, second));
        }
    }

    record Paired(Pair value) implements LinkModel {}

    record Wrapping(LinkModel value) implements LinkModel {}

    record Computed(LongUnaryOperator value) implements LinkModel {}

    record ByTime(Map<Duration, Integer> value) implements LinkModel {}

    record Nested(Maybe value) implements LinkModel {}

    record Rainy(Rain value) implements LinkModel {}

    /** Jackson handles a UUID, although it is not listed as supported. */
    record Forecast(Map<Integer, List<Weather>> days, UUID id) implements LinkModel {}

    static Stream<Arguments> unsupported() {
        return Stream.of(
                arguments(new Maybe(Optional.empty()), "1s", "value (Optional<Duration>)"),
                arguments(new Daily(List.of(LocalTime.NOON)), "['12:00']", "value (List<LocalTime>)"),
                arguments(new Bits(new BitSet()), "[1]", "value (BitSet)"),
                arguments(new Paired(new Pair(1, 2)), "[1]", "value (Pair)"),
                arguments(new Wrapping(new Clear()), "{}", "value (LinkModel)"),
                arguments(new Computed(nanos -> nanos), "1", "value (LongUnaryOperator)"),
                arguments(new ByTime(Map.of(Duration.ZERO, 1)), "{0s: 1}", "value (Map<Duration, Integer>)"),
                arguments(new Nested(new Maybe(Optional.empty())), "{value: 1s}", "value.value (Optional<Duration>)"));
    }

    @ParameterizedTest
    @MethodSource("unsupported")
    void anUnsupportedTypeGetsTheSameErrorInJavaAndInAFile(LinkModel model, String value, String component) {
        String message = "network.model.settings." + component + " in "
                + model.getClass().getName() + " must have a supported type: numbers,";

        assertThatIllegalArgumentException()
                .isThrownBy(() -> CustomLinkModel.of(model))
                .withMessageStartingWith(message);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(model.getClass(), "value: " + value))
                .withMessageStartingWith(message);
    }

    @Test
    void aRecordOfASealedInterfaceIsAModelOrASetting() {
        for (LinkModel model : List.of(
                new Rain(0.1),
                new Clear(),
                new Forecast(Map.of(1, List.of(new Rain(1), new Clear())), new UUID(1, 2)))) {
            assertThat(CustomLinkModel.of(model).withSortedSets().create()).isEqualTo(model);
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> CustomLinkModel.of(new Rainy(new Rain(1))))
                .withMessageContaining("settings.value (Rain; declare it as Weather)");
    }

    @Test
    void aMistakeInAFileIsNotBlamedOnAType() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(Forecast.class, "dais: {}"))
                .withMessageContaining("did you mean days?");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(Forecast.class, "days: 3"))
                .withMessageContaining("settings.days=3 must be an object");
    }

    private static LinkModel read(Class<?> type, String settings) {
        return new CustomLinkModel(
                        type.getName(), (ObjectNode) LockstepMapper.yaml().readTree(settings))
                .create();
    }
}
