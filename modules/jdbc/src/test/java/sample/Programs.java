package sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.biplane.jdbc.agent.OtherRun;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.ref.ReferenceQueue;
import java.lang.reflect.Method;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TimeZone;
import java.util.Timer;
import java.util.TimerTask;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Ordinary concurrent code. Each public method checks itself and returns what may depend on the
 * seed. Its timeouts would take hours in real time.
 */
public final class Programs {
    private static final Random SHARED = new Random();
    private static final Clock CLOCK = Clock.systemUTC();

    private Programs() {}

    private interface Action {
        void run() throws Exception;
    }

    private static Thread started(Action action) {
        Thread thread = new Thread(() -> {
            try {
                action.run();
            } catch (Exception failed) {
                throw new IllegalStateException(failed);
            }
        });
        thread.start();
        return thread;
    }

    private static void together(int count, Action action) throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            threads.add(started(action));
        }
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private static void takes(long seconds, Action action) throws Exception {
        long start = System.nanoTime();
        action.run();
        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .isEqualTo(Duration.ofSeconds(seconds));
    }

    public static Object clocks() throws Exception {
        Supplier<Instant> now = Instant::now;
        Supplier<Date> date = Date::new;
        LongSupplier millis = System::currentTimeMillis;
        takes(90, () -> {
            Thread.sleep(30_000);
            MINUTES.sleep(1);
        });
        Instant expected = Instant.ofEpochSecond(90);
        assertThat(List.of(
                        now.get(),
                        date.get().toInstant(),
                        new Date() {}.toInstant(),
                        Calendar.getInstance().toInstant(),
                        GregorianCalendar.getInstance(Locale.ROOT).toInstant(),
                        new GregorianCalendar().toInstant(),
                        new GregorianCalendar(TimeZone.getDefault()) {}.toInstant(),
                        new GregorianCalendar(TimeZone.getDefault(), Locale.ROOT).toInstant(),
                        Clock.tickSeconds(ZoneOffset.UTC).instant(),
                        CLOCK.instant(),
                        Instant.ofEpochMilli(millis.getAsLong()),
                        ZonedDateTime.now().toInstant(),
                        LocalDateTime.now(ZoneOffset.UTC).toInstant(ZoneOffset.UTC)))
                .containsOnly(expected);
        return "";
    }

    public static Object spin_loops() throws Exception {
        long end = System.nanoTime() + 50_000_000;
        while (System.nanoTime() < end) {
            // Only the clock is read.
        }
        AtomicBoolean isSet = new AtomicBoolean();
        started(() -> {
            Thread.sleep(200);
            isSet.set(true);
        });
        while (!isSet.get()) {
            Thread.yield();
        }
        return System.nanoTime();
    }

    private static final class Lazy {
        static final UUID ID = UUID.randomUUID();
    }

    public static Object random_numbers() throws Exception {
        IntSupplier bound = ThreadLocalRandom.current()::nextInt;
        Supplier<Random> made = Random::new;
        Random general = ThreadLocalRandom.current();
        List<Integer> deck = new ArrayList<>(List.of(1, 2, 3, 4, 5, 6, 7, 8));
        Collections.shuffle(deck, general);
        assertThat(new Random(42).nextInt()).isEqualTo(-1170105035);
        assertThat(UUID.randomUUID().version()).isEqualTo(4);
        assertThat(UUID.randomUUID().variant()).isEqualTo(2);
        return List.of(
                Lazy.ID,
                SHARED.nextGaussian(),
                made.get().nextLong(),
                bound.getAsInt(),
                general.nextDouble(),
                ThreadLocalRandom.current().nextLong(5, 1L << 50),
                ThreadLocalRandom.current().ints(3).sum(),
                new SecureRandom().nextLong(),
                SecureRandom.getInstanceStrong().nextLong(),
                Math.random(),
                UUID.randomUUID(),
                deck);
    }

    public static Object random_order_of_thread_subclasses() throws Exception {
        List<Integer> order = new ArrayList<>();
        class Worker extends Thread {
            private final int number;

            Worker(int number) {
                this.number = number;
            }

            @Override
            public void run() {
                try {
                    sleep(1_000);
                    order.add(number);
                } catch (InterruptedException interrupted) {
                    order.add(-number);
                }
            }
        }
        List<Worker> workers = List.of(new Worker(1), new Worker(2), new Worker(3), new Worker(4));
        workers.forEach(Worker::start);
        assertThat(workers.get(0).isAlive()).isTrue();
        assertThatThrownBy(workers.get(0)::start).isInstanceOf(IllegalThreadStateException.class);
        Thread.sleep(1);
        assertThat(workers.get(3).getState()).isEqualTo(Thread.State.TIMED_WAITING);
        workers.get(3).interrupt();
        for (Worker worker : workers) {
            worker.join();
        }
        assertThat(order).startsWith(-4).containsExactlyInAnyOrder(-4, 1, 2, 3);
        return order;
    }

    /** They sleep longer than platform daemons may, and wait on a monitor. */
    public static Object random_order_of_virtual_threads() throws Exception {
        List<Integer> order = new ArrayList<>();
        Mailbox box = new Mailbox();
        takes(1_000, () -> {
            try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
                for (int i = 0; i < 5; i++) {
                    int number = i;
                    executor.submit(() -> {
                        assertThat(Thread.currentThread().isVirtual()).isTrue();
                        Thread.sleep(Duration.ofSeconds(1_000));
                        box.put(number);
                        return null;
                    });
                }
                for (int i = 0; i < 5; i++) {
                    order.add(box.take());
                }
            }
        });
        assertThat(order).containsExactlyInAnyOrder(0, 1, 2, 3, 4);
        return order;
    }

    public static Object thread_builders() throws Exception {
        Runnable nap = () -> LockSupport.parkNanos(Duration.ofSeconds(100).toNanos());
        takes(100, () -> Thread.ofPlatform().name("nap").start(nap).join());
        takes(100, () -> Thread.ofVirtual().start(nap).join());
        takes(100, () -> Thread.startVirtualThread(nap).join(Duration.ofSeconds(200)));
        try (var executor =
                Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
            Thread first = executor.submit(Thread::currentThread).get();
            assertThat(executor.submit(Thread::currentThread).get()).isNotSameAs(first);
            takes(100, () -> executor.submit(nap).get());
        }
        return "";
    }

    private static final class Mailbox {
        private static int total;
        private Integer item;

        synchronized void put(int next) throws InterruptedException {
            while (item != null) {
                wait();
            }
            item = next;
            notifyAll();
        }

        synchronized int take() throws InterruptedException {
            while (item == null) {
                wait();
            }
            int taken = item;
            item = null;
            notifyAll();
            return taken;
        }

        static synchronized long add(long amount) throws InterruptedException {
            int before = total;
            Thread.sleep(1_000);
            total = before + (int) amount;
            return total;
        }
    }

    public static Object monitors() throws Exception {
        Mailbox box = new Mailbox();
        Mailbox.total = 0;
        Thread producers = started(() -> together(3, () -> box.put(2)));
        takes(3, () -> together(3, () -> Mailbox.add(box.take())));
        producers.join();
        assertThat(Mailbox.total).isEqualTo(6);

        Object monitor = new Object();
        takes(61, () -> {
            synchronized (monitor) {
                started(() -> {
                    synchronized (monitor) {
                        Thread.sleep(61_000);
                    }
                });
                monitor.wait(60_000);
            }
        });
        Thread main = Thread.currentThread();
        started(main::interrupt);
        synchronized (monitor) {
            takes(
                    0,
                    () -> assertThatThrownBy(monitor::wait)
                            .isInstanceOf(InterruptedException.class));
        }
        return "";
    }

    public static Object locks() throws Exception {
        @SuppressWarnings("serial")
        Lock lock = new ReentrantLock() {};
        Condition changed = lock.newCondition();
        takes(
                30,
                () -> together(3, () -> {
                    lock.lock();
                    try {
                        Thread.sleep(10_000);
                    } finally {
                        lock.unlock();
                    }
                }));
        lock.lock();
        takes(5, () -> together(1, () -> assertThat(lock.tryLock(5, SECONDS)).isFalse()));
        takes(60, () -> assertThat(changed.await(1, MINUTES)).isFalse());
        started(() -> {
            lock.lockInterruptibly();
            changed.signal();
            lock.unlock();
        });
        takes(0, changed::await);
        lock.unlock();

        ReadWriteLock both = new ReentrantReadWriteLock();
        Action read = () -> {
            both.readLock().lock();
            Thread.sleep(10_000);
            both.readLock().unlock();
        };
        takes(10, () -> together(3, read));
        takes(10, () -> {
            started(read);
            Thread.sleep(1_000);
            both.writeLock().lock();
        });
        both.writeLock().unlock();
        return "";
    }

    public static Object latches_semaphores_and_parking() throws Exception {
        CountDownLatch latch = new CountDownLatch(4);
        Semaphore permits = new Semaphore(2);
        takes(60, () -> assertThat(latch.await(1, MINUTES)).isFalse());
        started(() -> together(4, () -> {
            permits.acquire();
            Thread.sleep(10_000);
            permits.release();
            latch.countDown();
        }));
        takes(20, latch::await);
        takes(7, () -> assertThat(permits.tryAcquire(3, 7, SECONDS)).isFalse());
        Thread main = Thread.currentThread();
        started(() -> {
            LockSupport.parkNanos(SECONDS.toNanos(9));
            LockSupport.unpark(main);
        });
        takes(9, LockSupport::park);
        return "";
    }

    public static Object queues() throws Exception {
        for (BlockingQueue<Integer> queue : List.<BlockingQueue<Integer>>of(
                new ArrayBlockingQueue<>(1),
                new LinkedBlockingDeque<>(1),
                new SynchronousQueue<>())) {
            takes(60, () -> assertThat(queue.poll(1, MINUTES)).isNull());
            Thread producer = started(() -> {
                for (int i = 0; i < 3; i++) {
                    queue.put(i);
                }
            });
            Thread.sleep(1_000);
            assertThat(producer.isAlive()).isTrue();
            assertThat(List.of(queue.take(), queue.take(), queue.take())).containsExactly(0, 1, 2);
        }
        return "";
    }

    public static Object executors() throws Exception {
        AtomicInteger finished = new AtomicInteger();
        ThreadPoolExecutor pool =
                new ThreadPoolExecutor(2, 2, 1, MINUTES, new LinkedBlockingQueue<>()) {
                    @Override
                    protected void afterExecute(Runnable task, Throwable thrown) {
                        super.afterExecute(task, thrown);
                        finished.incrementAndGet();
                    }
                };
        Callable<Integer> slow = () -> {
            Thread.sleep(10_000);
            return 1;
        };
        takes(20, () -> pool.invokeAll(List.of(slow, slow, slow)));
        takes(0, () -> assertThat(pool.invokeAny(List.of(slow, () -> 2))).isEqualTo(2));
        takes(
                3,
                () -> assertThatThrownBy(() -> pool.submit(slow).get(3, SECONDS))
                        .isInstanceOf(TimeoutException.class));
        pool.shutdown();
        takes(7, () -> assertThat(pool.awaitTermination(1, MINUTES)).isTrue());
        assertThat(finished).hasValue(6);

        ExecutorService single = Executors.newSingleThreadExecutor();
        Future<Integer> stopped = single.submit(slow);
        Thread.sleep(1_000);
        single.shutdownNow();
        ExecutorService waiting = Executors.newCachedThreadPool();
        waiting.submit(() -> new Mailbox().take());
        Thread.sleep(1_000);
        waiting.shutdownNow();
        takes(0, () -> assertThat(waiting.awaitTermination(1, MINUTES)).isTrue());
        takes(
                0,
                () -> assertThatThrownBy(stopped::get)
                        .hasCauseInstanceOf(InterruptedException.class));
        return "";
    }

    public static Object schedules() throws Exception {
        ScheduledExecutorService pool = Executors.newSingleThreadScheduledExecutor();
        AtomicInteger ticks = new AtomicInteger();
        pool.scheduleAtFixedRate(ticks::incrementAndGet, 1, 10, SECONDS);
        pool.schedule(() -> ticks.set(100), 5, SECONDS).cancel(false);
        takes(35, () -> assertThat(pool.schedule(ticks::get, 35, SECONDS).get()).isEqualTo(4));
        pool.shutdown();
        takes(0, () -> assertThat(pool.awaitTermination(1, MINUTES)).isTrue());

        Timer timer = new Timer();
        timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        if (ticks.decrementAndGet() == 1) {
                            cancel();
                        }
                    }
                },
                10_000,
                10_000);
        Thread.sleep(25_000);
        assertThat(ticks).hasValue(2);
        Thread.sleep(60_000);
        assertThat(ticks).hasValue(1);
        timer.cancel();
        return "";
    }

    public static Object completable_futures() throws Exception {
        Function<Supplier<Integer>, CompletableFuture<Integer>> async =
                CompletableFuture::supplyAsync;
        takes(
                5,
                () -> assertThat(async.apply(() -> {
                                    LockSupport.parkNanos(SECONDS.toNanos(5));
                                    return 1;
                                })
                                .thenApplyAsync(one -> one + 1)
                                .join())
                        .isEqualTo(2));
        takes(
                60,
                () -> assertThatThrownBy(new CompletableFuture<>().orTimeout(1, MINUTES)::get)
                        .hasCauseInstanceOf(TimeoutException.class));
        takes(
                8,
                () -> CompletableFuture.runAsync(
                                () -> {}, CompletableFuture.delayedExecutor(8, SECONDS))
                        .get());
        return "";
    }

    /** Threads hold something without a gap, and the caller must still get it within 10 s. */
    private static void getsItsTurn(int threads, Action hold, Callable<Boolean> tries)
            throws Exception {
        AtomicBoolean isOver = new AtomicBoolean();
        List<Thread> busy = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            busy.add(started(() -> {
                while (!isOver.get()) {
                    hold.run();
                }
            }));
            Thread.sleep(300);
        }
        boolean hasGot = tries.call();
        isOver.set(true);
        for (Thread thread : busy) {
            thread.join();
        }
        assertThat(hasGot).isTrue();
    }

    private static Action holding(Lock lock) {
        return () -> {
            lock.lock();
            Thread.sleep(1_000);
            assertThat(tries(lock).call()).as("reentrant").isTrue();
            lock.unlock();
        };
    }

    private static Callable<Boolean> tries(Lock lock) {
        return () -> {
            boolean isLocked = lock.tryLock(10, SECONDS);
            if (isLocked) {
                lock.unlock();
            }
            return isLocked;
        };
    }

    public static Object fair_locks() throws Exception {
        Lock lock = new ReentrantLock(true);
        getsItsTurn(3, holding(lock), tries(lock));
        ReadWriteLock both = new ReentrantReadWriteLock(true);
        getsItsTurn(2, holding(both.writeLock()), tries(both.readLock()));
        return "";
    }

    public static Object a_writer_among_readers() throws Exception {
        ReadWriteLock both = new ReentrantReadWriteLock();
        getsItsTurn(3, holding(both.readLock()), tries(both.writeLock()));
        return "";
    }

    public static Object fair_semaphores() throws Exception {
        Semaphore permits = new Semaphore(2, true);
        getsItsTurn(
                3,
                () -> {
                    permits.acquire();
                    Thread.sleep(1_000);
                    permits.release();
                },
                () -> {
                    boolean hasGot = permits.tryAcquire(2, 10, SECONDS);
                    permits.release(hasGot ? 2 : 0);
                    return hasGot;
                });
        return "";
    }

    public static Object calls_of_super() throws Exception {
        @SuppressWarnings("serial")
        class Doubling extends LinkedBlockingQueue<Integer> {
            @Override
            public void put(Integer item) throws InterruptedException {
                putPlain(2 * item);
            }

            void putPlain(int item) throws InterruptedException {
                super.put(item);
            }

            Integer take(int increment) throws InterruptedException {
                return super.take() + increment;
            }
        }
        Doubling queue = new Doubling();
        started(() -> queue.put(3));
        assertThat(queue.take(1)).isEqualTo(7);
        return "";
    }

    /** Another run takes the lock, for which a thread of this one waits, when it is released. */
    public static Object a_lock_shared_with_another_run() throws Exception {
        ReentrantLock lock = new ReentrantLock();
        lock.lock();
        Thread waiter = started(() -> {
            lock.lock();
            lock.unlock();
        });
        Thread.sleep(1);
        lock.unlock();
        OtherRun.holdUntilContended(lock);
        waiter.join();
        return "";
    }

    /** As libraries do that also run on Java 17. */
    public static Object threads_made_by_reflection() throws Throwable {
        Runnable nap = () -> LockSupport.parkNanos(SECONDS.toNanos(100));
        Method start = Thread.Builder.class.getMethod("start", Runnable.class);
        takes(100, () -> ((Thread) start.invoke(Thread.ofVirtual(), nap)).join());
        MethodHandle virtual = MethodHandles.publicLookup()
                .findStatic(
                        Executors.class,
                        "newVirtualThreadPerTaskExecutor",
                        MethodType.methodType(ExecutorService.class));
        for (Object made : List.of(
                (ExecutorService) virtual.invokeExact(),
                Executors.class.getMethod("newCachedThreadPool").invoke(null),
                ScheduledThreadPoolExecutor.class.getConstructor(int.class).newInstance(1))) {
            try (ExecutorService pool = (ExecutorService) made) {
                takes(100, () -> pool.submit(nap).get());
            }
        }
        // The caller's access to a private method must still count.
        return Programs.class.getDeclaredMethod("load", Object.class).invoke(null, "key");
    }

    private static String load(Object key) {
        LockSupport.parkNanos(SECONDS.toNanos(10));
        return "value of " + key;
    }

    public static Object a_wait_inside_compute_if_absent() throws Exception {
        Map<String, String> cache = new ConcurrentHashMap<>();
        AtomicInteger loads = new AtomicInteger();
        Function<String, String> loader = key -> load(key) + loads.incrementAndGet();
        takes(10, () -> together(3, () -> cache.computeIfAbsent("a", loader)));
        assertThat(cache).containsOnly(Map.entry("a", "value of a1"));

        // Enough keys to share bins and to resize the table.
        takes(
                10,
                () -> together(
                        40, () -> cache.computeIfAbsent("k" + loads.incrementAndGet(), loader)));
        takes(30, () -> together(3, () -> cache.merge("a", "!", (old, _) -> load(old))));

        Thread loading = started(() -> cache.computeIfAbsent("stale", loader));
        Thread.sleep(1_000);
        takes(9, () -> assertThat(cache.remove("stale")).startsWith("value of stale"));
        loading.join();
        assertThatThrownBy(() -> cache.compute("a", (key, _) -> cache.compute(key, (_, _) -> "")))
                .hasMessage("Recursive update");
        return "";
    }

    public static Object a_cleaner_thread() throws Exception {
        takes(5, () -> assertThat(new ReferenceQueue<>().remove(5_000)).isNull());
        return "";
    }

    static Object deadlock() throws Exception {
        Object first = new Object();
        Lock second = new ReentrantLock();
        synchronized (first) {
            started(() -> {
                second.lock();
                synchronized (first) {
                    second.unlock();
                }
            });
            Thread.sleep(1);
            second.lock();
        }
        return "";
    }

    static Object deadlock_beside_a_timer() throws Exception {
        new Timer(true)
                .schedule(
                        new TimerTask() {
                            @Override
                            public void run() {}
                        },
                        0,
                        30_000);
        return deadlock();
    }

    static Object endless() throws Exception {
        while (true) {
            MINUTES.sleep(1);
        }
    }

    static Object uncaught() throws Exception {
        together(1, () -> assertThat("a thread").isEmpty());
        return "";
    }

    static Object not_simulated() throws Exception {
        return new CyclicBarrier(2).await();
    }

    /** Daemons that wait in each way, one of them on a monitor that another holds. */
    static Object daemons() throws Exception {
        Object monitor = new Object();
        List<Thread> made = new ArrayList<>();
        ExecutorService pool = Executors.newCachedThreadPool(task -> {
            made.add(new Thread(task));
            made.get(made.size() - 1).setDaemon(true);
            return made.get(made.size() - 1);
        });
        for (long millis : new long[] {0, 1_000_000}) {
            pool.submit(() -> {
                synchronized (monitor) {
                    Thread.sleep(millis);
                    monitor.wait();
                }
                return null;
            });
            Thread.sleep(1);
        }
        pool.submit(() -> {});
        Thread.sleep(1);
        return made;
    }

    /** Uses the substitutes and hooks on ordinary threads. */
    static Object outside_a_run() throws Exception {
        ScheduledExecutorService pool = Executors.newScheduledThreadPool(1);
        ExecutorService cached = Executors.newCachedThreadPool();
        Mailbox box = new Mailbox();
        try {
            pool.schedule(
                    () -> cached.submit(() -> {
                        box.put(7);
                        return null;
                    }),
                    1,
                    TimeUnit.MILLISECONDS);
            assertThat(box.take()).isEqualTo(7);
            return CompletableFuture.supplyAsync(Instant::now).get();
        } finally {
            pool.shutdown();
            cached.shutdown();
        }
    }

    static Thread catches_everything() throws InterruptedException {
        AtomicInteger caught = new AtomicInteger();
        Thread worker = started(() -> {
            while (true) {
                try {
                    Thread.sleep(500);
                } catch (Throwable logged) {
                    caught.incrementAndGet();
                }
            }
        });
        Thread.sleep(1_000);
        return worker;
    }
}
