package dev.lockstep.peers;

import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * One measurement: consecutive runs of a case.
 *
 * @param cpuNanos the CPU time that the whole process used during the runs
 * @param jitMillis the time that the JIT compilers were active, which is small if the warm-up was long enough
 */
record Round(String caseName, long cpuNanos, long jitMillis, Work work) {

    /** Marks a round among other output of a JVM, such as warnings. */
    static final String PREFIX = "round\t";

    static Round parse(String line) {
        String[] fields = line.substring(PREFIX.length()).split("\t", -1);
        long[] counts = Stream.of(fields).skip(1).mapToLong(Long::parseLong).toArray();
        Work work = new Work(counts[2], counts[3], counts[4], counts[5], counts[6]);
        return new Round(fields[0], counts[0], counts[1], work);
    }

    String toLine() {
        return LongStream.of(
                        cpuNanos,
                        jitMillis,
                        work.operations(),
                        work.events(),
                        work.messages(),
                        work.entries(),
                        work.batches())
                .mapToObj(Long::toString)
                .collect(Collectors.joining("\t", PREFIX + caseName + "\t", ""));
    }

    double nanosPerOperation() {
        return (double) cpuNanos / work.operations();
    }

    double jitFraction() {
        return jitMillis * 1e6 / cpuNanos;
    }

    double nanosPerEvent() {
        return (double) cpuNanos / work.events();
    }
}
