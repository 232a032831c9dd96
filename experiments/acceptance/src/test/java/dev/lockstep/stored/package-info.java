/** Whatever a command writes is read back, resumed, merged and replayed, after its directory has moved. */
package dev.lockstep.stored;
