package dev.lockstep.property;

import dev.lockstep.node.ForwardingStorage;
import dev.lockstep.node.Storage;

/** A storage wrapper whose subclasses plant a bug by overriding a method. */
class FlawedStorage extends ForwardingStorage {

    private final Storage storage;

    FlawedStorage(Storage storage) {
        this.storage = storage;
    }

    @Override
    protected Storage delegate() {
        return storage;
    }
}
