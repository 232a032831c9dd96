package org.example.sofajraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.entity.Task;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import java.util.function.Consumer;

/** Translates between the workload and an ordinary SOFAJRaft state machine, which implements this to be tested. */
public interface Codec {

    /**
     * The task for a write, or for a read with {@code reads: LOG}. Its closure must call {@code onResult} when the state machine has
     * applied it, or {@code onFailure} when the library runs it with an error.
     */
    Task task(KeyValueOperation operation, Consumer<Outcome> onResult, Closure onFailure);

    /** Executes a read-only operation on the local state, possibly while another thread is in {@code onApply}. */
    Outcome read(KeyValueOperation operation);
}
