package dev.lockstep.kernel;

import dev.lockstep.machine.SharedDisk;
import dev.lockstep.protocol.Placement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The cores and the disk of each shared machine, by the id of a replica on it. Clients are on no machine. */
final class SharedMachines {

    private final MachineCores[] coresOf;
    private final SharedDisk[] diskOf;

    SharedMachines(Placement placement, int cores, int threads) {
        coresOf = new MachineCores[placement.replicas()];
        diskOf = new SharedDisk[placement.replicas()];
        int[] links = MachineCores.newLinks(placement.replicas(), threads);
        for (int machine = 0; machine < placement.machines(); machine++) {
            List<Integer> replicas = placement.replicasOn(machine);
            // a thread uses one core at a time
            MachineCores shared = new MachineCores(Math.min(cores, threads * replicas.size()), links, threads);
            SharedDisk disk = new SharedDisk(replicas.size());
            for (int replica : replicas) {
                coresOf[replica] = shared;
                diskOf[replica] = disk;
            }
        }
    }

    @Nullable
    MachineCores coresOf(int node) {
        return node < coresOf.length ? coresOf[node] : null;
    }

    @Nullable
    SharedDisk diskOf(int node) {
        return node < diskOf.length ? diskOf[node] : null;
    }
}
