package dev.lockstep.server.real;

import dev.lockstep.scenario.real.ProcessCluster;
import dev.lockstep.server.child.Subnet;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The TCP proxy between the nodes. It has a port for each pair of a node and a listener that the node connects to. */
final class LinkProxy implements AutoCloseable {
    private static final int BACKLOG = 1_024;

    /** The two ends of the connections through one port. */
    record Route(int from, int to, int port) {}

    private final Subnet subnet;
    private final ProcessCluster.Links links;
    private final Consumer<IOException> onFailure;
    private final Map<Route, ServerSocket> ports = new HashMap<>();
    private final Set<ProxiedConnection> connections = ConcurrentHashMap.newKeySet();

    /** Bound but not listening, so the kernel refuses connections to it. */
    private final Socket refusing = new Socket();

    LinkProxy(Subnet subnet, ProcessCluster.Links links, Consumer<IOException> onFailure) throws IOException {
        this.subnet = subnet;
        this.links = links;
        this.onFailure = onFailure;
        refusing.bind(new InetSocketAddress(subnet.address(Subnet.MAX_NODES), 0));
    }

    /** Returns where a node must connect. Servers treat a refused connection differently from a broken one. */
    synchronized InetSocketAddress entrance(Route route) throws IOException {
        if (!Listeners.SYSTEM.has(subnet.address(route.to), route.port)) {
            return (InetSocketAddress) refusing.getLocalSocketAddress();
        } else if (route.from == route.to) {
            return new InetSocketAddress(subnet.address(route.to), route.port);
        }
        ServerSocket port = ports.get(route);
        return (InetSocketAddress) (port == null ? open(route) : port).getLocalSocketAddress();
    }

    int connections() {
        return connections.size();
    }

    private ServerSocket open(Route route) throws IOException {
        ServerSocket port = new ServerSocket(0, BACKLOG, refusing.getLocalAddress());
        ports.put(route, port);
        Background.start("proxy", () -> {
            try {
                while (true) {
                    forward(route, port.accept());
                }
            } catch (IOException e) {
                if (!port.isClosed()) {
                    onFailure.accept(e);
                }
            }
        });
        return port;
    }

    private synchronized void forward(Route route, Socket accepted) throws IOException {
        if (refusing.isClosed()) {
            accepted.close();
            return;
        }
        ProxiedConnection connection = new ProxiedConnection(route, accepted, links, connections::remove);
        connections.add(connection);
        connection.start(subnet);
    }

    @Override
    public synchronized void close() {
        Background.close(refusing);
        ports.values().forEach(Background::close);
        connections.forEach(ProxiedConnection::close);
    }
}
