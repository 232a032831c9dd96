package org.example.guests.programs;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Threads, executors, locks and timers, with the methods that servers use most. */
@SuppressWarnings({"ThreadPriorityCheck", "WaitNotInLoop", "ThreadLocalUsage", "LockNotBeforeTry"})
public final class ThreadPrograms {
    private ThreadPrograms() {}

    public static Object statesOfAThread() throws Exception {
        Thread thread = new Thread(() -> {});
        Thread.State before = thread.getState();
        thread.start();
        thread.join();
        return List.of(before, thread.getState());
    }

    public static Object statesOfWaitingThreads() throws Exception {
        Object monitor = new Object();
        Thread blocked = new Thread(() -> {
            synchronized (monitor) {
                LockSupport.park(monitor);
            }
        });
        synchronized (monitor) {
            blocked.start();
            awaitState(blocked, Thread.State.BLOCKED);
        }
        awaitState(blocked, Thread.State.WAITING);
        boolean isBlocker = LockSupport.getBlocker(blocked) == monitor;
        blocked.interrupt();
        blocked.join();
        return List.of(isBlocker, blocked.isAlive());
    }

    public static Object misuseOfAThread() {
        Thread thread = new Thread(() -> {});
        return new Outcomes()
                .after(thread::join)
                .after(() -> thread.setName(null))
                .after(() -> thread.join(-1))
                .after(() -> Thread.sleep(-1))
                .after(() -> Thread.sleep(0, 1_000_000))
                .after(thread::start)
                .after(thread::start);
    }

    public static Object limitsOfPriorities() {
        ThreadGroup group = new ThreadGroup("low");
        group.setMaxPriority(3);
        Thread thread = new Thread(group, () -> {});
        return new Outcomes()
                .of(thread::getPriority)
                .after(() -> thread.setPriority(9))
                .of(thread::getPriority)
                .after(() -> thread.setPriority(11));
    }

    public static Object aRunningThreadCannotBecomeADaemon() {
        return new Outcomes().after(() -> Thread.currentThread().setDaemon(true));
    }

    public static Object whatAThreadInherits() throws Exception {
        InheritableThreadLocal<String> inherited = new InheritableThreadLocal<>() {
            @Override
            protected String childValue(String parent) {
                return parent + "'";
            }
        };
        ThreadLocal<String> own = ThreadLocal.withInitial(() -> "initial");
        inherited.set("parent");
        own.set(null);
        FutureTask<Object> child = new FutureTask<>(() -> List.of(
                inherited.get(),
                own.get(),
                Thread.currentThread().isDaemon(),
                Thread.currentThread().getContextClassLoader() == ThreadPrograms.class.getClassLoader()));
        new Thread(child).start();
        inherited.remove();
        return Arrays.asList(child.get(), own.get(), inherited.get());
    }

    public static Object interruptsEndWaiting() {
        Object monitor = new Object();
        Outcomes outcomes = new Outcomes();
        List<Outcomes.Step> waits = List.of(
                () -> Thread.sleep(0),
                () -> Thread.currentThread().join(),
                () -> new CountDownLatch(0).await(),
                () -> new Semaphore(1).acquire(),
                () -> new ReentrantLock().lockInterruptibly(),
                () -> new CompletableFuture<>().get(),
                () -> LockSupport.park(),
                () -> {
                    synchronized (monitor) {
                        monitor.wait();
                    }
                });
        for (Outcomes.Step wait : waits) {
            Thread.currentThread().interrupt();
            outcomes.after(wait).of(Thread::interrupted);
        }
        return outcomes;
    }

    public static Object monitorsMustBeHeld() {
        Object monitor = new Object();
        return new Outcomes()
                .after(monitor::notifyAll)
                .after(() -> monitor.wait(1))
                .after(() -> {
                    synchronized (monitor) {
                        monitor.wait(-1);
                    }
                });
    }

    public static Object handlersOfUncaughtExceptions() throws Exception {
        List<String> handled = new ArrayList<>();
        ThreadGroup group = new ThreadGroup("workers") {
            @Override
            public void uncaughtException(Thread thread, Throwable thrown) {
                handled.add("group " + thread.getName() + " " + thrown.getMessage());
            }
        };
        for (String name : List.of("plain", "own")) {
            Thread thread = new Thread(group, () -> Integer.parseInt("x"), name);
            if (name.equals("own")) {
                thread.setUncaughtExceptionHandler((failed, thrown) -> handled.add("own " + failed.isAlive()));
            }
            thread.start();
            thread.join();
        }
        return List.of(
                handled,
                group.activeCount(),
                group.getParent().getName(),
                group.getParent().parentOf(group));
    }

    public static Object theStackOfTheCurrentThread() {
        return Arrays.stream(Thread.currentThread().getStackTrace())
                .limit(2)
                .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                .toList();
    }

