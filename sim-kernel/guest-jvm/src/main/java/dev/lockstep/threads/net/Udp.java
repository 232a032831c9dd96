package dev.lockstep.threads.net;

import dev.lockstep.node.NodeContext;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * The UDP stack of one boot of a node. The network is one segment whose switch floods: every host gets a copy of each
 * multicast or broadcast, and discards it unless a socket accepts it.
 */
final class Udp {
    final Ports ports;

    private final Tcp tcp;
    private final Queue<Outgoing> outbox = new ArrayDeque<>();

    private record Outgoing(int node, Datagram datagram) {}

    Udp(Tcp tcp, Ports ports) {
        this.tcp = tcp;
        this.ports = ports;
    }

    void receive(Datagram datagram) {
        boolean isForAll = datagram.kind == Datagram.Kind.MULTICAST || datagram.kind == Datagram.Kind.BROADCAST;
        DatagramEndpoint best = null;
        for (Endpoint owner : ports.ownersOf(datagram.toPort)) {
            if (owner instanceof DatagramEndpoint socket && socket.accepts(datagram)) {
                if (isForAll) {
                    socket.deliver(datagram);
                } else if (best == null || socket.specificity() >= best.specificity()) {
                    best = socket;
                }
            }
        }
        if (best != null) {
            best.deliver(datagram);
        } else if (datagram.kind == Datagram.Kind.UNICAST) {
            unicast(datagram.rejection());
        }
    }

    void unicast(Datagram datagram) {
        int node = tcp.route(datagram.toAddress);
        // a node without an address cannot reply
        if (node >= 0) {
            outbox.add(new Outgoing(node, datagram));
        }
    }

    void sendToSelf(Datagram datagram) {
        outbox.add(new Outgoing(tcp.node, datagram));
    }

    void sendToOthers(Datagram datagram) {
        for (int node = 0; node < tcp.settings.hosts(); node++) {
            if (node != tcp.node) {
                outbox.add(new Outgoing(node, datagram));
            }
        }
    }

    void flush(NodeContext context) {
        for (Outgoing next = outbox.poll(); next != null; next = outbox.poll()) {
            tcp.loopback.send(context, next.node, next.datagram);
        }
    }
}
