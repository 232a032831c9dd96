package dev.lockstep.calibration.input;

/** The commands that collect the four points that determine most of an etcd cluster's costs. */
public final class BenchmarkCommands {

    private BenchmarkCommands() {}

    /** Returns shell commands. {@link Measurements} reads a transcript of them and their output. */
    public static String text() {
        return """
                # The client URLs of all members
                ENDPOINTS=HOST1:2379,HOST2:2379,HOST3:2379
                etcdctl --endpoints=$ENDPOINTS endpoint status --cluster
                # One serializable reader: network delay
                etcdctl --endpoints=$ENDPOINTS put lockstep 12345678
                benchmark --endpoints=$ENDPOINTS --target-leader --precise range lockstep --consistency=s --total=20000
                # One writer: fsync
                benchmark --endpoints=$ENDPOINTS --target-leader --precise put --val-size=256 --total=5000
                # Many writers: cost per request
                benchmark --endpoints=$ENDPOINTS --target-leader --precise --conns=100 --clients=1000 put --val-size=256 --total=100000
                # One writer of large values: cost per byte
                benchmark --endpoints=$ENDPOINTS --target-leader --precise put --val-size=1000000 --total=300
                """;
    }
}
