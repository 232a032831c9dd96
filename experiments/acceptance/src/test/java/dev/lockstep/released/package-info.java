/** Tests that what has been released stays: signatures, commands, fields, and files. */
@NullMarked
package dev.lockstep.released;

import org.jspecify.annotations.NullMarked;
