package dev.lockstep.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.Inflater;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LatencyHistogramTest {

    /** A day. */
    private static final long LONGEST_NANOS = 86_400_000_000_000L;

    private static LatencyHistogram of(List<Long> nanos) {
        Histogram histogram = new Histogram(3);
        nanos.forEach(histogram::recordValue);
        return LatencyHistogram.of(histogram);
    }

    @Tag("ci")
    @Property(tries = 200, seed = "1")
    void itsTextHasAllOfIt(@ForAll List<@LongRange(max = LONGEST_NANOS) Long> nanos) {
        LatencyHistogram written = of(nanos);
        LatencyHistogram read = LatencyHistogram.parse(written.text());
        assertThat(read).isEqualTo(written);
        assertThat(read.summary()).isEqualTo(written.summary());
        assertThat(read.distribution()).isEqualTo(written.distribution());
        assertThat(read.text()).isEqualTo(written.text());
    }

    @Tag("full")
    @Property(tries = 200, seed = "1")
    void runsAddUpToTheOperationsOfAllInAnyOrder(
            @ForAll List<@LongRange(max = LONGEST_NANOS) Long> one,
            @ForAll List<@LongRange(max = LONGEST_NANOS) Long> other) {
        List<Long> all = new ArrayList<>(one);
        all.addAll(other);
        LatencyHistogram sum = LatencyHistogram.parse(of(one).text()).plus(of(other));
        assertThat(sum).isEqualTo(of(all));
        assertThat(sum.text()).isEqualTo(of(other).plus(of(one)).text()).isEqualTo(of(all).text());
    }

    /** Three operations of 1 ms and one of 9 ms, as the text was before it was compressed. */
    @Test
    void aTextThatIsNotCompressedIsRead() {
        LatencyHistogram expected = of(List.of(1_000_000L, 1_000_000L, 1_000_000L, 9_000_000L));
        assertThat(LatencyHistogram.parse("HISTEwAAAAcAAAAAAAAAAwAAAAAAAAABAAAAAACJX/8/8AAAAAAAAMGuAQbPMgI="))
                .isEqualTo(expected);
        // other languages' libraries know this beginning only
        assertThat(expected.text()).startsWith("HISTFAAA");
    }

    @Property(tries = 200, seed = "1")
    void zlibReadsWhatIsWritten(@ForAll byte[] bytes, @ForAll @IntRange(max = 40) int doublings) throws Exception {
        byte[] skewed = Arrays.copyOf(bytes, bytes.length + 1000 * doublings);
        for (byte[] some : List.of(bytes, skewed)) {
            Inflater inflater = new Inflater();
            inflater.setInput(ZlibWriter.deflate(some));
            byte[] read = new byte[some.length + 1];
            assertThat(inflater.inflate(read)).isEqualTo(some.length);
            assertThat(inflater.finished()).isTrue();
            assertThat(Arrays.copyOf(read, some.length)).isEqualTo(some);
            inflater.end();
        }
    }

    /** Each byte is twice as frequent as the one before, or nearly so: Huffman's codes alone would be longer than zlib allows. */
    @Test
    void codesAreNeverTooLong() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        long one = 1;
        long next = 1;
        for (int value = 0; value < 24; value++) {
            for (int i = 0; i < one; i++) {
                bytes.write(value);
            }
            long sum = one + next;
            one = next;
            next = sum;
        }
        Inflater inflater = new Inflater();
        inflater.setInput(ZlibWriter.deflate(bytes.toByteArray()));
        byte[] read = new byte[bytes.size()];
        inflater.inflate(read);
        assertThat(read).isEqualTo(bytes.toByteArray());
        inflater.end();
    }

    @Test
    void percentilesAreOfTheOperationsAndNotOfTheRuns() {
        LatencyHistogram fast = of(List.of(1_000_000L, 1_000_000L, 1_000_000L));
        LatencyHistogram slow = of(List.of(9_000_000L));
        LatencyHistogram both = LatencyHistogram.empty().plus(fast).plus(slow);
        assertThat(both.count()).isEqualTo(4);
        assertThat(both.percentileMillis(75)).isBetween(0.999, 1.001);
        assertThat(both.percentileMillis(76)).isBetween(8.991, 9.009);
        assertThat(fast.count()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "AAAA", "not base64", "HISTFAAAAA"})
    void whatIsNoHistogramIsRefused(String text) {
        assertThatThrownBy(() -> LatencyHistogram.parse(text))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageStartingWith("latencyHistogram=" + text + " must be an HdrHistogram");
    }

    @Test
    void aTextThatWasCutOffIsRefused() {
        String text = of(List.of(1L, 5_000L, 1_000_000L, 80_000_000L)).text();
        for (int length = 4; length < text.length() - 4; length += 4) {
            String cut = text.substring(0, length);
            assertThatThrownBy(() -> LatencyHistogram.parse(cut)).isInstanceOf(InvalidInputException.class);
        }
    }
}
