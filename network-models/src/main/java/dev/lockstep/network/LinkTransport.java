package dev.lockstep.network;

import com.fasterxml.jackson.annotation.JsonAlias;

/** The part of a link's traffic to which a fault is limited, like the protocol in a firewall rule. */
public enum LinkTransport {
    /** UDP, also written {@code udp}. */
    @JsonAlias({"udp", "datagrams"})
    DATAGRAM,
    /** TCP, also written {@code tcp}, including its handshakes and retransmissions. */
    @JsonAlias({"tcp", "streams"})
    STREAM
}
