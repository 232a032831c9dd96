package dev.lockstep.pbft;

import dev.lockstep.byzantine.ForwardingContext;
import dev.lockstep.node.ForwardingHostServices;
import dev.lockstep.node.HostServices;
import dev.lockstep.node.NodeContext;

/** Runs a node in a given runtime revision. */
final class RevisionContext extends ForwardingContext {
    private final int revision;

    RevisionContext(NodeContext host, int revision) {
        use(host);
        this.revision = revision;
    }

    @Override
    public HostServices hostServices() {
        return new ForwardingHostServices() {
            @Override
            protected HostServices delegate() {
                return host().hostServices();
            }

            @Override
            public int runtimeRevision() {
                return revision;
            }
        };
    }
}
