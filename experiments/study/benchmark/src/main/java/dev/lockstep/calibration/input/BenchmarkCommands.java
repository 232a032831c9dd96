package dev.lockstep.calibration.input;

/** The commands that collect the four points that determine most of an etcd cluster's costs. */
public final class BenchmarkCommands {

    /** The endpoint of the benchmarks. The shell computes it, so a transcript does not show its value. */
    static final String LEADER = "$LEADER";

    private BenchmarkCommands() {}

    /** Returns shell commands for etcd 3.5 to 3.7. {@link Measurements} reads a transcript of them and their output. */
    public static String text() {
        return """
                # The client URLs of all members
                ENDPOINTS=HOST1:2379,HOST2:2379,HOST3:2379
                # The member that is the leader and not a learner
                LEADER=$(etcdctl --endpoints=$ENDPOINTS endpoint status --cluster | grep -m1 ', true, false,' | cut -d, -f1)
                etcdctl --endpoints=$ENDPOINTS endpoint status --cluster
                # One serializable reader: network delay
                etcdctl --endpoints=$ENDPOINTS put lockstep 12345678
                benchmark --endpoints=$LEADER --precise range lockstep --consistency=s --total=20000
                # One writer: fsync
                benchmark --endpoints=$LEADER --precise put --val-size=256 --total=5000
                # Many writers: cost per request
                benchmark --endpoints=$LEADER --precise --conns=100 --clients=1000 put --val-size=256 --total=100000
                # One writer of large values: cost per byte
                benchmark --endpoints=$LEADER --precise put --val-size=1000000 --total=300
                """;
    }
}
