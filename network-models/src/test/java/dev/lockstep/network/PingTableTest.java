package dev.lockstep.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.BitRate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PingTableTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Source,Target,Min,Avg,Max\na,b,1,70,99\n",
                "Source,SourceRegion,Target,TargetRegion,AvgLatency(us)\nhost1,a,host2,b,70000\n",
                "from,to,target,avg,p50\na,b,c,80,70\n",
            })
    void usesTheMeanIfThereIsNoMedian(String csv) {
        assertThat(RegionMatrix.parse("test", csv).medianRoundTrip("a", "b")).hasMillis(70);
    }

    @ParameterizedTest
    @CsvSource({
        "US East (N. Virginia) us-east-1, us-east-1",
        "us-east-1 US East (N. Virginia), US East (N. Virginia)",
        "us-east-1 (US East (N. Virginia)), us_east_1",
        "US East (N. Virginia) (us-east-1), us-east-1",
        "us-east-1, US East (N. Virginia) - us-east-1",
        "N. Virginia us-east-1, us-east-1",
        "us-central1: Iowa, Iowa",
        "East US (eastus), eastus",
    })
    void aHeadingMayHaveNameAndCode(String heading, String name) {
        String csv = "," + heading + ",b\n" + heading + ",1,70\nb,70,1\n";
        assertThat(RegionMatrix.parse("test", csv).medianRoundTrip(name, "b")).hasMillis(70);
    }

    @Test
    void twoSitesInOneRegionStayDistinct() {
        RegionMatrix matrix = RegionMatrix.parse("test", "from,to,rtt\nus-east-1 a,us-east-1 b,2\n");
        assertThat(matrix.regions()).hasSize(2);
        assertThatThrownBy(() -> matrix.medianRoundTrip("us-east-1", "us-east-1 b"))
                .hasMessageContaining("us-east-1");
    }

    @Test
    void theAdviceForALowerCaseRateMentionsTc() {
        assertThatThrownBy(() -> BitRate.parse("1mbps"))
                .hasMessageContainingAll("1Mbps", "in tc, mbps means megabytes", "1MB/s");
    }
}
