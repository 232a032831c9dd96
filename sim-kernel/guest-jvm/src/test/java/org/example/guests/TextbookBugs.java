package org.example.guests;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/** Textbook concurrency bugs. Each is one method, which contains its fix too. */
@SuppressWarnings({"NonAtomicVolatileUpdate", "WaitNotInLoop", "LockNotBeforeTry"})
final class TextbookBugs extends Script {
    static final String WRONG = "the threads disagree";

    private static volatile int shared;

    private final String bug;
    private final boolean isFixed;
    private final Object monitor = new Object();
    private final Lock lock = new ReentrantLock();
    private final AtomicInteger atomic = new AtomicInteger();
    private volatile int counter;
    private volatile int[] published;
    private int plain;

    TextbookBugs(String bug, boolean isFixed) {
        this.bug = bug;
        this.isFixed = isFixed;
    }

    @Override
    void run() throws Exception {
        getClass().getDeclaredMethod(bug).invoke(this);
    }

    private static void check(boolean condition) {
        if (!condition) {
            throw new IllegalStateException(WRONG);
        }
    }

    private static void together(Body first, Body second) throws InterruptedException {
        for (Thread thread : List.of(fork("first", first), fork("second", second))) {
            thread.join();
        }
    }

    /** Runs a compound action on two threads. The fix is to make it atomic. */
    private void twice(Body action) throws InterruptedException {
        Body body = isFixed ? () -> exclusively(action) : action;
        together(body, body);
    }

    private synchronized void exclusively(Body action) throws Exception {
        action.run();
    }

    /** Publishes {@link #plain} to another thread. The fix is to initialize it first. */
    private void publish(Body publication) throws Exception {
        plain = isFixed ? 1 : 0;
        publication.run();
        plain = 1;
    }

    private void putOnce(Map<String, Integer> map) throws InterruptedException {
        twice(() -> {
            if (!map.containsKey("key")) {
                check(map.put("key", 1) == null);
            }
        });
    }

    void checkThenActOnConcurrentMap() throws Exception {
        putOnce(new ConcurrentHashMap<>());
    }

    @SuppressWarnings("JdkObsolete")
    void checkThenActOnHashtable() throws Exception {
        putOnce(new Hashtable<>());
    }

    void checkThenActOnSynchronizedList() throws Exception {
        List<String> list = Collections.synchronizedList(new ArrayList<>());
        twice(() -> {
            if (!list.contains("member")) {
                list.add("member");
            }
        });
        check(list.size() == 1);
    }

    @SuppressWarnings("JdkObsolete")
    void checkThenActOnStringBuffer() throws Exception {
        StringBuffer text = new StringBuffer();
        twice(() -> text.append(text.length()));
        check(text.toString().equals("01"));
    }

    void pollAfterIsEmpty() throws Exception {
        Queue<String> queue = new ConcurrentLinkedQueue<>(List.of("task"));
        twice(() -> check(queue.isEmpty() || queue.poll() != null));
    }

    void lostUpdateOnVolatile() throws Exception {
        twice(() -> counter++);
        check(counter == 2);
    }

    void lostUpdateOnStaticVolatile() throws Exception {
        twice(() -> shared++);
        check(shared == 2);
    }

    void getThenSetOnAtomic() throws Exception {
        twice(() -> atomic.set(atomic.get() + 1));
        check(atomic.get() == 2);
    }

    void getThenSetOnFieldUpdater() throws Exception {
        var updater = AtomicIntegerFieldUpdater.newUpdater(TextbookBugs.class, "counter");
        twice(() -> updater.set(this, updater.get(this) + 1));
        check(counter == 2);
    }

    void getThenSetOnVarHandle() throws Exception {
        VarHandle handle = MethodHandles.lookup().findVarHandle(TextbookBugs.class, "plain", int.class);
        twice(() -> handle.setVolatile(this, (int) handle.getVolatile(this) + 1));
        check(plain == 2);
    }

    void limitOnAdder() throws Exception {
        LongAdder admitted = new LongAdder();
        twice(() -> {
            if (admitted.sum() < 1) {
                admitted.increment();
            }
        });
        check(admitted.sum() == 1);
    }

