package dev.lockstep.fault;

import static dev.lockstep.fault.FaultText.at;
import static dev.lockstep.fault.FaultText.lasting;
import static dev.lockstep.fault.FaultText.name;
import static dev.lockstep.fault.FaultText.subject;
import static dev.lockstep.fault.FaultText.window;

import dev.lockstep.data.DurationText;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.Host;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.SyncedData;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The handlers of faults that make writes fail or damage synced data. */
final class DiskHandlers {

    private DiskHandlers() {}

    static final class DiskErrors extends FaultHandler<NodeFault.DiskErrors> {

        DiskErrors() {
            super(NodeFault.DiskErrors.class);
        }

        @Override
        Injection inject(NodeFault.DiskErrors fault, ActiveFault window, FaultInjector injector) {
            return injector.nodes().rejectWrites(fault.node().id());
        }

        @Override
        String text(NodeFault.DiskErrors fault) {
            return "disk errors of " + name(fault.node()) + window(fault);
        }

        @Override
        public String began(NodeFault.DiskErrors fault, Cluster cluster) {
            return "the disk of " + subject(fault.node(), cluster) + " has errors" + lasting(fault);
        }

        @Override
        public String ended(NodeFault.DiskErrors fault, Cluster cluster) {
            return "the disk of " + subject(fault.node(), cluster) + " works again";
        }
    }

    static final class DiskFull extends FaultHandler<NodeFault.DiskFull> {

        DiskFull() {
            super(NodeFault.DiskFull.class);
        }

        @Override
        Injection inject(NodeFault.DiskFull fault, ActiveFault window, FaultInjector injector) {
            return injector.nodes().rejectWrites(fault.node().id());
        }

        @Override
        String text(NodeFault.DiskFull fault) {
            return "full disk of " + name(fault.node()) + window(fault);
        }

        @Override
        public String began(NodeFault.DiskFull fault, Cluster cluster) {
            return "the disk of " + subject(fault.node(), cluster) + " is full" + lasting(fault);
        }

        @Override
        public String ended(NodeFault.DiskFull fault, Cluster cluster) {
            return "the disk of " + subject(fault.node(), cluster) + " has free space again";
        }
    }

    static final class DiskHang extends FaultHandler<NodeFault.DiskHang> {

        DiskHang() {
            super(NodeFault.DiskHang.class);
        }

        @Override
        void expect(NodeFault.DiskHang fault, FaultInjector injector) {
            candidates(fault.node(), injector.cluster()).forEach(injector.host()::expectDiskHang);
        }

        @Override
        Injection inject(NodeFault.DiskHang fault, ActiveFault window, FaultInjector injector) {
            return injector.nodes().hangDisk(fault.node().id());
        }

        @Override
        String text(NodeFault.DiskHang fault) {
            return "hung disk of " + name(fault.node()) + window(fault);
        }

        @Override
        public String began(NodeFault.DiskHang fault, Cluster cluster) {
            return "the disk of " + subject(fault.node(), cluster) + " hangs" + lasting(fault);
        }

        @Override
        public String ended(NodeFault.DiskHang fault, Cluster cluster) {
            return "the disk of " + subject(fault.node(), cluster) + " responds again";
        }
    }

    static final class RestoreBackup extends FaultHandler<DataFault.RestoreBackup> {

        RestoreBackup() {
            super(DataFault.RestoreBackup.class);
        }

        /**
         * Schedules the backup. For a role target every replica is backed up, since any of them may hold the role when
         * the fault begins.
         */
        @Override
        void prepare(DataFault.RestoreBackup fault, int index, FaultInjector injector) {
            Host host = injector.host();
            if (fault.backupTime().toNanos() < host.nowNanos()) {
                throw new IllegalArgumentException("fault=" + fault.text() + " must not need a backup from before now, "
                        + DurationText.formatNanos(host.nowNanos()));
            }
            int[] nodes = candidates(fault.node(), injector.cluster()).toArray();
            host.schedule(fault.backupTime().toNanos(), at -> {
                Map<Integer, SyncedData.Backup> byNode = new TreeMap<>();
                for (int node : nodes) {
                    byNode.put(node, host.syncedData(node).backup());
                    host.publish(node, new NodeLifecycle.BackedUp());
                }
                injector.backups().put(index, byNode);
            });
        }

        @Override
        Injection inject(DataFault.RestoreBackup fault, ActiveFault window, FaultInjector injector) {
            int node = fault.node().id();
            Map<Integer, SyncedData.Backup> byNode = injector.backups().get(window.index());
            // with shuffled ties, a backup of age zero may not have been taken yet
            SyncedData.Backup backup = byNode == null
                    ? injector.host().syncedData(node).backup()
                    : Objects.requireNonNull(byNode.get(node));
            return alter(node, window, injector, data -> data.restore(backup));
        }

