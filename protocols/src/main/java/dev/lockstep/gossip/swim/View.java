package dev.lockstep.gossip.swim;

import static dev.lockstep.node.NodeAssertions.checkAtMost;

/**
 * One member's membership list, with the precedence rules of §4.2. A higher incarnation wins; within an incarnation,
 * dead overrides suspect, which overrides alive. A dead member becomes alive again with a higher incarnation, so that a
 * partitioned or restarted member can return.
 *
 * <p>Only differences from the initial membership are stored, in an open-addressed hash table.
 */
final class View {

    private static final int INITIAL_CAPACITY = 8;
    private static final int STATUS_BITS = 2;
    private static final int STATUS_MASK = (1 << STATUS_BITS) - 1;

    private final int self;
    private final int initialGroupSize;
    /**
     * Each slot holds {@code member + 1} in the high half, and the incarnation and status in the low half. 0 marks an
     * empty slot.
     */
    private long[] slots = new long[INITIAL_CAPACITY];

    private int size;
    private int present;
    private int dead;

    View(int self, int initialGroupSize) {
        this.self = self;
        this.initialGroupSize = initialGroupSize;
        this.present = initialGroupSize;
    }

    Status status(int member) {
        return Status.of(entry(member) & STATUS_MASK);
    }

    int incarnation(int member) {
        return entry(member) >>> STATUS_BITS;
    }

    /** Returns the number of alive or suspect members, including this node if it is a member. */
    int present() {
        return present;
    }

    /** Returns the number of dead members. */
    int dead() {
        return dead;
    }

    /** Returns whether an update with this status and incarnation takes precedence over the member's current entry. */
    boolean isOverridden(int member, Status status, int incarnation) {
        // Updates circulate in any order. If "alive" won at an equal incarnation, an old copy of it would cancel the
        // suspicion of a crashed member, or revive a dead one. A member that is suspected at incarnation 3 refutes
        // that with "alive" at 4, which late copies of the suspicion cannot override.
        int entry = entry(member);
        Status before = Status.of(entry & STATUS_MASK);
        int known = entry >>> STATUS_BITS;
        return switch (status) {
            case ALIVE -> incarnation > known;
            case SUSPECT -> before.isPresent() && (before == Status.ALIVE ? incarnation >= known : incarnation > known);
            case DEAD -> before.isPresent() && incarnation >= known;
            case LEFT -> before != Status.LEFT && incarnation >= known;
        };
    }

    /** Sets a member's entry without checking precedence. */
    void put(int member, Status status, int incarnation) {
        if (incarnation > Update.MAX_INCARNATION) {
            throw new IllegalStateException("incarnation " + incarnation + " of member " + member + " is too large");
        }
        Status before = status(member);
        present += (status.isPresent() ? 1 : 0) - (before.isPresent() ? 1 : 0);
        dead += (status == Status.DEAD ? 1 : 0) - (before == Status.DEAD ? 1 : 0);
        int slot = slot(member);
        if (slots[slot] == 0) {
            size++;
        }
        slots[slot] = (long) (member + 1) << Integer.SIZE | (incarnation << STATUS_BITS | status.ordinal());
        checkAtMost(0, present, "the number of members is not negative");
        checkAtMost(dead, size, "each dead member has an entry");
        // a load factor of at most 3/4 keeps probe sequences short
        if (size * 4 > slots.length * 3) {
            grow();
        }
    }

    /**
     * Returns all entries that differ from the initial membership. A view does not record who raised a suspicion, so
     * suspicions name no witness.
     */
    News toNews() {
        long[] updates = new long[size];
        int count = 0;
        for (long slot : slots) {
            if (slot != 0) {
                int member = (int) (slot >>> Integer.SIZE) - 1;
                int entry = (int) slot;
                Status status = Status.of(entry & STATUS_MASK);
                updates[count++] =
                        Update.of(member, status, entry >>> STATUS_BITS, status == Status.SUSPECT ? member : self);
            }
        }
        return News.of(updates);
    }

    /**
     * Returns distinct dead members.
     *
     * @param bits random bits that determine the selection
     * @param limit the maximum number to return
     */
    int[] sampleDead(long bits, int limit) {
        int[] found = new int[Math.min(limit, dead)];
        int start = (int) (bits >>> 1) & (slots.length - 1);
        int count = 0;
        for (int i = 0; count < found.length; i++) {
            long slot = slots[(start + i) & (slots.length - 1)];
            if (slot != 0 && ((int) slot & STATUS_MASK) == Status.DEAD.ordinal()) {
                found[count++] = (int) (slot >>> Integer.SIZE) - 1;
            }
        }
        return found;
    }

    private int entry(int member) {
        long found = slots[slot(member)];
        if (found != 0) {
            return (int) found;
        }
        return (member < initialGroupSize ? Status.ALIVE : Status.LEFT).ordinal();
    }

    private int slot(int member) {
        int mask = slots.length - 1;
        // Fibonacci hashing: ids are dense, so one multiplication spreads them well
        int slot = (int) (((member + 1) * 0x9E3779B97F4A7C15L) >>> Integer.SIZE) & mask;
        while (slots[slot] != 0 && (int) (slots[slot] >>> Integer.SIZE) != member + 1) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void grow() {
        long[] old = slots;
        slots = new long[old.length * 2];
        for (long entry : old) {
            if (entry != 0) {
                slots[slot((int) (entry >>> Integer.SIZE) - 1)] = entry;
            }
        }
    }
}
