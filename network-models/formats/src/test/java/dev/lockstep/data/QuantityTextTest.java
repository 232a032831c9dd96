package dev.lockstep.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QuantityTextTest {

    @Test
    void sizesAndRatesAreWrittenInTheLargestUnitThatIsWhole() {
        assertThat(new ByteSize(65_536)).hasToString("64KiB");
        assertThat(new ByteSize(1_000_000)).hasToString("1MB");
        assertThat(new ByteSize(66)).hasToString("66B");
        assertThat(new BitRate(1_500_000_000)).hasToString("1500Mbps");
        assertThat(ByteSize.parse("1.5KiB")).isEqualTo(new ByteSize(1_536));
    }

    @Property(seed = "1")
    void everySizeAndRateComesBackFromItsText(@ForAll @LongRange(min = 1) long amount) {
        assertThat(ByteSize.parse(new ByteSize(amount).toString()).bytes()).isEqualTo(amount);
        assertThat(BitRate.parse(new BitRate(amount).toString()).bitsPerSecond())
                .isEqualTo(amount);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "64KiB | 65536",
                "64 KiB | 65536",
                "' 1.5\u00a0GB ' | 1500000000",
                "1500 | 1500",
                "1_500B | 1500",
                "20 bytes | 20"
            })
    void sizesAreReadAsPeopleWriteThem(String text, long bytes) {
        assertThat(ByteSize.parse(text).bytes()).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1 Gbps | 1000000000",
                "1Gbit/s | 1000000000",
                "100 Mb/s | 100000000",
                "100 MB/s | 800000000",
                "1 MiB/s | 8388608",
                "1.5kbps | 1500"
            })
    void ratesAreReadAsPeopleWriteThem(String text, long bitsPerSecond) {
        assertThat(BitRate.parse(text).bitsPerSecond()).isEqualTo(bitsPerSecond);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "64kib | 64KiB",
                "64k | 64kB or 64KiB",
                "64KB | 64kB or 64KiB",
                "5m | 5MB or 5MiB",
                "1,5MB | 1.5MB or 15MB",
                "0,5MB | 0.5MB",
            })
    void aSizeThatMayBeTwoIsRefusedWithBoth(String text, String spellings) {
        assertThatThrownBy(() -> ByteSize.parse(text))
                .hasMessage("bytes=" + text + " must be a number of bytes with a unit B, kB, MB, GB, KiB, MiB or GiB,"
                        + " such as 64KiB; write " + spellings);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1000 | 1000bps",
                "1 gbps | 1Gbps (in tc, gbps means gigabytes per second: for that, write 1GB/s)",
                "10MBps | 10Mbps or 10MB/s",
                "5M | 5Mbps or 5MB/s"
            })
    void aRateThatMayBeTwoIsRefusedWithBoth(String text, String spellings) {
        assertThatThrownBy(() -> BitRate.parse(text))
                .hasMessage("rate=" + text
                        + " must be a rate with a unit bps, kbps, Mbps or Gbps, such as 1Gbps; write " + spellings);
    }

    @Test
    void whatIsNoWholeAmountIsRefused() {
        assertThatThrownBy(() -> ByteSize.parse("0.5B")).hasMessageContaining("integer number of B");
        assertThatThrownBy(() -> ByteSize.parse("many")).hasMessageEndingWith("such as 64KiB");
        assertThatThrownBy(() -> BitRate.parse("0bps")).hasMessage("rate=0bps must be at least 1bps");
    }
}
