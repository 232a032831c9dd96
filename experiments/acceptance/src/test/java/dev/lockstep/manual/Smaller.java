package dev.lockstep.manual;

import java.util.List;

/**
 * Makes commands of the manual small enough for a test: what takes long gets fewer trials, seeds or seconds; what cannot run here is only
 * parsed.
 */
final class Smaller {

    /** A change of the command lines that begin with some text and have a piece that matches. */
    private record Change(String begin, String piece, String by) {}

    private static final List<Change> CHANGES = List.of(
            new Change("", "--trials \\d+", "--trials 1"),
            new Change("", "--seeds 1\\.\\.\\d+", "--seeds 1..2"),
            new Change("", "duration=[23]0s", "duration=6s"),
            new Change(
                    "run raft-across-regions$",
                    "$",
                    " --set duration=25s --set faults.0.crash.at=8s --set faults.1.oneWay.at=12s --set"
                            + " faults.2.degrade.at=18s"),
            new Change("sweep timeouts.yaml", "$", " --cells 3 --seeds 1..2 --set duration=18s"),
            new Change("run raft-across-regions --report", "$", " --set faults=[] --set duration=6s"),
            new Change("compare adaptive.yaml", "--seeds 101..300", "--seeds 1..2"),
            new Change("run three-regions", "$", " --set workload.openLoop.rate=50"),
            new Change("run queueing --set \"experiment.laws", "$", " --set experiment.arrivals=2000"),
            new Change("run queueing --set \"experiment.loads", "$", " --set experiment.arrivals=2000"),
            new Change(
                    "run rolling-restart.yaml",
                    "$",
                    " --set groups=10 --set nodes=30 --set clients=10 --set workload.openLoop.rate=10"),
            new Change(
                    "run hot-range",
                    "$",
                    " --set groups=10 --set nodes=30 --set clients=10 --set workload.openLoop.rate=100 --set duration=14s"),
            new Change("(run|sweep) raft-daily-load", "$", " --set duration=5s"),
            new Change("run raft-untuned", "duration=2m", "duration=8s"),
            new Change(
                    "run gossip-lifeguard",
                    "$",
                    " --set nodes=10 --set duration=20s --set experiment.stalled=[2] --set experiment.stallLasts=[8s]"),
            new Change("run gossip-swim$", "$", " --trials 1 --set experiment.largest=10 --set experiment.members=40"),
            new Change("run raft-(figure16|split-votes)$", "$", " --trials 1"),
            new Change(
                    "run raft-throughput",
                    "$",
                    " --set experiment.servers=[3] --set experiment.clients=[1] --set duration=2s"),
            new Change(
                    "saturate",
                    "$",
                    " --set costs.receiveMessage=2ms --set workload.openLoop.rate=100 --set duration=3s --seeds 1..2"
                            + " --precision 50%"),
            new Change(
                    "compare raft pbft",
                    "$",
                    " --seeds 1..2 --sizes 4 --set clients=2 --set workload.openLoop.rate=10 --set costs.receiveMessage=1ms --set pbft.options.clients.lanes=2"),
            new Change("diagnose", "$", " --seeds 1..2 --set duration=7s"),
            new Change(
                    "tune",
                    " --over .*",
                    " --over options.replication.maxBatchEntries=1..16 --over options.replication.pipelineEntries=1..16 --seeds 1..2 --set duration=6s"),
            new Change("bench --quick", "$", " --case raft-formation --seeds 1"),
            new Change("bench --growth", "$", " --condition calm --set nodes=2 --set duration=2s"),
            new Change("baseline save", "--duration \\d+s", "--duration 2s --seeds 1..2"),
            new Change("baseline save", "nodes=3,5$", "nodes=3,5 --seeds 1..2"),
            new Change("real", "20s", "2s --warm-up 200ms"),
            new Change("calibrate", "$", " --stage 200ms"),
            new Change("predict", " --set clients=400 .*", ""),
            // long and light enough for an election and some requests, also with costs that were measured on a busy
            // machine
            new Change("predict", "$", " --set workload.openLoop.rate=20 --set clients=4 --duration 4s --warm-up 0s"));

    /** Beginnings of command lines that are parsed and not run: they take long, end with Ctrl-C only, or name what a reader brings along. */
    private static final List<String> PARSED = List.of(
            "calibrate etcd-3.5 --measurements results.txt",
            "run yours.yaml",
            "run gossip-demers",
            "serve",
            "real raft-on-threads --duration 60s");

    private Smaller() {}

    /** Whether a command line is parsed and not run. */
    static boolean isParsedOnly(String text) {
        return PARSED.stream().anyMatch(text::startsWith);
    }

    /** Whether a command line is run, and without a change. */
    static boolean runsAsWritten(String text) {
        return !isParsedOnly(text) && command(text).equals(text);
    }

    /** The command line that is run in place of the one that the manual has. */
    static String command(String text) {
        String smaller = text;
        for (Change change : CHANGES) {
            if (text.matches(change.begin + ".*")) {
                smaller = smaller.replaceFirst(change.piece, change.by);
            }
        }
        return smaller;
    }
}
