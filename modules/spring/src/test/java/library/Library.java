package library;

import jakarta.annotation.PreDestroy;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** An application, outside {@code io.biplane} so that the agent rewrites it. */
@SpringBootConfiguration
@EnableAutoConfiguration
@EnableAsync
@EnableCaching
@EnableResilientMethods
@EnableScheduling
@Import({Library.Books.class, Library.Bell.class, ConcurrentMapCacheManager.class})
public class Library {
    /** The starts and ends of contexts, each with its thread's name. */
    public static final List<String> EVENTS = new CopyOnWriteArrayList<>();

    Library() {
        EVENTS.add("started on " + Thread.currentThread().getName());
    }

    @PreDestroy
    void close() {
        EVENTS.add("closed on " + Thread.currentThread().getName());
    }

    static class Bell {
        void ring(String why) {}
    }

    static class Books {
        private final JdbcTemplate jdbc;
        private final Bell bell;

        Books(JdbcTemplate jdbc, Bell bell) {
            this.jdbc = jdbc;
            this.bell = bell;
        }

        @Retryable(DataAccessException.class)
        @Transactional
        public void add(String title) {
            bell.ring("add");
            jdbc.update("INSERT INTO books VALUES (?)", title);
        }

        @Cacheable(cacheNames = "count", sync = true)
        public Long count() {
            bell.ring("count");
            return jdbc.queryForObject("SELECT count(*) FROM books", Long.class);
        }

        @Async
        public CompletableFuture<Thread> asynchronously(Runnable task) {
            task.run();
            return CompletableFuture.completedFuture(Thread.currentThread());
        }

        @Async
        public void andForget(Runnable task) {
            task.run();
        }

        @Scheduled(initialDelay = 2_000, fixedRate = 2_000)
        public void tick() {
            bell.ring("tick");
        }
    }
}
