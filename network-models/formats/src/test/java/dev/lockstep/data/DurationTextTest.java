package dev.lockstep.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DurationTextTest {

    @ParameterizedTest
    @CsvSource({
        "250us, 250000",
        "1.5ms, 1500000",
        "10s, 10000000000",
        "2m30s, 150000000000",
        "1h, 3600000000000",
        "0s, 0",
        "-200ms, -200000000",
        "1d2h, 93600000000000",
        "1ns, 1"
    })
    void whatIsCanonicalIsReadAndWrittenTheSame(String text, long nanos) {
        assertThat(DurationText.parseNanos(text)).isEqualTo(nanos);
        assertThat(DurationText.formatNanos(nanos)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "1500us, 1500000",
        "1.5h, 5400000000000",
        "10 s, 10000000000",
        "10sec, 10000000000",
        "10 Seconds, 10000000000",
        "500\u00b5s, 500000",
        "500\u03bcs, 500000",
        "5\u00a0ms, 5000000",
        "1 m 30 s, 90000000000",
        "1 minute 30 seconds, 90000000000",
        "1_000ms, 1000000000",
        "+5s, 5000000000",
        ".5s, 500000000",
        "PT10S, 10000000000",
        "pt1m30.5s, 90500000000",
        "0, 0"
    })
    void otherSpellingsAreReadToo(String text, long nanos) {
        assertThat(DurationText.parseNanos(text)).isEqualTo(nanos);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10 | 10s or 10ms",
                "-5 | -5s or -5ms",
                "10S | 10s",
                "5MS | 5ms",
                "10M | 10m or 10ms",
                "1:30 | 1m30s or 1h30m",
                "1,5s | 1.5s or 15s",
                "0,5s | 0.5s",
                "1,500ms | 1.500ms or 1500ms"
            })
    void aDurationThatMayBeTwoIsRefusedWithWhatMayBeMeant(String text, String spellings) {
        assertThatThrownBy(() -> DurationText.parse(text))
                .hasMessage("duration=" + text + " must be a duration with units ns, us, ms, s, m, h or d,"
                        + " such as 250us, 1.5ms or 2m30s; write " + spellings);
    }

    @Property(seed = "1")
    void everyDurationComesBackFromItsText(@ForAll @LongRange(min = -Long.MAX_VALUE) long nanos) {
        assertThat(DurationText.parseNanos(DurationText.formatNanos(nanos))).isEqualTo(nanos);
    }

    @Property(seed = "1")
    void everyShortDurationComesBackFromItsText(@ForAll @LongRange(max = 10_000_000_000L) long nanos) {
        assertThat(DurationText.parseNanos(DurationText.formatNanos(nanos))).isEqualTo(nanos);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5 parsecs", "ms", "1.5m30s", "-", "1e3s", "--5s", "P1M", "PT"})
    void whatIsNoDurationIsRefusedWithTheUnits(String text) {
        assertThatThrownBy(() -> DurationText.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("duration=" + text + " must be a duration with units ns, us, ms, s, m, h or d,"
                        + " such as 250us, 1.5ms or 2m30s");
    }

    @Test
    void unitsComeOnceAndLargerOnesFirst() {
        assertThatThrownBy(() -> DurationText.parse("30s2m"))
                .hasMessage("duration=30s2m must name larger units first, each once");
        assertThatThrownBy(() -> DurationText.parse("1s1s")).hasMessageContaining("each once");
    }

    @Test
    void whatIsFinerThanANanosecondOrTooLongIsRefused() {
        assertThatThrownBy(() -> DurationText.parse("0.5ns")).hasMessageContaining("integer number of nanoseconds");
        assertThatThrownBy(() -> DurationText.parse("200000d")).hasMessageContaining("at most 292 years");
    }

    @Test
    void durationsInAMessageBecomeReadable() {
        assertThat(DurationText.readable("a=PT2S must be below b=PT0.15S, not PT-1M-0.5S or PT1H"))
                .isEqualTo("a=2s must be below b=150ms, not -1m500ms or 1h");
        assertThat(DurationText.readable("OPTION=PT and PTX stay")).isEqualTo("OPTION=PT and PTX stay");
    }
}
