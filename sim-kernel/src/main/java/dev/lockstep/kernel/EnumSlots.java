package dev.lockstep.kernel;

import java.util.Arrays;

/**
 * Gives each node a run of slots, one per constant of the enum that the node uses, when it first uses one. Costs four
 * bytes a node, and nothing for nodes that use none.
 */
final class EnumSlots {

    private static final int NONE = -1;

    private final String what;
    private Object[][] constantsOfKind = {};
    private int[] firstSlot = new int[0];
    private byte[] kindOfNode = new byte[0];
    private int slots;

    EnumSlots(String what) {
        this.what = what;
    }

    /** Slots for other nodes of the same run. The arrays by node are shared, so that a partition costs nothing per node. */
    EnumSlots sibling() {
        EnumSlots sibling = new EnumSlots(what);
        sibling.firstSlot = firstSlot;
        sibling.kindOfNode = kindOfNode;
        return sibling;
    }

    /** Number of slots given out. */
    int size() {
        return slots;
    }

    void ensureNodes(int nodes) {
        if (nodes > firstSlot.length) {
            int old = firstSlot.length;
            int capacity = Math.max(nodes, old * 2);
            firstSlot = Arrays.copyOf(firstSlot, capacity);
            Arrays.fill(firstSlot, old, capacity, NONE);
            kindOfNode = Arrays.copyOf(kindOfNode, capacity);
        }
    }

    /** First slot of a node, or -1 if it has none yet. */
    int firstSlot(int node) {
        return firstSlot[node];
    }

    /** Reads what is kept of a node; see {@link Prefetcher}. */
    long touch(int node) {
        return (long) firstSlot[node] + kind(node);
    }

    /** Number of slots of a node that has some. */
    int count(int node) {
        return constantsOfKind[kind(node)].length;
    }

    /** The enum constant of a slot of this node. */
    Object constant(int node, int slot) {
        return constantsOfKind[kind(node)][slot - firstSlot[node]];
    }

    /** The slot of this constant at this node, or -1 if the node has no slots yet. */
    int find(int node, Object constant, int ordinal) {
        return firstSlot[node] == NONE ? NONE : claim(node, constant, ordinal);
    }

    /** The slot of this constant at this node; gives the node its slots if it has none. */
    int claim(int node, Object constant, int ordinal) {
        int first = firstSlot[node];
        if (first == NONE) {
            first = slots;
            kindOfNode[node] = (byte) kindOf(constant);
            firstSlot[node] = first;
            slots += count(node);
        }
        Object[] constants = constantsOfKind[kind(node)];
        if (ordinal >= constants.length || constants[ordinal] != constant) {
            throw ofAnotherEnum(node, constant, (Enum<?>) constants[0]);
        }
        return first + ordinal;
    }

    /** Where all nodes use one enum, that saves a cache miss. */
    private int kind(int node) {
        return constantsOfKind.length <= 1 ? 0 : kindOfNode[node];
    }

    private IllegalArgumentException ofAnotherEnum(int node, Object constant, Enum<?> used) {
        return new IllegalArgumentException(what + "=" + constant + " at node " + node + " must be a constant of "
                + used.getDeclaringClass().getName() + ", because a node may use only one enum");
    }

    private int kindOf(Object constant) {
        if (!(constant instanceof Enum<?> enumConstant)) {
            throw new IllegalArgumentException(what + "=" + constant + " must be an enum constant");
        }
        for (int kind = 0; kind < constantsOfKind.length; kind++) {
            Object[] constants = constantsOfKind[kind];
            if (enumConstant.ordinal() < constants.length && constants[enumConstant.ordinal()] == constant) {
                return kind;
            }
        }
        if (constantsOfKind.length > Byte.MAX_VALUE) {
            throw new IllegalArgumentException("at most 128 kinds of " + what + " in one run");
        }
        constantsOfKind = Arrays.copyOf(constantsOfKind, constantsOfKind.length + 1);
        constantsOfKind[constantsOfKind.length - 1] =
                enumConstant.getDeclaringClass().getEnumConstants();
        return constantsOfKind.length - 1;
    }
}
