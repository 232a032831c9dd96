package dev.lockstep.network;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.random.Distribution;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The delays of a mesh in which each client is at the site of one replica. */
final class LocalClientDelays implements LinkDelays {
    private final LinkDelays remote;
    private final Distribution local;
    private final double localMeanNanos;
    private final int firstClient;

    /** The replica at the site of each client. */
    private final int[] sites;

    LocalClientDelays(LinkDelays remote, Distribution local, Cluster cluster, IntUnaryOperator siteOfClient) {
        this.remote = remote;
        this.local = local;
        this.localMeanNanos = local.mean();
        this.firstClient = cluster.replicas();
        this.sites =
                IntStream.range(firstClient, cluster.size()).map(siteOfClient).toArray();
    }

    @Override
    public Distribution between(int from, int to) {
        return isLocal(from, to) ? local : remote.between(from, to);
    }

    @Override
    public double meanNanos(int from, int to, long atNanos) {
        return isLocal(from, to) ? localMeanNanos : remote.meanNanos(from, to, atNanos);
    }

    @Override
    public double longestMeanNanos() {
        return Math.max(localMeanNanos, remote.longestMeanNanos());
    }

    @Override
    public List<Distribution> all() {
        return Stream.concat(remote.all().stream(), Stream.of(local)).toList();
    }

    private boolean isLocal(int from, int to) {
        int client = Math.max(from, to) - firstClient;
        return client >= 0 && sites[client] == Math.min(from, to);
    }
}
