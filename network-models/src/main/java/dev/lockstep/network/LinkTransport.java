package dev.lockstep.network;

import com.fasterxml.jackson.annotation.JsonAlias;

/** The part of a link's traffic to which a fault is limited, like the protocol in a firewall rule. */
public enum LinkTransport {
    /** UDP. */
    @JsonAlias({"udp", "datagrams"})
    DATAGRAM,
    /** TCP, including its handshakes and retransmissions. */
    @JsonAlias({"tcp", "streams"})
    STREAM
}
