package org.example.journal;

import dev.lockstep.node.Message;
import dev.lockstep.threads.GuestServices;
import dev.lockstep.threads.ThreadedGuest;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import java.util.logging.SocketHandler;
import org.example.journal.JournalProtocol.Bug;

/** The guest of {@link JournalProtocol}. */
@SuppressWarnings("NullAway.Init")
public final class JournalServer implements ThreadedGuest {
    private static final Logger LOG = Logger.getLogger("journal");

    private static final Map<Long, Message> SEEN = new ConcurrentHashMap<>();

    private final Bug bug;
    private final ExecutorService pool = Executors.newFixedThreadPool(2);
    private final AtomicInteger requests = new AtomicInteger();
    private GuestServices services;

    public JournalServer(JournalProtocol.Options options) {
        bug = options.bug();
    }

    @Override
    public void start(GuestServices services) {
        this.services = services;
    }

    @Override
    public void receive(int from, Message message) throws Exception {
        if (message instanceof JournalProtocol.Request request) {
            if (bug == Bug.LEAK) {
                SEEN.put(request.id(), request);
                services.send(from, new JournalProtocol.Reply(request.id()));
                return;
            }
            if (requests.incrementAndGet() == 5) {
                misbehave();
            }
            pool.execute(() -> journal(from, request.id()));
        }
    }

    private void journal(int client, long id) {
        try (FileOutputStream out = new FileOutputStream("journal", true)) {
            out.write((int) id);
            out.getFD().sync();
        } catch (IOException e) {
            System.exit(1);
        }
        LOG.info("journaled " + id);
        services.send(client, new JournalProtocol.Reply(id));
    }

    private void misbehave() throws Exception {
        if (bug == Bug.DEADLOCK) {
            Object left = new Object();
            Object right = new Object();
            CyclicBarrier barrier = new CyclicBarrier(2);
            var unused = pool.submit(() -> lockBoth(left, right, barrier));
            lockBoth(right, left, barrier);
        } else if (bug == Bug.SOCKET) {
            new SocketHandler("localhost", 9).close();
        } else if (bug == Bug.EXIT) {
            System.exit(3);
        }
    }

    private static int lockBoth(Object first, Object second, CyclicBarrier barrier) throws Exception {
        synchronized (first) {
            int arrival = barrier.await();
            synchronized (second) {
                return arrival;
            }
        }
    }
}
