package dev.lockstep.recorded;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * A history of processes that use one compare-and-set register, in Jepsen's form, with the shape of what Jepsen records:
 * each operation takes effect at one moment between its lines, or never if nobody knows what became of it.
 */
final class MadeHistory {

    private final Random random;
    private final int values;
    private final double unknown;
    private final List<String> lines = new ArrayList<>();
    private final List<@Nullable Asked> processes = new ArrayList<>();
    /** What nobody knows of, and may still take effect. */
    private final List<Asked> late = new ArrayList<>();

    private int nextProcess;
    private @Nullable Integer register;
    private int lie;

    private MadeHistory(long seed, int processes, int values, double unknown, int lie) {
        this.random = new Random(seed);
        this.values = values;
        this.unknown = unknown;
        this.lie = lie;
        for (int i = 0; i < processes; i++) {
            this.processes.add(null);
        }
        nextProcess = processes;
    }

    /**
     * Makes a history.
     *
     * @param unknown share of writes of which nobody knows what became of them
     * @param lie number of the read, from 1, that gives a value which the register never has; 0 for none
     */
    static List<String> lines(long seed, int processes, int operations, int values, double unknown, int lie) {
        MadeHistory history = new MadeHistory(seed, processes, values, unknown, lie);
        for (int i = 0; i < 3 * operations; i++) {
            history.step(history.random.nextInt(processes));
        }
        return history.lines;
    }

    private void step(int slot) {
        if (!late.isEmpty() && random.nextInt(40) == 0) {
            takeEffect(late.remove(random.nextInt(late.size())));
        }
        Asked asked = processes.get(slot);
        if (asked == null) {
            begin(slot);
        } else if (!asked.done) {
            takeEffect(asked);
        } else {
            end(slot, asked);
        }
    }

    private void begin(int slot) {
        int kind = random.nextInt(3);
        int first = random.nextInt(values);
        int second = random.nextInt(values);
        String process = String.valueOf(slot < 0 ? 0 : slotName(slot));
        Asked asked = new Asked(process, kind, first, second);
        boolean isUnknown = kind > 0 && random.nextDouble() < unknown;
        add(asked, "invoke", kind == 0 ? "nil" : asked.argument());
        if (isUnknown) {
            late.add(asked);
            add(asked, "info", ":timed-out");
            names[slot] = nextProcess++;
        } else {
            processes.set(slot, asked);
        }
    }

    private final int[] names = new int[64];

    private int slotName(int slot) {
        return names[slot] == 0 ? slot : names[slot];
    }

    private void takeEffect(Asked asked) {
        asked.done = true;
        if (asked.kind == 0) {
            asked.read = register;
        } else if (asked.kind == 1) {
            register = asked.first;
        } else {
            asked.fits = Objects.equals(register, asked.first);
            register = asked.fits ? Integer.valueOf(asked.second) : register;
        }
    }

    private void end(int slot, Asked asked) {
        processes.set(slot, null);
        if (asked.kind == 0) {
            lie--;
            add(asked, "ok", lie == 0 ? "99" : asked.read == null ? "nil" : asked.read.toString());
        } else {
            add(asked, asked.fits ? "ok" : "fail", asked.argument());
        }
    }

    private void add(Asked asked, String type, String value) {
        String function = List.of("read", "write", "cas").get(asked.kind);
        lines.add("{:process " + asked.process + ", :type :" + type + ", :f :" + function + ", :value " + value + "}");
    }

    private static final class Asked {

        private final String process;
        private final int kind;
        private final int first;
        private final int second;
        private boolean done;
        private boolean fits = true;
        private @Nullable Integer read;

        Asked(String process, int kind, int first, int second) {
            this.process = process;
            this.kind = kind;
            this.first = first;
            this.second = second;
        }

        String argument() {
            return kind == 1 ? String.valueOf(first) : "[" + first + " " + second + "]";
        }
    }
}
