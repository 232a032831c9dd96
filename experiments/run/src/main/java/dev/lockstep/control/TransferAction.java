package dev.lockstep.control;

import dev.lockstep.node.Internal;
import dev.lockstep.node.RecordClass;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.protocol.Protocol;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;

/** Finds the action with which a protocol transfers leadership: a record named {@value #NAME} with one {@code int}. */
@Internal
public final class TransferAction {

    private static final String NAME = "TransferLeadership";

    private TransferAction() {}

    /**
     * Returns the action that makes a replica the leader.
     *
     * @param replica an id relative to its group
     * @throws IllegalArgumentException if the protocol has no such action
     */
    public static AdministrativeAction to(int replica, Protocol<?> protocol) {
        Class<?> family = protocol.actions();
        for (Class<?> action :
                family == null || !family.isSealed() ? new Class<?>[0] : family.getPermittedSubclasses()) {
            if (action.isRecord()
                    && action.getSimpleName().equals(NAME)
                    && Arrays.equals(RecordClass.of(action).types(), new Class<?>[] {int.class})) {
                try {
                    return (AdministrativeAction) RecordClass.of(action).create(new Object[] {replica});
                } catch (InvocationTargetException e) {
                    throw new IllegalArgumentException(NAME + " rejects node " + replica + ": " + e.getCause(), e);
                }
            }
        }
        throw new IllegalArgumentException(
                "protocol " + protocol.name() + " cannot transfer leadership: it has no action " + NAME + "(int)");
    }
}
