package dev.lockstep.scenario.engine;

import dev.lockstep.host.Host;
import dev.lockstep.host.HostAction;

/** An action with the words by which traces show it. */
record Described(String describe, HostAction action) implements HostAction {

    @Override
    public void run(Host host) {
        action.run(host);
    }

    @Override
    public boolean isLoad() {
        return action.isLoad();
    }
}
