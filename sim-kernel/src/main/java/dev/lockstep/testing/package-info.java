/**
 * Support for unit tests of a protocol without a host. A test invokes the callbacks of a {@link dev.lockstep.node.Node}
 * directly and inspects the effects in a {@link dev.lockstep.testing.RecordingContext}.
 *
 * <pre>{@code
 * RecordingContext context = new RecordingContext(0);
 * Node node = new MyNode();
 * node.start(context);
 * node.receive(context, 1, new Ping());
 * assertThat(context.sentTo(1)).containsExactly(new Pong());
 * }</pre>
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.testing;

import org.jspecify.annotations.NullMarked;
