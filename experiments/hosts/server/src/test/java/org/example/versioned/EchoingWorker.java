package org.example.versioned;

import java.net.InetAddress;

/** Prints its host name and arguments, and stays alive. */
public final class EchoingWorker {
    private EchoingWorker() {}

    public static void main(String[] arguments) throws Exception {
        System.out.println(InetAddress.getLocalHost().getHostName() + " " + String.join(" ", arguments));
        Thread.currentThread().join();
    }
}
