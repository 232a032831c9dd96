package dev.lockstep.threads.net;

import dev.lockstep.threads.scheduler.GapTracker;
import java.io.IOException;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.Objects;

/** Creates channels and selectors on the node of the calling thread. */
final class GuestSelectorProvider extends SelectorProvider {
    static final GuestSelectorProvider INSTANCE = new GuestSelectorProvider();

    private GuestSelectorProvider() {}

    @Override
    public AbstractSelector openSelector() {
        return new GuestSelector(Tcp.current());
    }

    @Override
    public ServerSocketChannel openServerSocketChannel() {
        return new GuestServerSocketChannel(new Listener(Tcp.current()));
    }

    @Override
    public ServerSocketChannel openServerSocketChannel(ProtocolFamily family) {
        requireInternet(family);
        return openServerSocketChannel();
    }

    @Override
    public SocketChannel openSocketChannel() throws IOException {
        return new GuestSocketChannel(new Connection(Tcp.current()));
    }

    @Override
    public SocketChannel openSocketChannel(ProtocolFamily family) throws IOException {
        requireInternet(family);
        return openSocketChannel();
    }

    @Override
    public DatagramChannel openDatagramChannel() {
        return new GuestDatagramChannel();
    }

    @Override
    public DatagramChannel openDatagramChannel(ProtocolFamily family) {
        requireInternet(family);
        return openDatagramChannel();
    }

    @Override
    public Pipe openPipe() {
        return GuestPipe.open();
    }

    @Override
    public String toString() {
        return "SelectorProvider[simulated]";
    }

    private static void requireInternet(ProtocolFamily family) {
        Objects.requireNonNull(family);
        if (family != StandardProtocolFamily.INET && family != StandardProtocolFamily.INET6) {
            throw GapTracker.refuse(
                    UnsupportedOperationException::new, "it opens a socket of the family " + family.name());
        }
    }
}
