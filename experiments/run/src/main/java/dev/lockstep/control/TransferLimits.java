package dev.lockstep.control;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalInt;

/**
 * Limits leadership transfers to machines that may not be able to lead. A failed transfer stalls its group's writes
 * until it times out, and a machine that is up can still be isolated or far behind.
 *
 * <p>A machine that starts gets one transfer, and eight times as many in each window in which they succeed. When most
 * fail it gets none for a while, and then one again. A replica that failed, such as a learner, backs off by itself.
 */
final class TransferLimits {

    private static final int GROWTH = 8;
    private static final int MAX_ALLOWANCE = 1 << 20;
    private static final int MAX_BACKOFF_WINDOWS = 16;

    /** The windows for which a group stays in place after a request, so that clients find its new leader. */
    private static final int REST_WINDOWS = 3;

    private record Request(int group, int replica, int machine) {}

    private final List<Request> requests = new ArrayList<>();
    private final int[] allowance;
    private final int[] requested;
    private final Backoffs machines;
    private final Backoffs replicas;
    private final long[] groupRestsUntil;
    private BitSet up = new BitSet();
    private long windows;

    TransferLimits(Window first) {
        allowance = new int[first.machines()];
        requested = new int[first.machines()];
        machines = new Backoffs(first.machines());
        replicas = new Backoffs(first.groups() * first.replicasOf(0).size());
        groupRestsUntil = new long[first.groups()];
    }

    /** Begins a window: evaluates the requests of the previous one, and finds the machines that have started. */
    void update(Window window) {
        windows++;
        evaluateRequests(window);
        BitSet upNow = new BitSet();
        for (int replica = 0; replica < replicas.until.length; replica++) {
            if (window.isUp(replica)) {
                upNow.set(window.machineOf(replica));
            }
        }
        BitSet started = (BitSet) upNow.clone();
        started.andNot(up);
        started.stream().forEach(machine -> {
            allowance[machine] = 1;
            machines.reset(machine);
            // its replicas need a window to catch up
            machines.until[machine] = windows + 1;
        });
        up = upNow;
    }

    private void evaluateRequests(Window window) {
        int[] succeeded = new int[requested.length];
        for (Request request : requests) {
            if (window.leaderOf(request.group).equals(OptionalInt.of(request.replica))) {
                succeeded[request.machine]++;
                replicas.reset(request.replica);
            } else {
                replicas.fail(request.replica);
            }
        }
        for (int machine = 0; machine < requested.length; machine++) {
            if (2 * succeeded[machine] < requested[machine]) {
                allowance[machine] = 1;
                machines.fail(machine);
            } else if (requested[machine] > 0) {
                allowance[machine] = Math.min(MAX_ALLOWANCE, GROWTH * succeeded[machine]);
                machines.reset(machine);
            }
        }
        requests.clear();
        Arrays.fill(requested, 0);
    }

    boolean acceptsLeaders(int machine) {
        return up.get(machine) && windows >= machines.until[machine];
    }

    boolean allows(int group, int replica, int machine) {
        return windows >= groupRestsUntil[group]
                && windows >= replicas.until[replica]
                && acceptsLeaders(machine)
                && requested[machine] < allowance[machine];
    }

    /** Returns whether a leader may be moved to a replica in a hurry. A machine that leads other groups needs no trial. */
    boolean allowsUrgently(int replica, int machine, boolean leadsOthers) {
        return windows >= replicas.until[replica]
                && (leadsOthers || (acceptsLeaders(machine) && requested[machine] < allowance[machine]));
    }

    void requested(int group, int replica, int machine) {
        requests.add(new Request(group, replica, machine));
        requested[machine]++;
        groupRestsUntil[group] = windows + REST_WINDOWS;
    }

    /** Exponential backoff for each of a range of ids, in windows. */
    private final class Backoffs {

        final long[] until;
        private final int[] length;

        Backoffs(int ids) {
            until = new long[ids];
            length = new int[ids];
        }

        void fail(int id) {
            length[id] = Math.clamp(2 * length[id], 1, MAX_BACKOFF_WINDOWS);
            until[id] = windows + length[id];
        }

        void reset(int id) {
            length[id] = 0;
        }
    }
}
