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
 * What a connection of a run begins with: a name, the version of the format, and a number that only this run knows. So nothing that
 * comes from elsewhere is ever taken for a message.
 */
final class Greeting {

    private static final byte[] NAME = "LOCKSTEP".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION = 1;
    private static final int SECRET_BYTES = 16;

    private final byte[] bytes = new byte[NAME.length + 1 + SECRET_BYTES];

    Greeting() {
        new SecureRandom().nextBytes(bytes);
        System.arraycopy(NAME, 0, bytes, 0, NAME.length);
        bytes[NAME.length] = VERSION;
    }

    ByteBuf toBuffer() {
        return Unpooled.wrappedBuffer(bytes);
    }

    /**
     * Waits for the greeting, then makes room for the handlers of frames. A connection that begins with anything else is closed.
     *
     * @param complain is told so, in one line
     */
    ByteToMessageDecoder door(Consumer<ChannelPipeline> greeted, Consumer<String> complain) {
        return new ByteToMessageDecoder() {
            private int known;

            @Override
            @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
            protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
                while (known < bytes.length && in.isReadable()) {
                    if (in.readByte() != bytes[known++]) {
                        in.skipBytes(in.readableBytes());
                        context.close();
                        complain.accept("closed a connection from "
                                + context.channel().remoteAddress() + ": the peer does not belong to this run");
                        return;
                    }
                }
                if (known == bytes.length) {
                    greeted.accept(context.pipeline());
                    // what has come already goes on to them
                    context.pipeline().remove(this);
                }
            }
        };
    }
}
