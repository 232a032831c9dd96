package dev.lockstep.debug;

import dev.lockstep.trace.Dispatch;
import java.util.List;

/**
 * One event of a run and the protocol events that it produced.
 *
 * @param dispatch the dispatched event
 * @param told a sentence for each protocol event reported to observers during the dispatch, in order
 */
public record Step(Dispatch dispatch, List<String> told) {}
