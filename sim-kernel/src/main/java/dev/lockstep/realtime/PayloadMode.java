package dev.lockstep.realtime;

import dev.lockstep.node.Internal;

/** What the size of a value means on real threads. */
@Internal
public enum PayloadMode {
    /** It is only a number. */
    NONE,
    /** It takes bytes in sockets and files, and a receiver allocates them as garbage. Nodes share the objects. */
    SHARED,
    /** In addition, each replica receives its own copy of a value, which holds the bytes. */
    COPIED
}
