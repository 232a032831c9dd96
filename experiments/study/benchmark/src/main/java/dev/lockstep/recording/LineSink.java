package dev.lockstep.recording;

import java.io.IOException;

/** A destination for lines, each of which is appended atomically. */
interface LineSink {

    /**
     * Appends a line.
     *
     * @param line the line without a terminator
     * @throws IOException if the write failed, in which case nothing was appended
     */
    void append(String line) throws IOException;

    /** Closes the sink. No more lines may be appended. */
    void close() throws IOException;
}
