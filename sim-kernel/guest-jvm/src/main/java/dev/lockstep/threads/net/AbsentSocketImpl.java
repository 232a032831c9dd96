package dev.lockstep.threads.net;

import dev.lockstep.threads.scheduler.Incarnation;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.SocketAddress;
import java.net.SocketImpl;

/**
 * What the JDK's superclass of a simulated socket gets instead of a real implementation. A method that the simulated
 * socket does not override ends the run here, and cannot reach the network.
 */
final class AbsentSocketImpl extends SocketImpl {
    @Override
    protected void create(boolean isStream) {
        throw rejection();
    }

    @Override
    protected void connect(String host, int port) {
        throw rejection();
    }

    @Override
    protected void connect(InetAddress address, int port) {
        throw rejection();
    }

    @Override
    protected void connect(SocketAddress address, int timeoutMillis) {
        throw rejection();
    }

    @Override
    protected void bind(InetAddress host, int port) {
        throw rejection();
    }

    @Override
    protected void listen(int backlog) {
        throw rejection();
    }

    @Override
    protected void accept(SocketImpl other) {
        throw rejection();
    }

    @Override
    protected InputStream getInputStream() {
        throw rejection();
    }

    @Override
    protected OutputStream getOutputStream() {
        throw rejection();
    }

    @Override
    protected int available() {
        throw rejection();
    }

    @Override
    protected void close() {
        throw rejection();
    }

    @Override
    protected void sendUrgentData(int data) {
        throw rejection();
    }

    @Override
    public void setOption(int option, Object value) {
        throw rejection();
    }

    @Override
    public Object getOption(int option) {
        throw rejection();
    }

    private static Error rejection() {
        return Incarnation.current().reject("it calls a method of a socket that is not simulated");
    }
}
