package org.example.ratis;

import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import org.apache.ratis.protocol.Message;

/** Translates between the workload and the messages of an ordinary Ratis state machine, which implements this to be tested. */
public interface Codec {

    /** The request for an operation. A read-only one goes to {@code query}, unless reads go through the log. */
    Message encode(KeyValueOperation operation);

    /** The outcome of an operation that received this reply. */
    Outcome decode(KeyValueOperation operation, Message reply);
}
