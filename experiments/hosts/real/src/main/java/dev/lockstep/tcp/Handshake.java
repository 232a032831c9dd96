package dev.lockstep.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Consumer;

/**
 * The handshake that starts every connection: a magic string, the format version and a random per-run secret. It
 * ensures that data from any other process is never decoded as a message.
 */
final class Handshake {

    private static final byte[] NAME = "LOCKSTEP".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION = 1;
    private static final int SECRET_BYTES = 16;

    private final byte[] bytes = new byte[NAME.length + 1 + SECRET_BYTES];

    Handshake() {
        new SecureRandom().nextBytes(bytes);
        System.arraycopy(NAME, 0, bytes, 0, NAME.length);
        bytes[NAME.length] = VERSION;
    }

    ByteBuf toBuffer() {
        return Unpooled.wrappedBuffer(bytes);
    }

    /**
     * Returns a handler that verifies the handshake and then replaces itself with the frame handlers. A connection that
     * starts with anything else is closed.
     *
     * @param warnings receives a one-line warning for each rejected connection
     */
    ByteToMessageDecoder verifier(Consumer<ChannelPipeline> onVerified, Consumer<String> warnings) {
        return new ByteToMessageDecoder() {
            private int matched;

            @Override
            @SuppressWarnings("FutureReturnValueIgnored") // the close need not be awaited
            protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
                while (matched < bytes.length && in.isReadable()) {
                    if (in.readByte() != bytes[matched++]) {
                        in.skipBytes(in.readableBytes());
                        context.close();
                        warnings.accept("closed a connection from "
                                + context.channel().remoteAddress() + ": the peer does not belong to this run");
                        return;
                    }
                }
                if (matched == bytes.length) {
                    onVerified.accept(context.pipeline());
                    // removal forwards any buffered bytes to the new handlers
                    context.pipeline().remove(this);
                }
            }
        };
    }
}
