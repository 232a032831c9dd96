package dev.lockstep.curves;

import dev.lockstep.curves.Parameter.Worse;

/** The networks and faults that curves of several protocols share, as assignments and as parameters. */
final class Conditions {
    static final String WAN = "network.latency=10ms";
    static final String DATAGRAMS = "network.ordering=DATAGRAM";
    static final String REGIONS = "network.topology={regions: {names: [us-east-1, us-west-2, eu-west-1]}}";

    static final Parameter JITTER = Parameter.of(
            "jitterMs",
            "network.latency",
            x -> "{uniform: {min: 1ms, max: " + Parameter.micros(1 + x) + "}}",
            0.1,
            50,
            Worse.HIGH);

    /** The round trip from two regions, which are 20 ms apart, to a third. */
    static final Parameter FAR_REGION = Parameter.of(
            "farRegionMs",
            "network.topology",
            x -> "{regions: {names: [a, b, c], csv: \"from,to,rtt_p50_ms,rtt_p90_ms\\na,b,20,22\\n"
                    + "a,c,X\\nb,c,X\\n\"}}".replace("X", x + "," + 1.1 * x),
            10,
            600,
            Worse.HIGH);

    static final Parameter CHURN_SESSION =
            Parameter.of("sessionSeconds", "churn.every", Conditions::exponential, 5, 100, Worse.LOW);
    static final Parameter CHURN_DOWNTIME =
            Parameter.of("downSeconds", "churn.lasts", Conditions::exponential, 0.2, 10, Worse.HIGH);

    private Conditions() {}

    /** Returns churn in which a node is down for a tenth as long as it is up. */
    static String churn(double fromSeconds, double sessionSeconds) {
        return "churn={from: " + fromSeconds + "s, every: " + exponential(sessionSeconds) + ", lasts: "
                + exponential(sessionSeconds / 10) + "}";
    }

    /** Returns the length of a fault, which is written without its braces and its {@code lasts}. */
    static Parameter lengthOf(String kind, String fields, double fromSeconds, double toSeconds) {
        return Parameter.of(
                "lastsSeconds",
                "faults",
                x -> "[{" + kind + ": {" + fields + ", lasts: " + Parameter.micros(x * 1e3) + "}}]",
                fromSeconds,
                toSeconds,
                Worse.HIGH);
    }

    static String fault(String kind, String fields) {
        return "faults=[{" + kind + ": {" + fields + "}}]";
    }

    private static String exponential(double meanSeconds) {
        return "{exponential: {mean: " + Parameter.micros(meanSeconds * 1e3) + "}}";
    }
}
