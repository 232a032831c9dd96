package dev.lockstep.protocol;

import dev.lockstep.node.Internal;

/**
 * A protocol whose replicas call {@link Value#releasePayload} on the values that only their storage still has. On real threads,
 * such values take no heap.
 */
@Internal
public interface ReleasesStoredValues {}
