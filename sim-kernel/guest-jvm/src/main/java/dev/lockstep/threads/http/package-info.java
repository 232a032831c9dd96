/**
 * What the copies of the JDK's HTTP server and clients need besides threads and sockets: URL connections, and substitutes
 * for the internal classes that would read the settings of the machine.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.threads.http;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
