package dev.lockstep.validation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.validation.Samples.Quantity;
import dev.lockstep.validation.Samples.Request;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the parts of the incident harness that need no real program. */
class IncidentTest {

    private static final long SECOND = 1_000_000_000;

    @Tag("ci")
    @ParameterizedTest
    @EnumSource(Incident.class)
    void everyIncidentIsPredicted(Incident incident) {
        Samples predicted = new IncidentPrediction(incident, "etcd-3.4", new Machine(1_000, 2_000)).simulate(1);

        assertThat(predicted.values())
                .containsOnlyKeys(Quantity.ELECTIONS, Quantity.LONGEST_OUTAGE, Quantity.FAILED_WRITES);
    }

    @Test
    void anOutageLastsUntilTheLoadEndsAndEarlierElectionsDoNotCount() {
        Samples samples = new Samples();
        List<Request> writes = List.of(
                new Request(10 * SECOND, 11 * SECOND, true),
                new Request(11 * SECOND, 13 * SECOND, false),
                new Request(12 * SECOND, 30 * SECOND, true));

        samples.addIncident(writes, List.of(SECOND, 12 * SECOND), 10 * SECOND, 15 * SECOND);

        assertThat(samples.of(Quantity.ELECTIONS)).containsExactly(1.0);
        assertThat(samples.of(Quantity.LONGEST_OUTAGE)).containsExactly(4_000.0);
        assertThat(samples.of(Quantity.FAILED_WRITES)).containsExactly(1.0);
    }

    @Test
    void electionsMustBeEqualAndTheOtherQuantitiesWithinAQuarter() {
        String rows = Comparison.incidentRows(Incident.OVERLOAD, "3.4.23", trial(5, 1_000, 0), trial(6, 1_250, 1));

        assertThat(rows.lines())
                .containsExactly(
                        "| overload | 3.4.23 | elections | 5.0 (5.0 to 5.0) | 1 | 6.0 (6.0 to 6.0) | 1 |  | missed |",
                        "| overload | 3.4.23 | longest outage, ms | 1,000 (1,000 to 1,000) | 1 | 1,250 (1,250 to 1,250) | 1 | +25.0 % | met |",
                        "| overload | 3.4.23 | failed writes | 0 (0 to 0) | 1 | 1 (1 to 1) | 1 |  | missed |");
    }

    @Test
    void savedTrialsArePredictedWithThePresetOfTheirVersionAndTheirMedianCosts(@TempDir Path directory)
            throws Exception {
        Samples samples = trial(1, 1_000, 10);
        samples.machines().addAll(List.of(new Machine(900, 20), new Machine(100, 30), new Machine(200, 10)));
        Path file = directory.resolve("trials.json");
        Validate.JSON.writeValue(file.toFile(), new IncidentRecording(Incident.DISK_STALL, "3.5.30", samples));

        assertThat(Validate.read(file, IncidentRecording.class).prediction())
                .isEqualTo(new IncidentPrediction(Incident.DISK_STALL, "etcd-3.5", new Machine(200, 20)));
    }

    @Test
    void aMemberSendsInOrderAtItsOwnRate() {
        Links links = new Links(2, 1_000);
        long now = System.nanoTime();

        assertThat(links.transmit(0, 1_000, now)).isEqualTo(now + SECOND);
        assertThat(links.transmit(0, 2_000, now)).isEqualTo(now + 3 * SECOND);
        assertThat(links.transmit(1, 1_000, now)).isEqualTo(now + SECOND);
    }

    @Test
    void aSenderIsRecognizedByItsWholePeerUrl() {
        List<String> peers = List.of("http://127.0.0.100:400", "http://127.0.0.100:4000");
        String request = "GET /raft/stream HTTP/1.1\r\nX-Peerurls: http://127.0.0.100:4000\r\n\r\n";

        assertThat(Links.sender(request.getBytes(ISO_8859_1), peers)).isEqualTo(1);
        assertThat(Links.sender("GET /raft/probing HTTP/1.1\r\n\r\n".getBytes(ISO_8859_1), peers))
                .isEqualTo(-1);
    }

    private static Samples trial(int elections, int outageMillis, int failedWrites) {
        Samples samples = new Samples();
        samples.add(Quantity.ELECTIONS, elections);
        samples.add(Quantity.LONGEST_OUTAGE, outageMillis);
        samples.add(Quantity.FAILED_WRITES, failedWrites);
        return samples;
    }
}