    public static Object aFullPoolRejectsTasks() throws Exception {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(1, 1, 0, SECONDS, new ArrayBlockingQueue<>(1));
        CountDownLatch started = new CountDownLatch(1);
        Future<?> running = pool.submit(() -> {
            started.countDown();
            return new CountDownLatch(1).await(1000, SECONDS);
        });
        started.await();
        return new Outcomes()
                .after(() -> pool.execute(() -> {}))
                .after(() -> pool.execute(() -> {}))
                .of(pool::getActiveCount)
                .of(() -> running.get(1, MILLISECONDS))
                .of(() -> pool.shutdownNow().size())
                .of(running::get)
                .of(() -> pool.awaitTermination(100, SECONDS))
                .of(pool::getCompletedTaskCount);
    }

    public static Object threadsOfPools() throws Exception {
        Callable<Object> describe = () -> Thread.currentThread().getName().replaceAll("\\d+", "N") + " "
                + Thread.currentThread().isDaemon();
        List<Object> threads = new ArrayList<>();
        for (ExecutorService pool :
                List.of(Executors.newSingleThreadExecutor(), Executors.newCachedThreadPool(), new ForkJoinPool(1))) {
            FutureTask<Object> task = new FutureTask<>(describe);
            pool.execute(task);
            threads.add(task.get());
            pool.shutdown();
        }
        return threads;
    }

    public static Object scheduledTasks() throws Exception {
        ScheduledThreadPoolExecutor pool = new ScheduledThreadPoolExecutor(1);
        pool.setRemoveOnCancelPolicy(true);
        ScheduledFuture<?> late = pool.schedule(() -> {}, 1000, SECONDS);
        ScheduledFuture<?> failing = pool.scheduleAtFixedRate(() -> Integer.parseInt("x"), 0, 1, MILLISECONDS);
        return new Outcomes()
                .of(failing::get)
                .of(() -> late.getDelay(SECONDS) > 900)
                .of(() -> late.cancel(false))
                .of(() -> pool.getQueue().size())
                .of(late::get)
                .after(pool::shutdown)
                .of(() -> pool.schedule(() -> {}, 0, SECONDS));
    }

    public static Object futuresTimeOutAndCombine() {
        return new Outcomes()
                .of(() -> new CompletableFuture<>().orTimeout(1, MILLISECONDS).join())
                .of(() -> new CompletableFuture<>()
                        .completeOnTimeout("late", 1, MILLISECONDS)
                        .join())
                .of(() -> CompletableFuture.supplyAsync(() -> 1)
                        .thenCombineAsync(CompletableFuture.supplyAsync(() -> 2), Integer::sum)
                        .get())
                .of(() -> new CyclicBarrier(2).await(1, MILLISECONDS));
    }

    public static Object locksKnowTheirOwners() throws Exception {
        ReentrantLock lock = new ReentrantLock();
        Condition condition = lock.newCondition();
        ReentrantReadWriteLock shared = new ReentrantReadWriteLock();
        Outcomes outcomes = new Outcomes().after(lock::unlock).after(condition::signal);
        lock.lock();
        shared.readLock().lock();
        FutureTask<Boolean> other = new FutureTask<>(() -> lock.tryLock(1, MILLISECONDS));
        new Thread(other).start();
        return outcomes.of(other::get)
                .of(() -> condition.await(1, MILLISECONDS))
                .of(lock::getHoldCount)
                .of(() -> shared.writeLock().tryLock())
                .of(shared::getReadHoldCount);
    }

    public static Object timers() throws Exception {
        Timer timer = new Timer("ticker", true);
        AtomicReference<String> name = new AtomicReference<>();
        CountDownLatch runs = new CountDownLatch(3);
        TimerTask task = new TimerTask() {
            @Override
            public void run() {
                name.set(Thread.currentThread().getName());
                runs.countDown();
            }
        };
        timer.scheduleAtFixedRate(task, 0, 1);
        runs.await();
        return new Outcomes()
                .of(name::get)
                .after(() -> timer.schedule(task, 1))
                .of(task::cancel)
                .of(task::cancel)
                .after(timer::cancel);
    }

    public static Object boundsOfThreadLocalRandom() {
        return new Outcomes()
                .of(() -> ThreadLocalRandom.current().nextInt(3, 4))
                .of(() -> ThreadLocalRandom.current().nextLong(0))
                .of(() -> ThreadLocalRandom.current().nextDouble(1, 1))
                .after(() -> ThreadLocalRandom.current().setSeed(1));
    }

    public static Object shutdownHooks() {
        Runtime runtime = Runtime.getRuntime();
        Thread hook = new Thread(() -> {});
        return new Outcomes()
                .after(() -> runtime.addShutdownHook(hook))
                .after(() -> runtime.addShutdownHook(hook))
                .after(() -> runtime.addShutdownHook(Thread.currentThread()))
                .of(() -> runtime.removeShutdownHook(hook))
                .of(() -> runtime.removeShutdownHook(hook))
                .of(() ->
                        runtime.freeMemory() <= runtime.totalMemory() && runtime.totalMemory() <= runtime.maxMemory());
    }

    private static void awaitState(Thread thread, Thread.State state) throws InterruptedException {
        while (thread.getState() != state) {
            thread.join(1);
        }
    }
}