        @Override
        boolean mayLoseSyncedData(DataFault.RestoreBackup fault) {
            return true;
        }

        @Override
        String text(DataFault.RestoreBackup fault) {
            return "restore " + name(fault.node()) + at(fault) + " from a backup taken at "
                    + DurationText.format(fault.backupTime()) + restart(fault.window());
        }

        @Override
        public String began(DataFault.RestoreBackup fault, Cluster cluster) {
            return subject(fault.node(), cluster) + " is restored from a backup that is "
                    + DurationText.format(fault.at().minus(fault.backupTime())) + " old";
        }

        @Override
        public String ended(DataFault.RestoreBackup fault, Cluster cluster) {
            return "the downtime of " + subject(fault.node(), cluster) + " ends";
        }
    }

    static final class CorruptDisk extends FaultHandler<DataFault.CorruptDisk> {

        CorruptDisk() {
            super(DataFault.CorruptDisk.class);
        }

        @Override
        Injection inject(DataFault.CorruptDisk fault, ActiveFault window, FaultInjector injector) {
            int node = fault.node().id();
            SyncedData synced = injector.host().syncedData(node);
            long records = synced.logRecords();
            List<String> cells = synced.cells();
            String named = fault.cell();
            if (named == null ? records == 0 && cells.isEmpty() : !cells.contains(named)) {
                injector.lifecycle().cancel(window);
                return Injection.instant(
                        false,
                        named == null
                                ? "the node had no synced data"
                                : "the node had no synced cell " + named + "; it had " + sample(cells));
            }
            if (fault.recovery() == DataFault.Recovery.REFUSE) {
                return injector.nodes().crashVisibly(window, node, DiskFate.KEEP);
            }
            if (named == null && records > 0) {
                return alter(node, window, injector, data -> data.truncateLog(select(fault, records)));
            }
            String cell = named == null ? cells.get((int) select(fault, cells.size())) : named;
            return alter(node, window, injector, data -> data.discard(cell));
        }

        @Override
        boolean mayLoseSyncedData(DataFault.CorruptDisk fault) {
            return fault.recovery() == DataFault.Recovery.TRUNCATE;
        }

        @Override
        String text(DataFault.CorruptDisk fault) {
            return "corrupt " + part(fault) + " of " + name(fault.node()) + at(fault)
                    + (fault.position() == DataFault.CorruptDisk.MIDDLE
                            ? ""
                            : ", position " + FaultText.number(fault.position()))
                    + ", recovery " + fault.recovery() + restart(fault.window());
        }

        @Override
        public String began(DataFault.CorruptDisk fault, Cluster cluster) {
            return subject(fault.node(), cluster) + " finds its " + part(fault) + " corrupted and "
                    + (fault.recovery() == DataFault.Recovery.REFUSE ? "refuses to start" : "discards synced data");
        }

        @Override
        public String ended(DataFault.CorruptDisk fault, Cluster cluster) {
            return "the disk of " + subject(fault.node(), cluster) + " is repaired";
        }

        private static String part(DataFault.CorruptDisk fault) {
            return fault.cell() == null ? "disk" : "cell " + fault.cell();
        }

        private static long select(DataFault.CorruptDisk fault, long count) {
            return Math.min(count - 1, (long) (fault.position() * count));
        }

        private static String sample(List<String> cells) {
            int shown = 8;
            return cells.size() > shown ? cells.subList(0, shown) + " and more" : cells.toString();
        }
    }

    /** Returns the nodes of a target, or all replicas if it depends on a role. */
    private static IntStream candidates(NodeTarget target, Cluster cluster) {
        return MachineTargets.isUnresolved(target)
                ? IntStream.range(0, cluster.replicas())
                : MachineTargets.nodes(target, cluster).mapToInt(NodeTarget::id);
    }

    /** Kills the node if it is up, modifies its disk, and reports any data loss. */
    private static Injection alter(
            int node,
            ActiveFault window,
            FaultInjector injector,
            Function<SyncedData, NodeLifecycle.SyncedDataLost> change) {
        Injection crash = injector.nodes().crashVisibly(window, node, DiskFate.LOSE_UNSYNCED);
        NodeLifecycle.SyncedDataLost lost = change.apply(injector.host().syncedData(node));
        if (lost.logRecords() == 0 && lost.cells().isEmpty()) {
            return crash;
        }
        injector.entries().recordLoss(window, lost.text());
        injector.host().publish(node, lost);
        return new Injection(crash.undo(), () -> true, "");
    }

    private static String restart(@Nullable Duration after) {
        return after == null || after.isZero() ? "" : ", restart after " + DurationText.format(after);
    }
}
