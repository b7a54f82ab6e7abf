package sample;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;

import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Each public method returns what it observes of the JDK. It runs on real and on simulated threads,
 * and waits for states rather than times, so that a slow machine gives the same answers.
 */
public final class Probes {
    private Probes() {}

    /** Returns false if that takes more than about 20 seconds. */
    private static boolean eventually(BooleanSupplier condition) throws InterruptedException {
        for (int i = 0; i < 20_000 && !condition.getAsBoolean(); i++) {
            Thread.sleep(1);
        }
        return condition.getAsBoolean();
    }

    private static TimerTask task(Consumer<TimerTask> body) {
        return new TimerTask() {
            @Override
            public void run() {
                body.accept(this);
            }
        };
    }

    public static List<?> the_common_pool_is_bounded() throws Exception {
        int parallelism = ForkJoinPool.getCommonPoolParallelism();
        ThreadLocal<String> tenant = new InheritableThreadLocal<>();
        tenant.set("inherited");
        AtomicInteger running = new AtomicInteger();
        Semaphore gate = new Semaphore(0);
        List<CompletableFuture<String>> all = Stream.generate(() ->
                        CompletableFuture.supplyAsync(() -> {
                            running.incrementAndGet();
                            gate.acquireUninterruptibly();
                            return tenant.get() + " "
                                    + Thread.currentThread().getName().replaceAll("\\d", "");
                        }))
                .limit(parallelism + 5)
                .toList();
        eventually(() -> running.get() >= parallelism);
        Thread.sleep(20);
        int surplus = running.get() - parallelism;
        gate.release(all.size());
        // A thread that joins too early may run a task itself.
        eventually(() -> all.stream().allMatch(Future::isDone));
        return List.of(
                surplus,
                all.stream().map(CompletableFuture::join).distinct().toList(),
                ForkJoinPool.commonPool().submit(() -> 7).join());
    }

    public static List<?> a_join_does_not_use_up_the_common_pool() throws Exception {
        int count = ForkJoinPool.getCommonPoolParallelism() + 2;
        CompletableFuture<String> gate = new CompletableFuture<>();
        AtomicInteger running = new AtomicInteger();
        for (int i = 0; i < count; i++) {
            ForkJoinPool.commonPool().execute(() -> {
                running.incrementAndGet();
                gate.join();
                running.decrementAndGet();
            });
        }
        boolean haveAllStarted = eventually(() -> running.get() == count);
        gate.complete("");
        return List.of(haveAllStarted, eventually(() -> running.get() == 0));
    }

    public static List<?> a_timer_keeps_its_order_behind_a_slow_task() throws Exception {
        Timer timer = new Timer("mine");
        Semaphore gate = new Semaphore(0);
        List<String> seen = new CopyOnWriteArrayList<>();
        long start = System.currentTimeMillis();
        timer.schedule(task(_ -> gate.acquireUninterruptibly()), new Date(start));
        for (int delay : new int[] {3, 1, 5, 2, 4}) {
            timer.schedule(
                    task(self -> seen.add(self.scheduledExecutionTime() - start + " on "
                            + Thread.currentThread().getName())),
                    new Date(start + delay));
        }
        Thread.sleep(10);
        gate.release();
        eventually(() -> seen.size() == 5);
        timer.cancel();
        return seen;
    }

    public static List<?> a_scheduled_pool_counts_and_terminates() throws Exception {
        AtomicBoolean isTerminated = new AtomicBoolean();
        ScheduledThreadPoolExecutor pool = new ScheduledThreadPoolExecutor(1) {
            @Override
            protected void terminated() {
                isTerminated.set(true);
            }
        };
        List<Object> seen = new ArrayList<>();
        pool.schedule(() -> {}, 1, HOURS).cancel(false);
        seen.add("queued after a cancel: " + pool.getQueue().size());
        Semaphore gate = new Semaphore(0);
        pool.execute(gate::acquireUninterruptibly);
        seen.add(eventually(gate::hasQueuedThreads));
        seen.add(pool.getPoolSize() + " threads, " + pool.getTaskCount() + " tasks");
        pool.shutdown();
        seen.add(List.of(pool.isShutdown(), pool.isTerminating(), isTerminated.get()));
        gate.release();
        seen.add(List.of(
                pool.awaitTermination(1, MINUTES), pool.isTerminating(), isTerminated.get()));
        return seen;
    }

    public static List<?> a_scheduled_pool_of_size_zero_ends_its_thread() throws Exception {
        ScheduledThreadPoolExecutor pool = new ScheduledThreadPoolExecutor(0);
        Thread thread = pool.schedule(Thread::currentThread, 30, MILLISECONDS).get();
        return List.of(
                eventually(() -> !thread.isAlive()),
                pool.submit(() -> 7).get(),
                pool.shutdownNow());
    }

    public static List<?> a_lock_counts_its_waiters() throws Exception {
        ReentrantLock lock = new ReentrantLock();
        lock.lock();
        Thread waiter = Thread.ofPlatform().start(() -> {
            lock.lock();
            lock.unlock();
        });
        List<?> waiting = List.of(
                eventually(lock::hasQueuedThreads),
                lock.getQueueLength(),
                lock.hasQueuedThread(waiter));
        lock.unlock();
        waiter.join();
        return List.of(waiting, lock.getQueueLength());
    }

    public static List<?> a_concurrent_map_computes() {
        Map<String, Integer> map = new ConcurrentHashMap<>();
        return Stream.of(
                        map.computeIfAbsent("a", _ -> null),
                        map.computeIfPresent("a", (_, _) -> 1),
                        map.merge("a", 2, Integer::sum),
                        map.merge("a", 3, Integer::sum),
                        map.computeIfAbsent("a", _ -> 9),
                        map.compute("b", (_, old) -> old == null ? 1 : 2),
                        map.computeIfPresent("a", (_, _) -> null),
                        map.toString())
                .toList();
    }
}
