package org.example.beacon;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.threads.GuestProgram;
import dev.lockstep.threads.GuestServices;
import dev.lockstep.threads.ThreadedGuest;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.nio.NioDatagramChannel;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;

/** Guests on Netty's datagram channel. Node 0 multicasts after 1 s, and logs each unicast reply. */
public final class BeaconProtocol implements Protocol<BeaconProtocol.Options> {
    /** The UDP port of all nodes. */
    public record Options(int port) {}

    @Override
    public String name() {
        return "beacon";
    }

    @Override
    public Options defaultOptions() {
        return new Options(7000);
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return GuestProgram.of(Member.class, options)
                .withHosts(cluster.replicas())
                .node();
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        throw new IllegalArgumentException("clients=" + cluster.clients() + " must be 0");
    }

    /** The guest. */
    @SuppressWarnings("FutureReturnValueIgnored") // a failure shows as a missing reply
    public static final class Member extends SimpleChannelInboundHandler<DatagramPacket> implements ThreadedGuest {
        private final InetSocketAddress group;

        public Member(Options options) {
            group = new InetSocketAddress("239.1.1.1", options.port());
        }

        @Override
        public void start(GuestServices services) throws Exception {
            NioDatagramChannel channel = (NioDatagramChannel) new Bootstrap()
                    .group(new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()))
                    .channel(NioDatagramChannel.class)
                    .option(ChannelOption.IP_MULTICAST_IF, NetworkInterface.getByName("eth0"))
                    .handler(this)
                    .bind(group.getPort())
                    .sync()
                    .channel();
            if (services.id() == 0) {
                Thread.sleep(1000);
                channel.writeAndFlush(new DatagramPacket(Unpooled.copyBoolean(true), group))
                        .sync();
            } else {
                channel.joinGroup(group.getAddress()).sync();
            }
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
            if (packet.content().readBoolean()) {
                context.writeAndFlush(new DatagramPacket(Unpooled.copyBoolean(false), packet.sender()));
            } else {
                System.out.println("reply");
            }
        }

        @Override
        public void receive(int from, Message message) {}
    }
}
