package dev.lockstep.server.child;

import dev.lockstep.server.child.Frame.Kind;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketException;

/** Confines a process to its directory and its loopback address, and routes its connections through Lockstep. */
final class NodeMachine implements JdkHooks.Machine {
    /** The distance from a hook to the channel that called it is less than this. */
    private static final int CALLER_FRAMES = 7;

    private final Parent parent;
    private final int nodes;
    private final Subnet subnet;
    private final NodeRoot root;
    private volatile boolean hasSentDatagram;

    NodeMachine(Parent parent, int nodes, Subnet subnet, NodeRoot root) {
        this.parent = parent;
        this.nodes = nodes;
        this.subnet = subnet;
        this.root = root;
    }

    @Override
    public String path(String path) {
        return root.translate(path);
    }

    @Override
    public InetAddress localHost() {
        return subnet.address(parent.id());
    }

    @Override
    public InetSocketAddress bind(InetAddress address, int port) throws IOException {
        if (nodeOf(address) != parent.id()) {
            throw new BindException("Cannot assign requested address " + address.getHostAddress()
                    + ": a real server binds only to its own loopback address");
        }
        parent.write(Frame.of(Kind.BIND, isDatagram() ? 0 : port));
        return new InetSocketAddress(localHost(), port);
    }

    @Override
    public InetSocketAddress connect(InetAddress address, int port) throws IOException {
        return isDatagram() ? send(new InetSocketAddress(address, port)) : parent.route(peer(address), port);
    }

    @Override
    public InetSocketAddress send(InetSocketAddress target) throws IOException {
        int node = peer(target.getAddress());
        if (node != parent.id() && !hasSentDatagram) {
            hasSentDatagram = true;
            parent.write(Frame.of(Kind.DATAGRAM));
        }
        return new InetSocketAddress(subnet.address(node), target.getPort());
    }

    @Override
    public void reject(String feature) throws IOException {
        String reason = "node " + parent.id() + " uses " + feature + ", which real processes do not support";
        parent.write(Frame.of(Kind.UNSUPPORTED, reason));
        throw new SocketException(reason);
    }

    private int peer(InetAddress address) throws IOException {
        int node = nodeOf(address);
        if (node < 0) {
            throw new NoRouteToHostException("No route to " + address.getHostAddress()
                    + ": a real server reaches only the nodes of its scenario");
        }
        return node;
    }

    /** Returns the node that an address means here, or -1. */
    private int nodeOf(InetAddress address) throws IOException {
        if (address.isMulticastAddress()) {
            reject("multicast");
        }
        int node = subnet.node(address);
        if (node >= 0) {
            return node < nodes ? node : -1;
        }
        return address.isAnyLocalAddress() || address.isLoopbackAddress() ? parent.id() : -1;
    }

    private static boolean isDatagram() {
        return StackWalker.getInstance()
                .walk(frames -> frames.limit(CALLER_FRAMES)
                        .anyMatch(frame -> frame.getClassName().equals("sun.nio.ch.DatagramChannelImpl")));
    }
}