    void initializationAfterStart() throws Exception {
        publish(() -> fork("reader", () -> check(plain == 1)));
    }

    void initializationAfterComplete() throws Exception {
        CompletableFuture<String> ready = new CompletableFuture<>();
        fork("reader", () -> check(ready.get() != null && plain == 1));
        Thread.sleep(1);
        publish(() -> ready.complete("ready"));
    }

    void initializationAfterExecute() throws Exception {
        ExecutorService pool = Executors.newSingleThreadExecutor();
        publish(() -> pool.execute(() -> check(plain == 1)));
    }

    void initializationAfterUnpark() throws Exception {
        Thread reader = parkedReader();
        publish(() -> LockSupport.unpark(reader));
    }

    void initializationAfterInterrupt() throws Exception {
        Thread reader = parkedReader();
        publish(() -> reader.interrupt());
    }

    private Thread parkedReader() throws InterruptedException {
        Thread reader = fork("reader", () -> {
            LockSupport.park();
            check(plain == 1);
        });
        Thread.sleep(1);
        return reader;
    }

    void readAfterUnlock() throws Exception {
        Body takeTicket = () -> {
            lock.lock();
            int ticket = ++plain;
            lock.unlock();
            atomic.addAndGet(isFixed ? ticket : plain);
        };
        together(takeTicket, takeTicket);
        check(atomic.get() == 1 + 2);
    }

    void readAfterMonitorExit() throws Exception {
        Body takeTicket = () -> {
            int ticket;
            synchronized (monitor) {
                ticket = ++plain;
            }
            atomic.addAndGet(isFixed ? ticket : plain);
        };
        together(takeTicket, takeTicket);
        check(atomic.get() == 1 + 2);
    }

    void doubleCheckedInitialization() throws Exception {
        Body use = () -> {
            if (published == null) {
                synchronized (monitor) {
                    if (published == null) {
                        int[] fresh = {isFixed ? 1 : 0};
                        published = fresh;
                        fresh[0] = 1;
                    }
                }
            }
            check(published[0] == 1);
        };
        together(use, use);
    }

    void ifInsteadOfWhile() throws Exception {
        Body consume = () -> {
            synchronized (monitor) {
                for (boolean isFirst = true; plain == 0 && (isFirst || isFixed); isFirst = false) {
                    monitor.wait();
                }
                check(plain-- > 0);
            }
        };
        fork("producer", () -> {
            for (int i = 0; i < 2; i++) {
                synchronized (monitor) {
                    plain++;
                    monitor.notifyAll();
                }
            }
        });
        together(consume, consume);
    }

    void lostWakeUp() throws Exception {
        Condition changed = lock.newCondition();
        fork("signaller", () -> {
            counter = 1;
            lock.lock();
            changed.signalAll();
            lock.unlock();
        });
        if (counter == 0) {
            lock.lock();
            if (!isFixed || counter == 0) {
                changed.await();
            }
            lock.unlock();
        }
    }

    void missedNotify() throws Exception {
        fork("notifier", () -> {
            synchronized (monitor) {
                plain = 1;
                monitor.notifyAll();
            }
        });
        synchronized (monitor) {
            if (!isFixed || plain == 0) {
                monitor.wait();
            }
        }
    }

    void lockOrder() throws Exception {
        together(() -> nest(monitor, this), () -> nest(isFixed ? monitor : this, isFixed ? this : monitor));
    }

    private void nest(Object outer, Object inner) {
        synchronized (outer) {
            synchronized (inner) {
                plain++;
            }
        }
    }

    void poolStarvation() throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(isFixed ? 2 : 1);
        pool.submit(() -> pool.submit(() -> 1).get()).get();
    }

    void latchNeverCountedDown() throws Exception {
        CountDownLatch done = new CountDownLatch(2);
        Body work = () -> {
            if (atomic.compareAndSet(0, 1) || isFixed) {
                done.countDown();
            }
        };
        together(work, work);
        done.await();
    }

    void leakedPermit() throws Exception {
        Semaphore permits = new Semaphore(1);
        Body work = () -> {
            permits.acquire();
            if (plain++ > 0 || isFixed) {
                permits.release();
            }
        };
        together(work, work);
    }
}
