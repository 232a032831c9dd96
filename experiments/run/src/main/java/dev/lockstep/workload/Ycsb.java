package dev.lockstep.workload;

import dev.lockstep.data.ByteSize;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The YCSB core workloads (Cooper et al., "Benchmarking cloud serving systems with YCSB", SoCC 2010, table 2): 1,000
 * preloaded records of ten 100-byte fields.
 *
 * <p>Two workloads are approximated with single-key operations. Workload E scans up to 100 records, but a scan here
 * reads one key, so the mix matches and the cost does not. The read-modify-write of workload F is an atomic
 * compare-and-set here.
 */
final class Ycsb {

    private static final int RECORDS = 1_000;
    private static final double SKEW = 0.99;
    private static final ByteSize RECORD_SIZE = new ByteSize(1_000);

    private static final WriteMix UPDATES = WriteMix.defaults();
    private static final WriteMix INSERTS = new WriteMix(0, 0, 0, 0, 1);
    private static final WriteMix MODIFICATIONS = new WriteMix(0, 0, 1, 0);
    private static final OperationMix E = mix(KeyChoice.ZIPFIAN, 0.95, INSERTS);

    private Ycsb() {}

    static SortedMap<String, OperationMix> mixes() {
        SortedMap<String, OperationMix> mixes = new TreeMap<>();
        mixes.put("YCSB_A", mix(KeyChoice.ZIPFIAN, 0.5, UPDATES));
        mixes.put("YCSB_B", mix(KeyChoice.ZIPFIAN, 0.95, UPDATES));
        mixes.put("YCSB_C", mix(KeyChoice.ZIPFIAN, 1, UPDATES));
        mixes.put("YCSB_D", mix(KeyChoice.LATEST, 0.95, INSERTS));
        mixes.put("YCSB_E", E);
        mixes.put("YCSB_F", mix(KeyChoice.ZIPFIAN, 0.5, MODIFICATIONS));
        return mixes;
    }

    /** Returns the ways in which a mix falls short of the core workload that it resembles. */
    static List<String> notes(OperationMix operations) {
        return Stream.concat(scanNotes(operations).stream(), preloadNotes(operations))
                .toList();
    }

    /** Returns a warning if the mix has the operations of workload E, whatever the number, skew and size of its records. */
    static List<String> scanNotes(OperationMix operations) {
        boolean isE = operations.keys().choice() == E.keys().choice()
                && operations.readShare() == E.readShare()
                && operations.writes().equals(E.writes());
        return isE
                ? List.of("each scan of YCSB_E reads one record here, but 1 to 100 in YCSB, so its cost is understated")
                : List.of();
    }

    /** Returns a warning if the mix equals a preset except that it is not preloaded. */
    private static Stream<String> preloadNotes(OperationMix operations) {
        return mixes().entrySet().stream()
                .filter(preset -> preset.getValue().withPreloaded(false).equals(operations))
                .map(preset -> "the operations are those of " + preset.getKey()
                        + " without preloaded: true, so the store begins empty unless the scenario sets preload");
    }

    private static OperationMix mix(KeyChoice choice, double readShare, WriteMix writes) {
        return new OperationMix(
                new Keys(RECORDS, choice, SKEW), readShare, writes, new ValueSize.Fixed(RECORD_SIZE), true);
    }
}
